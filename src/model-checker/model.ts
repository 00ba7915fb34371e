/** A prepared world of the simulator as the start of a search. */
import type { ModelMessage } from './engine/choice.ts';
import { withoutRounds, withoutRound } from './engine/heartbeat-rounds.ts';
import type { RaftModel, ModelNode } from './engine/types.ts';
import { bootNewServer, type Server } from '../raft/index.ts';
import { findOpenOperation } from '../sim/clients/client.ts';
import type { Envelope, World } from '../sim/index.ts';
import { stateMachineAt, serializeStateMachine } from '../sim/state/state-machine.ts';
import type { SearchTarget } from './search-target.ts';
import type { ModelCheckBounds } from './types.ts';

/** How many new servers the changes of the members may bring in. */
export const MAX_NEW_SERVERS = 2;
export const newServersWithin = ({ changes }: ModelCheckBounds): number => (changes > 0 ? MAX_NEW_SERVERS : 0);

export function modelFromWorld(
  world: World,
  bounds: ModelCheckBounds,
  { goal: _goal, assumptions: _assumes, extraBounds, ...needs }: SearchTarget,
): RaftModel<unknown> {
  const newServers = newServersWithin(bounds);
  const nodes = world.nodes.map(({ server, status, durable }): ModelNode => {
    const down = status === 'down';
    const kept = down ? { ...server, persistent: durable } : withWaitingClients(server, world);
    return { server: withoutRounds(kept), down, outbox: [], disk: durable === kept.persistent ? undefined : durable };
  });
  for (let i = 0; i < newServers; i++) nodes.push({ server: bootNewServer(nodes.length + 1), down: false, outbox: [] });
  return {
    ...needs,
    options: world.options,
    // A read changes nothing, so only a question about reads needs any.
    bounds: { ...bounds, reads: needs.readMode === undefined ? 0 : bounds.reads, ...extraBounds },
    nodes,
    newServers,
    earlier: world.held.flatMap((envelope) => toEarlierMessage(envelope) ?? []),
    signsEntries: world.guaranteesVoid,
    stateAt: (log, index) => serializeStateMachine(stateMachineAt(log, index)),
  };
}

/** Null for a message of a client, or to one. */
export const toModelMessage = ({ from, to, body }: Envelope): ModelMessage | null =>
  body.type === 'ClientRequest' || body.type === 'ClientAnswer' ? null : { from, to, message: body };

/** A message from before the search, as the search knows it; null where it serves a client alone. */
export function toEarlierMessage(envelope: Envelope): ModelMessage | null {
  const flight = toModelMessage(envelope);
  return flight === null || 'request' in flight.message ? null : withoutRound(flight);
}

/** A leader does not know that a client has stopped waiting. */
function withWaitingClients(server: Server, world: World): Server {
  const { role } = server.volatile;
  if (role.name !== 'leader') return server;
  const pending = role.pending.filter(({ request }) => findOpenOperation(world, request)?.registers === false);
  return { ...server, volatile: { ...server.volatile, role: { ...role, pending } } };
}
