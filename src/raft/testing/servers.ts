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
import type { Effect, Index, Input, Options, Server, ServerId, Step, Term, TimerKind } from '../core/types.ts';
import { logFromNotation, snapshotAt } from './logs.ts';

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

/** Returns a RequestVote from a candidate that has the given log. */
export function requestVoteInput(candidateId: ServerId, term: Term, log = ''): Input {
  return messageFrom(candidateId, requestVoteRequest(term, candidateId, logFromNotation(log)));
}

/** Returns a PreVote request from a server that has the given log. `term` is the proposed term. */
export function preVoteInput(candidateId: ServerId, term: Term, log = ''): Input {
  return messageFrom(candidateId, preVoteRequest(term, candidateId, logFromNotation(log)));
}

/**
 * Returns the chunk from `offset` to `end` of a snapshot through `index` with term `lastIncludedTerm`. Defaults to all
 * of it.
 */
export function installSnapshotInput(
  leaderId: ServerId,
  term: Term,
  [index, lastIncludedTerm]: readonly [Index, Term],
  [offset, end]: readonly [number, number] = [0, Infinity],
): Input {
  const snapshot = snapshotAt(index, lastIncludedTerm);
  return messageFrom(leaderId, installSnapshotRequest({ term, leaderId, snapshot, offset, size: end - offset }));
}

/** Returns an AppendEntries with entries `firstIndex` to `lastSentIndex` of the leader's `log`. */
export function appendEntriesInput(
  leaderId: ServerId,
  term: Term,
  log: string,
  {
    firstIndex,
    lastSentIndex = Infinity,
    leaderCommit = 0,
  }: { firstIndex: Index; lastSentIndex?: Index; leaderCommit?: Index },
): Input {
  const { entries } = logFromNotation(log);
  const prevLogTerm = firstIndex > 1 ? entries[firstIndex - 2]!.term : 0;
  return messageFrom(leaderId, {
    ...heartbeatRequest({ term, leaderId, prevLogIndex: firstIndex - 1, prevLogTerm, leaderCommit }),
    entries: entries.slice(firstIndex - 1, lastSentIndex),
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

/** Returns the step's reports: 'RV-2' if the rule took effect, and 'RV-2!' if it rejected something. */
export const reportedRules = (step: Step): string[] =>
  step.reports.map(({ rule, verdict }) => (verdict === 'tookEffect' ? rule : `${rule}!`));

export const reportedFacts = (step: Step, rule: string) => step.reports.find((report) => report.rule === rule)?.facts;
