/**
 * What became of an entry on its way to a server, and of the news that it is committed, where no leader sends them any
 * more: what was sent, what arrived, what was lost.
 */
import type { Index, Term } from '../../../raft/core/types.ts';
import type { Envelope } from '../../../sim/state/envelope.ts';
import type { History } from '../../record/history.ts';
import { messageTerm } from '../../../sim/network/message-kind.ts';
import type { SimNode } from '../../../sim/state/node.ts';
import { EventMark, type SimEvent } from '../../../sim/state/types.ts';
import { indefiniteWait, nextArrivalTime, diskWriteWait } from './missing-acks.ts';
import { creationOf, holdsEntry, lastEventWhere } from '../lookup/events.ts';
import type { MissingCopy } from '../types.ts';

/** Why a server has not stored an entry that no leader sends it. */
export function whyEntryNeverArrived(history: History, node: SimNode, index: Index, term: Term): MissingCopy {
  const { world } = history;
  const { id: server, status } = node;
  if (status !== 'up') return { server, ...indefiniteWait(status) };
  const written = holdsEntry(node.server, index, term) ? diskWriteWait(world, node, index) : null;
  if (written !== null) return { server, ...written };
  const carries = ({ body }: Envelope) =>
    body.type === 'AppendEntriesRequest' && body.entries.some((entry) => entry.index === index && entry.term === term);
  const arrival = nextArrivalTime(world, null, node, (envelope) => carries(envelope) && isAccepted(node, envelope));
  if (arrival !== null) return { server, because: 'onItsWay', at: arrival };
  if (nextArrivalTime(world, null, node, carries) !== null) return { server, ...indefiniteWait('refused') };
  const last = lastTo(history, node, index, term, carries);
  if (last === null) return { server, ...indefiniteWait('notSent') };
  if (last.lost !== null) return { server, ...indefiniteWait('lost') };
  return { server, ...indefiniteWait(last.after !== null && holdsEntry(last.after, index, term) ? 'gone' : 'refused') };
}

/** Why a server that has stored a committed entry does not know that it is, when no leader tells it. */
export function whyCommitNeverArrived(history: History, node: SimNode, index: Index, term: Term): MissingCopy {
  const { world } = history;
  const { id: server, status } = node;
  if (status !== 'up') return { server, ...indefiniteWait(status) };
  if (!holdsEntry(node.server, index, term) || diskWriteWait(world, node, index) !== null)
    return whyEntryNeverArrived(history, node, index, term);
  const tells = ({ body }: Envelope) =>
    body.type === 'AppendEntriesRequest' &&
    body.leaderCommit >= index &&
    body.prevLogIndex + body.entries.length >= index;
  const arrival = nextArrivalTime(world, null, node, (envelope) => tells(envelope) && isAccepted(node, envelope));
  if (arrival !== null) return { server, because: 'onItsWay', at: arrival };
  const knew = lastEventWhere(history, world.events, EventMark.commit, server, ({ after }) => {
    return after !== null && after.volatile.commitIndex >= index && holdsEntry(after, index, term);
  });
  if (knew !== null) return { server, ...indefiniteWait('forgotten') };
  const last = lastTo(history, node, index, term, tells);
  return { server, ...indefiniteWait(last === null || last.lost === null ? 'untold' : 'newsLost') };
}

/** AE-1: what an older term's leader has sent arrives, and changes nothing. */
const isAccepted = ({ server }: SimNode, envelope: Envelope): boolean =>
  messageTerm(envelope) >= server.persistent.currentTerm;

/** Where the last such message to the server ended, since there is the entry; null when there was none. */
function lastTo(
  history: History,
  node: SimNode,
  index: Index,
  term: Term,
  is: (envelope: Envelope) => boolean,
): SimEvent | null {
  const { events } = history.world;
  const since = creationOf(history, index, term, events)?.id ?? 0;
  const ends = EventMark.lost | EventMark.append | EventMark.refusal;
  const found = lastEventWhere(history, events, ends, 0, ({ id, envelope }) => {
    return id <= since || (envelope !== null && envelope.to === node.id && is(envelope));
  });
  return found !== null && found.id > since ? found : null;
}
