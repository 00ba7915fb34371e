/** A prepared world of the simulator as the start of a search. */
import type { Flight } from '../explorer/choice.ts';
import { beforeAnyRound, inNoRound } from '../explorer/rounds.ts';
import type { Model, Node } from '../explorer/types.ts';
import { bootNewcomer, type Server } from '../raft/index.ts';
import { openRequest } from '../sim/clients/client.ts';
import type { Envelope, World } from '../sim/index.ts';
import { machineAt, machineText } from '../sim/machine.ts';
import type { Aim } from './goals/aim.ts';
import type { Bounds } from './types.ts';

/** How many new servers the changes of the members may bring in. */
export const NEWCOMERS = 2;
export const newcomersWithin = ({ changes }: Bounds): number => (changes > 0 ? NEWCOMERS : 0);

export function modelOf(
  world: World,
  bounds: Bounds,
  { goal: _goal, assumes: _assumes, narrows, ...needs }: Aim,
): Model<unknown> {
  const newcomers = newcomersWithin(bounds);
  const nodes = world.nodes.map(({ server, status, durable }): Node => {
    const down = status === 'down';
    const kept = down ? { ...server, persistent: durable } : withWaitingClients(server, world);
    return { server: beforeAnyRound(kept), down, outbox: [], disk: durable === kept.persistent ? undefined : durable };
  });
  for (let i = 0; i < newcomers; i++) nodes.push({ server: bootNewcomer(nodes.length + 1), down: false, outbox: [] });
  return {
    ...needs,
    options: world.options,
    // A read changes nothing, so only a question about reads needs any.
    bounds: { ...bounds, reads: needs.way === undefined ? 0 : bounds.reads, ...narrows },
    nodes,
    newcomers,
    earlier: world.held.flatMap((envelope) => earlierFlight(envelope) ?? []),
    signsEntries: world.astray,
    stateAt: (log, index) => machineText(machineAt(log, index)),
  };
}

/** Null for a message of a client, or to one. */
export const flightIn = ({ from, to, body }: Envelope): Flight | null =>
  body.type === 'ClientRequest' || body.type === 'ClientAnswer' ? null : { from, to, message: body };

/** A message from before the search, as the search knows it; null where it serves a client alone. */
export function earlierFlight(envelope: Envelope): Flight | null {
  const flight = flightIn(envelope);
  return flight === null || 'request' in flight.message ? null : inNoRound(flight);
}

/** A leader does not know that a client has stopped waiting. */
function withWaitingClients(server: Server, world: World): Server {
  const { role } = server.volatile;
  if (role.name !== 'leader') return server;
  const pending = role.pending.filter(({ request }) => openRequest(world, request)?.registers === false);
  return { ...server, volatile: { ...server.volatile, role: { ...role, pending } } };
}
