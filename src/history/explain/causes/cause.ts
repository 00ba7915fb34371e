/**
 * One step back in a causal chain, as a teacher would draw it: not through every round of heartbeats and every attempt
 * of a client, but to what a round repeats and what an attempt is for.
 */
import { lastIndex, termAt } from '../../../raft/core/log.ts';
import { waitingReadsOf } from '../../../raft/clients/read-index.ts';
import { NOBODY } from '../../../raft/core/types.ts';
import type { History } from '../../record/history.ts';
import { CLIENT, type EventId, EventMark, type SimEvent } from '../../../sim/state/types.ts';
import { cutThatDropped, isCommand } from '../lookup/faults.ts';
import { arrivalOf } from '../lookup/operations.ts';
import { creationOf, electionOf, eventOf, lastEventWhere, termAfter } from '../lookup/events.ts';
import { findMissingResponseCauses, findTimeoutCause } from './silence.ts';
import { snapshotTransferStart } from './snapshots.ts';
import type { CausalLink, CausalLinkKind } from '../types.ts';

export interface CausalStep extends Pick<CausalLink, 'by' | 'left'> {
  readonly event: SimEvent;
}

/** Acts that only let happen what was on its way: their reason is the one that set it on its way. */
const CHOICES = ['deliver', 'completeWrite'] as const;

/**
 * What led to `event`; null when it is the start of its story: a timer, a client, a fault, an act. `next` is the event
 * that it led to in turn, null when it is the one in question.
 */
export function causeOf(history: History, event: SimEvent, next: SimEvent | null): CausalStep | null {
  const { kind, command, lost, timer, written, envelope } = event;
  if (kind === 'boot' || (command !== null && !isCommand(event, ...CHOICES))) return null;
  if (lost !== null) return next === null ? ofLoss(history, event) : ofLostSign(history, event);
  if (timer === 'silence') return ofSilence(history, event);
  if (timer === 'election')
    return event.before?.volatile.role.name === 'leader'
      ? ofLeadersTimer(history, event)
      : ofElectionTimer(history, event, next);
  // What a snapshot is sent for is a story of its own.
  if (timer === 'heartbeat') return sendsSnapshot(event, next) ? null : ofRound(history, event, next);
  if (kind === 'written' || written > 0) return step(history, event.cause, 'write');
  if (kind === 'client' || envelope?.to === CLIENT) return ofClient(history, event, next);
  const type = envelope?.body.type;
  if (type === 'InstallSnapshotRequest') return ofSnapshot(history, event);
  if (/^(AppendEntries|InstallSnapshot)Response$/.test(type ?? '') && next !== null)
    return ofAnswer(history, event, next);
  return ofSending(history, event);
}

function step(history: History, id: EventId, by: CausalLinkKind): CausalStep | null {
  const event = eventOf(history, id);
  return event === null ? null : { event, by };
}

const stepTo = (event: SimEvent | null, by: CausalLinkKind): CausalStep | null =>
  event === null ? null : { event, by };

function ofSending(history: History, { cause }: SimEvent): CausalStep | null {
  const sender = eventOf(history, cause);
  return stepTo(sender, sender !== null && isCommand(sender, 'write', 'read') ? 'act' : 'message');
}

const sendsSnapshot = ({ fired }: SimEvent, next: SimEvent | null): boolean =>
  next === null ? fired.some(({ rule }) => rule === 'SN-3') : next.envelope?.body.type === 'InstallSnapshotRequest';

/** SN-5: one part brings the next, so all of them come from the event in which the leader began to send them. */
function ofSnapshot(history: History, { cause, server }: SimEvent): CausalStep | null {
  const sender = eventOf(history, cause);
  return stepTo(snapshotTransferStart(history, sender, server) ?? sender, 'message');
}

/** On a link that was cut the cutting is the reason; otherwise the story is that of the message. */
function ofLoss(history: History, event: SimEvent): CausalStep | null {
  const cut = event.lost === 'cut' ? cutThatDropped(history, event) : null;
  return stepTo(cut, 'act') ?? ofSending(history, event);
}

/** A loss that explains a silence begins its story; whoever cut the link did so before. */
function ofLostSign(history: History, event: SimEvent): CausalStep | null {
  return event.lost === 'cut' ? ofLoss(history, event) : null;
}

/** Most settings of an election timer say nothing: a heartbeat came. Those that follow from an election do. */
function ofElectionTimer(history: History, event: SimEvent, next: SimEvent | null): CausalStep | null {
  if (hasTried(event)) return ofRepeatedElection(history, event, next);
  const silence = findTimeoutCause(history, event);
  if (silence !== null) return { event: silence, by: 'silence' };
  const set = eventOf(history, event.cause);
  const heard = set?.envelope?.body.type === 'AppendEntriesRequest' || set?.kind === 'boot';
  return heard ? null : stepTo(set, 'timer');
}

