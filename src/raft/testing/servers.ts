/** Test helpers that build servers and inputs, and inspect the result of a step. For logs, see `logFromNotation`. */
import { type ServerSpec, serverFromSpec } from '../server-spec.ts';
import {
  installSnapshotRequest,
  preVoteRequest,
  requestVoteRequest,
  type Message,
  type AppendEntriesRequest,
} from '../core/messages.ts';
import { defaultOptions } from '../options.ts';
import {
  type Effect,
  type Index,
  type Input,
  type Options,
  type Server,
  type ServerId,
  type Step,
  type Term,
  type TimerKind,
  Vote,
} from '../core/types.ts';
import { logFromNotation, snapshotAt } from './logs.ts';
import type { RuleGroup, RuleReplacement } from '../core/rules.ts';

export interface TestServerSpec {
  readonly id?: ServerId;
  readonly term?: Term;
  readonly votedFor?: ServerId;
  readonly log?: string;
  readonly commitIndex?: Index;
  readonly leaderId?: ServerId;
  readonly hearsLeader?: boolean;
}

/** Returns a follower, S1 by default, with its state on disk and its log applied up to commitIndex. */
export function follower(spec: TestServerSpec = {}): Server {
  return serverFromSpec(toServerSpec(spec), defaultOptions(1));
}

/** Returns a candidate that has counted its own vote. */
export function candidate(options: Options, spec: TestServerSpec = {}): Server {
  const { id = 1 } = spec;
  return serverFromSpec({ ...toServerSpec({ votedFor: id, ...spec }), role: 'candidate' }, options);
}

/** Returns a leader with its whole log on disk. `matchIndex` is keyed by server id. */
export function leader(
  options: Options,
  spec: TestServerSpec & { readonly matchIndex?: Record<ServerId, Index> } = {},
): Server {
  const { id = 1, matchIndex = {} } = spec;
  return serverFromSpec(
    { ...toServerSpec({ votedFor: id, leaderId: id, ...spec }), role: 'leader', matchIndex },
    options,
  );
}

function toServerSpec({ id = 1, term: currentTerm = 1, log = '', ...rest }: TestServerSpec): ServerSpec {
  return { id, currentTerm, log: logFromNotation(log), ...rest };
}

export const messageFrom = (sender: ServerId, message: Message): Input => ({ type: 'message', from: sender, message });
export const ELECTION_TIMEOUT: Input = { type: 'timeout', timer: 'election' };
export const HEARTBEAT_TIMEOUT: Input = { type: 'timeout', timer: 'heartbeat' };
export const MIN_ELECTION_TIMEOUT_PASSED: Input = { type: 'timeout', timer: 'minElection' };

interface VoteRequestSpec {
  readonly from: ServerId;
  readonly term: Term;
  /** The candidate's log. */
  readonly log?: string;
}

export function requestVoteInput({ from, term, log = '' }: VoteRequestSpec): Input {
  return messageFrom(from, requestVoteRequest(term, from, logFromNotation(log)));
}

/** `term` is the proposed term. */
export function preVoteInput({ from, term, log = '' }: VoteRequestSpec): Input {
  return messageFrom(from, preVoteRequest(term, from, logFromNotation(log)));
}

interface SnapshotChunkSpec {
  readonly from: ServerId;
  readonly term: Term;
  readonly lastIncludedIndex: Index;
  readonly lastIncludedTerm: Term;
  /** The chunk is the whole snapshot unless `offset` or `end` limits it. */
  readonly offset?: number;
  readonly end?: number;
}

export function installSnapshotInput(spec: SnapshotChunkSpec): Input {
  const { from, term, offset = 0, end = Infinity } = spec;
  const snapshot = snapshotAt(spec.lastIncludedIndex, spec.lastIncludedTerm);
  return messageFrom(from, installSnapshotRequest({ term, leaderId: from, snapshot, offset, size: end - offset }));
}

interface AppendEntriesSpec {
  readonly from: ServerId;
  readonly term: Term;
  readonly leaderLog: string;
  /** The request has the entries of `leaderLog` from `firstIndex` to `lastSentIndex`, or to the end of that log. */
  readonly firstIndex: Index;
  readonly lastSentIndex?: Index;
  readonly leaderCommit?: Index;
}

export function appendEntriesInput(spec: AppendEntriesSpec): Input {
  const { from, term, firstIndex, lastSentIndex = Infinity, leaderCommit = 0 } = spec;
  const { entries } = logFromNotation(spec.leaderLog);
  const prevLogTerm = firstIndex > 1 ? entries[firstIndex - 2]!.term : 0;
  return messageFrom(from, {
    ...heartbeatRequest({ term, leaderId: from, prevLogIndex: firstIndex - 1, prevLogTerm, leaderCommit }),
    entries: entries.slice(firstIndex - 1, lastSentIndex),
  });
}

/** Returns the `votes` of a candidate in a cluster of this size. The other servers have not replied. */
export function votesOf(spec: {
  servers: number;
  granted?: readonly ServerId[];
  denied?: readonly ServerId[];
}): Vote[] {
  return Array.from({ length: spec.servers + 1 }, (_, id) => {
    if (spec.granted?.includes(id)) return Vote.granted;
    return spec.denied?.includes(id) ? Vote.denied : Vote.none;
  });
}

/** Returns an AppendEntries without entries. Omitted fields are 0. */
export function heartbeatRequest({
  term,
  leaderId,
  prevLogIndex = 0,
  prevLogTerm = 0,
  leaderCommit = 0,
}: Pick<AppendEntriesRequest, 'term' | 'leaderId'> & Partial<AppendEntriesRequest>): AppendEntriesRequest {
  return { type: 'AppendEntriesRequest', term, leaderId, prevLogIndex, prevLogTerm, entries: [], leaderCommit };
}

export const sentMessagesOf = (step: Step): Message[] =>
  step.effects.flatMap((effect) => (effect.type === 'send' ? [effect.message] : []));

export const effectsOf = <T extends Effect['type']>(step: Step, type: T): Extract<Effect, { type: T }>[] =>
  step.effects.filter((effect): effect is Extract<Effect, { type: T }> => effect.type === type);

export const setsTimer = (step: Step, timer: TimerKind): boolean =>
  effectsOf(step, 'setTimer').some((effect) => effect.timer === timer);

/** Returns the id of each rule that the step reported, followed by " rejected" if the rule rejected something. */
export const reportedRules = (step: Step): string[] =>
  step.reports.map(({ rule, verdict }) => (verdict === 'tookEffect' ? rule : `${rule} rejected`));

/** Returns the named values that a rule used for its decision, such as the terms that it compared. */
export const reportedFacts = (step: Step, rule: string) => step.reports.find((report) => report.rule === rule)?.facts;

/** Replaces protocol functions with faulty ones, for testing a bug that is not one of the predefined disabled rules. */
export const replacing = <Group extends RuleGroup>(group: Group, functions: Partial<Group>): RuleReplacement => ({
  group,
  functions: functions as RuleGroup,
});
