/** What an answer, a retry or a command that is not executed rests on, besides the messages that brought it about. */
import { isLeaseRead } from '../../../raft/clients/reads.ts';
import { sessionEventOf } from '../../../raft/clients/sessions.ts';
import { termAt } from '../../../raft/core/log.ts';
import { waitingReadsOf } from '../../../raft/clients/read-index.ts';
import { hasSentTimeoutNow, isLeaseRenewal } from '../../../raft/replication/heartbeat-rounds.ts';
import type { ServerId } from '../../../raft/core/types.ts';
import type { SimOperation } from '../../../sim/state/operation.ts';
import { describeEvent } from '../../describe/event-row.ts';
import { noLeaseReasonOf } from '../../describe/clients/leases.ts';
import type { History } from '../../record/history.ts';
import { type EventId, EventMark, type SimEvent } from '../../../sim/state/types.ts';
import { cutThatDropped, lastCommand, activeSeparation } from '../lookup/faults.ts';
import {
  type ServerResponse,
  serverResponseOf,
  isAboutRequest,
  operationIn,
  operationSentIn,
} from '../lookup/operations.ts';
import { creationOf, electionOf, eventOf, lastEventAtServer, lastEventWhere, termAfter } from '../lookup/events.ts';
import { driftOf, findLinkDegradationEvent } from '../lookup/degradations.ts';
import { firstExecutionIndex, logBeforeCompaction, explainStaleRead, writeObservedBy } from '../lookup/reads.ts';

type Found = readonly (SimEvent | null)[];

/** The rest of a chain needs room too. */
const MAX_STEPS = 8;

/** Earlier events, the most telling first. */
export function relatedClientEvents(history: History, event: SimEvent): SimEvent[] {
  const answering = serverResponseOf(history, event);
  const operation = answering?.operation ?? operationIn(history, event);
  const atServer = answering?.event ?? event;
  const found = [
    ...(answering === null ? [] : ofRead(history, answering)),
    ...ofSkipped(history, atServer),
    ...(isTimeout(event) ? ofUnanswered(history, event) : ofRetry(history, operation, event.id)),
    ofLease(history, atServer),
    ofTimeoutNow(history, answering?.arrival ?? event),
    ...(operation?.retries ? [answering?.arrival ?? null, eventOf(history, operation.invokedBy)] : []),
  ];
  const earlier = found.filter((other): other is SimEvent => other !== null && other.id < event.id);
  return [...new Map(earlier.map((other) => [other.id, other])).values()].slice(0, MAX_STEPS);
}

function ofRead(history: History, answering: ServerResponse): Found {
  const { event, arrival, operation } = answering;
  if (!operation?.way) return [];
  const own = [arrival, eventOf(history, operation.invokedBy), writeObservedBy(history, answering)];
  const stale = explainStaleRead(history, answering);
  if (stale === null) return own;
  const { heard, elected } = stale;
  const { id, server } = event;
  const source = elected?.server ?? event.after!.volatile.leaderId;
  const apart = source === server ? null : activeSeparation(history, (elected ?? heard ?? event).id, server, source);
  const lease = elected !== null && event.fired.some(isLeaseRead) ? againstLease(history, event, elected) : [];
  return [
    heard,
    elected ?? (source === server ? electionOf(history, server, termAfter(event), id) : null),
    apart ??
      findLinkDegradationEvent(history, id, 'slowLink', source, server) ??
      findLinkDegradationEvent(history, id, 'flakyLink', source, server),
    ...lease,
    ...own,
  ];
}

/** LL-2: what let another be elected within a lease: a clock that is off, stands still or jumps, or a voter that forgot. */
function againstLease(history: History, read: SimEvent, elected: SimEvent): Found {
  const renewed = ofLease(history, read)?.id ?? 0;
  const act = lastCommand(history, elected.id, ({ name, args }) => {
    if (name === 'restart') return !read.options.rules.waitsAfterRestart();
    return name === 'pause' ? args['server'] === read.server : name === 'timeout' || name === 'silence';
  });
  const drifts = [read.server, elected.server].map((server) => driftOf(history, elected.id, server));
  return [...drifts, act !== null && act.id > renewed ? act : null];
}