/** It would vote again, because nothing has come from its leader. */
function ofSilence(history: History, event: SimEvent): CausalStep | null {
  // LL-2: it has waited for a lease to end, and for no leader.
  if (event.before?.volatile.leaderId === NOBODY) return step(history, event.cause, 'timer');
  return stepTo(findTimeoutCause(history, event), 'silence');
}

/** CQ-1, LT-4: no answers came, or nobody took over. */
function ofLeadersTimer(history: History, event: SimEvent): CausalStep | null {
  if (event.fired.some(({ rule }) => rule === 'LT-4')) return step(history, event.cause, 'timer');
  const [silence] = findMissingResponseCauses(history, event);
  return silence === undefined ? null : { event: silence, by: 'silence' };
}

/** EL-4: the election before, and then at once the one in which the row of them began. */
function ofRepeatedElection(history: History, event: SimEvent, next: SimEvent | null): CausalStep | null {
  let first = eventOf(history, event.cause);
  if (next === null || next.timer !== 'election') return stepTo(first, 'timer');
  for (let hops = 0; hops < MAX_HOPS && first !== null && hasTried(first); hops++) {
    const earlier = eventOf(history, first.cause);
    if (earlier === null) break;
    first = earlier;
  }
  return stepTo(first, 'timer');
}
const MAX_HOPS = 64;

/** It was a candidate already, or has asked who would vote for it. */
const hasTried = ({ before }: SimEvent): boolean => /andidate$/.test(before?.volatile.role.name ?? '');

/** AE-6: every round says the same, so what matters is what it brought, or else that its sender leads. */
function ofRound(history: History, event: SimEvent, next: SimEvent | null): CausalStep | null {
  const brought = next === null ? null : (whatItBrought(history, event, next) ?? readBehind(history, event));
  return brought ?? stepTo(electionOf(history, event.server, termAfter(event), event.id), 'timer');
}

/** RI-3: the oldest read that waits for these heartbeats to be answered. */
function readBehind(history: History, { after, previous }: SimEvent): CausalStep | null {
  const read = waitingReadsOf(after!).find(({ waitsFor }) => waitsFor === 'round');
  return read === undefined ? null : stepTo(arrivalOf(history, previous, read.request), 'client');
}

/**
 * An answer that made a leader send more, the next batch or from further back: as with a round, what matters is what
 * that brought.
 */
function ofAnswer(history: History, event: SimEvent, next: SimEvent): CausalStep | null {
  const sentMore = next.envelope?.body.type === 'AppendEntriesRequest';
  return sentMore ? ofRound(history, event, next) : ofSending(history, event);
}

/** Why a leader had to say what it said: it has taken this entry, or committed it. Null for a mere sign of life. */
function whatItBrought(history: History, { id, server }: SimEvent, next: SimEvent): CausalStep | null {
  if (next.envelope?.body.type !== 'AppendEntriesRequest') return null;
  const { entries, leaderCommit } = next.envelope.body;
  const { before, after } = next;
  if (changedLog(next) && entries.length > 0) {
    const { index, term } = entries[entries.length - 1]!;
    const creation = creationOf(history, index, term, id);
    // What it inherited it sends because it leads.
    return creation?.server === server ? { event: creation, by: 'state' } : null;
  }
  if (before === null || after === null || after.volatile.commitIndex === before.volatile.commitIndex) return null;
  const commits = (event: SimEvent) =>
    event.after!.volatile.commitIndex >= leaderCommit && event.before!.volatile.commitIndex < leaderCommit;
  return stepTo(lastEventWhere(history, id, EventMark.commit, server, commits), 'state');
}

function changedLog({ before, after }: SimEvent): boolean {
  const [was, is] = [before?.persistent.log, after?.persistent.log];
  if (was === undefined || is === undefined || was === is) return false;
  return lastIndex(was) !== lastIndex(is) || termAt(was, lastIndex(was)) !== termAt(is, lastIndex(is));
}

/** A client that asks again does so for the sake of one operation: that is where its attempts come from. */
function ofClient(history: History, event: SimEvent, next: SimEvent | null): CausalStep | null {
  const { operation, kind, cause } = event;
  if (next !== null && operation !== null) return step(history, operation.invokedBy, 'act');
  return kind === 'client' ? step(history, cause, 'timer') : ofSending(history, event);
}
