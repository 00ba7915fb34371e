/**
 * What every server has: whoever leads next then holds it, so it cannot be lost, although nobody may count it as
 * committed yet (§5.4.2). Four of five are not enough for that, and one message on its way can be too much.
 */
import type { Entry } from '../../../raft/core/log.ts';
import type { Message } from '../../../raft/core/messages.ts';
import type { Index, Persistent, ServerId, Term } from '../../../raft/core/types.ts';
import { messagesInFlight, messagesWaiting } from '../../../sim/network/network.ts';
import type { SimNode } from '../../../sim/state/node.ts';
import { nodeOf, type World } from '../../../sim/state/world.ts';
import { logMatchesAt } from '../lookup/events.ts';

/** Every server has the entry, and nothing that is under way takes it away again. */
export function isOnEveryServer(world: World, index: Index, term: Term): boolean {
  const { nodes, guaranteesVoid } = world;
  if (guaranteesVoid || !nodes.every((node) => versionsOf(node).every(({ log }) => logMatchesAt(log, index, term))))
    return false;
  const { log } = nodes[0]!.durable;
  return !entriesOfFormerLeaders(world).some(
    (entry) => entry.index <= index && !logMatchesAt(log, entry.index, entry.term),
  );
}

/** Entries in flight from servers that no longer lead. They may replace newer entries; a current leader's are in its log. */
export const entriesOfFormerLeaders = (world: World): readonly Entry[] =>
  sentIn(world).flatMap(({ from, body }) =>
    body.type !== 'AppendEntriesRequest' || leads(nodeOf(world, from), body.term) ? [] : body.entries,
  );

/** What a server holds, and what it may find on its disk after a crash. */
function versionsOf({ status, server, durable, writes }: SimNode): readonly Persistent[] {
  return status === 'down' ? [durable] : [durable, ...writes.map(({ persistent }) => persistent), server.persistent];
}

/** All that servers have said and that has not been handled: under way, at the door of one that is paused, or held back. */
function sentIn(world: World): readonly { readonly from: ServerId; readonly body: Message }[] {
  const { nodes } = world;
  const sent = [...messagesInFlight(world), ...nodes.flatMap((node) => messagesWaiting(world, node))];
  return [
    ...sent.flatMap(({ from, body, fate }) => (fate === 'lose' || !('term' in body) ? [] : [{ from, body }])),
    ...nodes.flatMap(({ id: from, held }) =>
      held.flatMap(({ message: body }) => (body === null ? [] : [{ from, body }])),
    ),
  ];
}

function leads({ status, server: { persistent, volatile } }: SimNode, term: Term): boolean {
  return status !== 'down' && volatile.role.name === 'leader' && persistent.currentTerm === term;
}
