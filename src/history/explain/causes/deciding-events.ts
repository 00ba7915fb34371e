/** The earlier events that made the state which decided: whom it had voted for, what its log ended with, who counted. */
import { lastIndex, lastTerm, termAt } from '../../../raft/core/log.ts';
import { NOBODY, type ServerId } from '../../../raft/core/types.ts';
import type { Fired } from '../../../raft/core/reports.ts';
import { startsHonoringLease } from '../../describe/clients/leases.ts';
import { RULE_READERS } from '../../describe/facts.ts';
import type { History } from '../../record/history.ts';
import { EventMark, type SimEvent } from '../../../sim/state/types.ts';
import { lastCommand, lastCrash } from '../lookup/faults.ts';
import { findMissingResponseCauses } from './silence.ts';
import {
  becameLeader,
  creationOf,
  electionOf,
  eventOf,
  gainedEntry,
  lastEventAtServer,
  lastEventWhere,
  termAfter,
} from '../lookup/events.ts';

/** At most so many voters are named beside the one whose vote decided. */
const MAX_VOTERS = 4;

/** In the order of their importance; none of them need have a message to do with `event`. */
export function decidingEvents(history: History, event: SimEvent): SimEvent[] {
  const { envelope, lost, kind, at, id, server } = event;
  const waited = kind === 'deliver' && envelope !== null && envelope.deliverAt < at;
  const found = [
    lost === 'down' ? lastCrash(history, id, envelope!.to) : null,
    waited ? lastCommand(history, id, ({ name, args }) => name === 'resume' && args['server'] === server) : null,
    ...(becameLeader(event) ? voteEventsOf(history, event).slice(0, MAX_VOTERS) : []),
    ofCommit(history, event),
    ...findMissingResponseCauses(history, event),
  ];
  return found.filter((other) => other !== null);
}

/** Of an event in which something was refused: what made the state that the refusing rules looked at. */
export function findRejectionCauses(history: History, event: SimEvent): SimEvent[] {
  return event.fired
    .filter(({ verdict }) => verdict === 'refused')
    .map((fired) => ofRejection(history, event, fired))
    .filter((other) => other !== null);
}

/** What the rule that said no looked at was made in an earlier event at the same server. */
function ofRejection(history: History, event: SimEvent, { rule, facts }: Fired): SimEvent | null {
  const { before, id, server } = event;
  if (before === null) return null;
  const { log, currentTerm, votedFor } = before.persistent;
  switch (RULE_READERS[rule]?.rejectedFor?.(facts, before.persistent)) {
    case 'term':
      return lastEventWhere(history, id, EventMark.term, server, (other) => termAfter(other) === currentTerm);
    case 'role':
      return lastEventWhere(history, id, EventMark.role, server, () => true);
    case 'vote':
      return lastEventWhere(history, id, EventMark.vote, server, (other) => votes(other, votedFor));
    case 'lastEntry':
      return writerOf(history, event, lastIndex(log));
    case 'prevEntry':
      return writerOf(history, event, Math.min(facts['prevLogIndex']!, lastIndex(log)));
    case 'election':
      return electionOf(history, server, currentTerm, id);
    case 'leaderContact':
      return leaderHeard(history, event, facts['leaderId']!);
    case 'transfer':
      return lastCommand(history, id, ({ name, args }) => name === 'transfer' && args['server'] === server);
    case undefined:
      return null;
  }
}

/** CQ-3, PV-2: the last word of the leader that a server takes for one; a leader's own election; the restart of LL-2. */
function leaderHeard(history: History, { id, server, previous, before }: SimEvent, leader: ServerId): SimEvent | null {
  if (leader === server) return electionOf(history, server, before!.persistent.currentTerm, id);
  if (leader === NOBODY) return lastEventAtServer(history, previous, startsHonoringLease);
  return lastEventAtServer(
    history,
    previous,
    ({ envelope }) => envelope?.from === leader && /^(AppendEntries|InstallSnapshot)Request$/.test(envelope.body.type),
  );
}

function votes({ before, after }: SimEvent, candidate: ServerId): boolean {
  const [was, is] = [before?.persistent, after?.persistent];
  return is?.votedFor === candidate && (was?.votedFor !== candidate || was.currentTerm !== is.currentTerm);
}

/** Where the server got the entry that it holds at `index`. */
function writerOf(history: History, { before, id, server }: SimEvent, index: number): SimEvent | null {
  if (index === 0) return null;
  const term = termAt(before!.persistent.log, index);
  return lastEventWhere(history, id, EventMark.append, server, (other) => gainedEntry(other, index, term));
}

/** The events that granted the votes which an election counted, the deciding one left out; newest first. */
export function voteEventsOf(history: History, elected: SimEvent): SimEvent[] {
  const found: SimEvent[] = [];
  let event = eventOf(history, elected.previous);
  while (event?.after?.volatile.role.name === 'candidate' && event.timer !== 'election') {
    const { body, sentBy } = event.envelope ?? {};
    if (body?.type === 'RequestVoteResponse' && body.voteGranted && (event.marks & EventMark.vote) !== 0) {
      const granted = eventOf(history, voteGrantEvent(history, sentBy!));
      if (granted !== null) found.push(granted);
    }
    event = eventOf(history, event.previous);
  }
  return found;
}

/** A vote leaves when the disk has it: then the write was issued where the vote was cast. */
export function voteGrantEvent(history: History, sentBy: number): number {
  const event = eventOf(history, sentBy);
  return event !== null && (event.kind === 'written' || event.written > 0) ? event.cause : sentBy;
}

/** An acknowledgement completes a majority for an entry that came into the world long before. */
function ofCommit(history: History, { before, after, id }: SimEvent): SimEvent | null {
  if (before === null || after?.volatile.role.name !== 'leader') return null;
  if (after.volatile.commitIndex <= before.volatile.commitIndex) return null;
  const { log } = after.persistent;
  const index = Math.min(after.volatile.commitIndex, lastIndex(log));
  return index === 0 ? null : creationOf(history, index, termAt(log, index) || lastTerm(log), id);
}
