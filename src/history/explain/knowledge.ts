/** What one server can know of the others: what reached it since it started, and nothing else. */
import type { ServerId, Term } from '../../raft/core/types.ts';
import type { Envelope } from '../../sim/state/envelope.ts';
import { findLastEvent } from '../queries/event-search.ts';
import type { History } from '../record/history.ts';
import { messageTerm } from '../../sim/network/message-kind.ts';
import { type EventId, EventMark, NO_EVENT, type SimEvent } from '../../sim/state/types.ts';
import { isCommand } from './lookup/faults.ts';
import { eventOf } from './lookup/events.ts';
import type { LastHeard, ServerKnowledge } from './types.ts';

/** A server that is silent fell silent when roles changed or somebody did something: so many events are read before that. */
const NEAR = 300;
const TURNS = EventMark.role | EventMark.act;
/** What was under way at such a moment arrived this soon. */
const SOON = 300;
/** In a very long run somebody may have been heard before all that is read. */
const MAX_READ = 6000;

/** Of every other server the last it heard from it, up to the present. A server that is down knows nothing. */
export function serverKnowledge(history: History, server: ServerId): ServerKnowledge {
  const { nodes } = history.world;
  const node = nodes[server - 1];
  const heard = new Map<ServerId, LastHeard>();
  const others = nodes.filter(({ id }) => id !== server).map(({ id }) => id);
  if (node !== undefined && node.status !== 'down') listen(history, node.previous, others.length, heard);
  return { server, others: others.map((id) => heard.get(id) ?? nothingHeard(id)) };
}

/** From the server's event `last` back to its start, or until all others have been heard. */
function listen(history: History, last: EventId, others: number, heard: Map<ServerId, LastHeard>): void {
  let event = eventOf(history, last);
  for (let read = 1; event !== null && read <= MAX_READ; read++) {
    const { envelope, kind, lost, marks, refusal } = event;
    if (kind === 'boot' || isCommand(event, 'restart')) return;
    const reached = envelope !== null && lost === null && refusal === null && (marks & EventMark.waits) === 0;
    if (reached && event.before !== null && envelope.from !== 0 && !heard.has(envelope.from)) {
      heard.set(envelope.from, heardIn(event, envelope));
    }
    if (heard.size === others) return;
    event = read % NEAR === 0 ? beforeTurn(history, event) : eventOf(history, event.previous);
  }
}

/** The server's event from which on it is worth reading again: soon after the last turn before `event`. */
function beforeTurn(history: History, { id, previous, server }: SimEvent): SimEvent | null {
  const turn = findLastEvent(history, id, TURNS);
  if (turn === null || turn.id + SOON >= previous) return eventOf(history, previous);
  let event = eventOf(history, turn.id + SOON);
  while (event !== null && event.server !== server) event = eventOf(history, event.id - 1);
  return event;
}

function heardIn({ id, at }: SimEvent, envelope: Envelope): LastHeard {
  return { server: envelope.from, event: id, at, term: messageTerm(envelope), ...shownBy(envelope) };
}

/** What a message says of its sender. A refusal may come from anybody. */
function shownBy({ body }: Envelope): Pick<LastHeard, 'role' | 'lastIndex'> & { readonly term?: Term } {
  switch (body.type) {
    case 'AppendEntriesRequest':
      return { role: 'leader', lastIndex: body.prevLogIndex + body.entries.length };
    case 'InstallSnapshotRequest':
      return { role: 'leader', lastIndex: body.lastIncludedIndex };
    case 'TimeoutNowRequest':
      return { role: 'leader', lastIndex: 0 };
    case 'RequestVoteRequest':
      return { role: 'candidate', lastIndex: body.lastLogIndex };
    // PV-1: it asks about the term after its own.
    case 'PreVoteRequest':
      return { role: 'preCandidate', lastIndex: body.lastLogIndex, term: body.term - 1 };
    case 'AppendEntriesResponse':
      return { role: body.success ? 'follower' : 'unknown', lastIndex: body.matchIndex };
    case 'InstallSnapshotResponse':
      return body.installed
        ? { role: 'follower', lastIndex: body.lastIncludedIndex }
        : { role: body.received > 0 ? 'follower' : 'unknown', lastIndex: 0 };
    case 'RequestVoteResponse':
      return { role: body.voteGranted ? 'follower' : 'unknown', lastIndex: 0 };
    // PV-3: a yes names the term that was asked about, and not the voter's own.
    case 'PreVoteResponse':
      return { role: body.voteGranted ? 'supporter' : 'unknown', lastIndex: 0 };
    default:
      return { role: 'unknown', lastIndex: 0 };
  }
}

const nothingHeard = (server: ServerId): LastHeard => ({
  server,
  event: NO_EVENT,
  at: 0,
  term: 0,
  role: 'unknown',
  lastIndex: 0,
});
