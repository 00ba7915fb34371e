/** Servers drawn in the middle of a run, and what one step did to them. */
import { type ServerSpec, serverFromSpec } from '../server-spec.ts';
import { lastIndex, lastTerm } from '../core/log.ts';
import {
  appendEntriesRequest,
  installSnapshotRequest,
  preVoteRequest,
  requestVoteRequest,
  type Message,
} from '../core/messages.ts';
import { defaultOptions } from '../options.ts';
import type { Effect, Index, Input, Options, Server, ServerId, Step, Term, TimerKind } from '../core/types.ts';
import { logOf, snapshotAt } from './logs.ts';

export interface TestServerSpec {
  readonly id?: ServerId;
  readonly term?: Term;
  readonly votedFor?: ServerId;
  readonly log?: string;
  readonly commitIndex?: Index;
  readonly leaderId?: ServerId;
  readonly hearsLeader?: boolean;
}

/** A follower, S1 unless said, all of whose state is on disk and applied up to commitIndex. */
export function follower(drawn: TestServerSpec = {}): Server {
  return serverFromSpec(givenBy(drawn), defaultOptions(1));
}

/** A candidate of its term with its own vote counted. */
export function candidate(options: Options, drawn: TestServerSpec = {}): Server {
  const { id = 1 } = drawn;
  return serverFromSpec({ ...givenBy({ votedFor: id, ...drawn }), role: 'candidate' }, options);
}

/** A leader that knows the copies given in `matchIndex` by server id, and its own log to be on disk. */
export function leader(
  options: Options,
  drawn: TestServerSpec & { readonly matchIndex?: Record<ServerId, Index> } = {},
): Server {
  const { id = 1, matchIndex = {} } = drawn;
  return serverFromSpec({ ...givenBy({ votedFor: id, leaderId: id, ...drawn }), role: 'leader', matchIndex }, options);
}

function givenBy({ id = 1, term: currentTerm = 1, log = '', ...rest }: TestServerSpec): ServerSpec {
  return { id, currentTerm, log: logOf(log), ...rest };
}

export const from = (sender: ServerId, message: Message): Input => ({ type: 'message', from: sender, message });
export const ELECTION_TIMEOUT: Input = { type: 'timeout', timer: 'election' };
export const HEARTBEAT_TIMEOUT: Input = { type: 'timeout', timer: 'heartbeat' };
export const SILENCE_TIMEOUT: Input = { type: 'timeout', timer: 'silence' };

/** RequestVote of a candidate whose log is drawn. */
export function requestVoteInput(candidateId: ServerId, term: Term, log = ''): Input {
  const drawn = logOf(log);
  return from(candidateId, requestVoteRequest(term, candidateId, lastIndex(drawn), lastTerm(drawn)));
}

/** PreVote likewise: `term` is the one that is asked about. */
export function preVoteInput(candidateId: ServerId, term: Term, log = ''): Input {
  const drawn = logOf(log);
  return from(candidateId, preVoteRequest(term, candidateId, lastIndex(drawn), lastTerm(drawn)));
}

/** A part of the snapshot that ends at `index`:`last`, from `offset` on; the whole of it unless said. */
export function installSnapshotInput(
  leaderId: ServerId,
  term: Term,
  [index, last]: readonly [Index, Term],
  [offset, end]: readonly [number, number] = [0, Infinity],
): Input {
  const snapshot = snapshotAt(index, last);
  const part = snapshot.data.slice(offset, end);
  const done = end >= snapshot.data.length;
  return from(leaderId, installSnapshotRequest(term, leaderId, snapshot, offset, part, done));
}

/** AppendEntries of a leader whose log is drawn, carrying its entries `first` to `last`. */
export function appendEntriesInput(
  leaderId: ServerId,
  term: Term,
  log: string,
  { first, last = Infinity, commit = 0 }: { first: Index; last?: Index; commit?: Index },
): Input {
  const { entries } = logOf(log);
  const prevLogTerm = first > 1 ? entries[first - 2]!.term : 0;
  return from(
    leaderId,
    appendEntriesRequest(term, leaderId, first - 1, prevLogTerm, entries.slice(first - 1, last), commit),
  );
}

export const messagesOf = (step: Step): Message[] =>
  step.effects.flatMap((effect) => (effect.type === 'send' ? [effect.message] : []));

export const effectsOf = <T extends Effect['type']>(step: Step, type: T): Extract<Effect, { type: T }>[] =>
  step.effects.filter((effect): effect is Extract<Effect, { type: T }> => effect.type === type);

export const setsTimer = (step: Step, timer: TimerKind): boolean =>
  effectsOf(step, 'setTimer').some((effect) => effect.timer === timer);

/** Rules as the screen names them: 'RV-2' acted, 'RV-2!' refused. */
export const firedOf = (step: Step): string[] =>
  step.fired.map(({ rule, verdict }) => (verdict === 'acted' ? rule : `${rule}!`));

export const factsOf = (step: Step, rule: string) => step.fired.find((fired) => fired.rule === rule)?.facts;