/** LL-1: the last renewal of the lease that a read has used, or found run out. */
function ofLease(history: History, { fired, previous }: SimEvent): SimEvent | null {
  const until = fired.find(({ facts }) => facts['now'] !== undefined)?.facts['leaseUntil'] ?? 0;
  return until === 0 ? null : lastEventAtServer(history, previous, (other) => other.fired.some(isLeaseRenewal));
}

/** LT-5: the first TimeoutNow of the term, which ended the lease that a read asked for. */
function ofTimeoutNow(history: History, arrival: SimEvent): SimEvent | null {
  if (noLeaseReasonOf(arrival) !== 'sentTimeoutNow') return null;
  return lastEventAtServer(history, arrival.previous, ({ before }) => before !== null && !hasSentTimeoutNow(before));
}

/** CL-3: the copy that was executed. CL-4: the entry that took the session's place. */
function ofSkipped(history: History, event: SimEvent): Found {
  const skipped = describeEvent(event).happenings.find((happening) => happening.what === 'skipsCommand');
  if (skipped === undefined) return [];
  const reason = sessionEventOf({ rule: skipped.rule, verdict: 'refused' });
  if (reason === 'refuses') {
    const expires = ({ fired }: SimEvent) =>
      fired.some((report) => sessionEventOf(report) === 'expires' && report.facts['clientId'] === skipped.session);
    return [lastEventWhere(history, event.id + 1, EventMark.apply, event.server, expires)];
  }
  const first = reason === 'repeat' ? firstExecutionIndex(logBeforeCompaction(event), skipped.index) : 0;
  return first === 0 ? [] : [creationOf(history, first, termAt(logBeforeCompaction(event), first), event.id)];
}

/** A client's patience has ended. */
const isTimeout = ({ kind, operation }: SimEvent): boolean =>
  kind === 'client' && (operation?.search === 'repeats' || operation?.outcome === 'unknown');

/** The last time that the operation was sent again, and why. */
function ofRetry(history: History, operation: SimOperation | null, before: EventId): Found {
  if (operation === null || operation.retries === 0) return [];
  const retry = lastEventWhere(history, before, EventMark.client, 0, ({ id, operation: other }) => {
    return (
      id <= operation.invokedBy || (other?.id === operation.id && other.search === 'repeats' && other.askedBy === id)
    );
  });
  return [retry, ...(retry !== null && isTimeout(retry) ? ofUnanswered(history, retry) : [])];
}

/** How far the request got for which a client has waited in vain, and what stopped it. */
function ofUnanswered(history: History, { id, cause, operation }: SimEvent): Found {
  const { request, asked } = operationSentIn(history, cause, (sent) => sent.id === operation!.id)!;
  const steps: SimEvent[] = [];
  lastEventWhere(history, id, EventMark.client | EventMark.lost | EventMark.waits | EventMark.act, 0, (other) => {
    if (isAboutRequest(other.envelope, request)) steps.push(other);
    return other.id <= cause;
  });
  const [last] = steps;
  if (last === undefined) return [];
  if (last.lost !== null) return [...steps, last.lost === 'cut' ? cutThatDropped(history, last) : null];
  return [...steps, ...awaitedBy(history, last).map((other) => activeSeparation(history, id, asked, other))];
}

/** A follower waits for its leader, a leader for all others. */
function awaitedBy({ end }: History, { after }: SimEvent): readonly ServerId[] {
  const asksLeader = after !== null && waitingReadsOf(after).some(({ waitsFor }) => waitsFor === 'leader');
  return asksLeader ? [after.volatile.leaderId] : end.nodes.map(({ id }) => id);
}
