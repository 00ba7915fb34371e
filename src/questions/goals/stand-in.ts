/**
 * A world of the simulator that stands in for any state of a search. So the checks, the conditions and the expectations
 * that judge a run on the screen judge all runs, too, and nothing is defined twice.
 */
import { WRITE } from '../../explorer/acts.ts';
import { takerOf } from '../../explorer/happen.ts';
import type { Event, Node } from '../../explorer/types.ts';
import { addNode } from '../../sim/adding.ts';
import { forkGhost, type Ghost } from '../../sim/checks/ghost.ts';
import { begin, happensAt } from '../../sim/draft.ts';
import { conclude } from '../../sim/event.ts';
import { handle } from '../../sim/handle.ts';
import { forkWorld, NO_EVENT, nodeOf, type SimEvent, type World } from '../../sim/index.ts';
import { EMPTY_MACHINE } from '../../sim/machine.ts';
import { emptyTail } from '../../sim/tail.ts';
import { NEWCOMERS } from '../model.ts';

export type StandIn = Omit<World, 'ghost'> & { ghost: Ghost | null };

export function standInFor(prepared: World): StandIn {
  const world = forkWorld(prepared);
  for (let i = 0; i < NEWCOMERS; i++) addNode(world, 1);
  return world;
}

/** The stand-in with these servers. It holds until the next use. */
export function posed(world: World, nodes: readonly Node[]): World {
  return { ...world, nodes: nodes.map((node) => pose(world, node)) };
}

function pose(world: World, { server, down, disk }: Node): World['nodes'][number] {
  const node = nodeOf(world, server.id);
  node.server = server;
  node.durable = disk ?? server.persistent;
  node.status = down ? 'down' : 'up';
  return node;
}

/** Takes an event of the search as one of the simulator. Afterwards the stand-in holds the new ghost, and what was broken. */
export function retake(world: StandIn, ghost: Ghost, event: Event, keepsApplied = false): SimEvent {
  const { input, before } = event;
  const { id, volatile } = before.server;
  const node = pose(world, before);
  node.durableWrite = 0;
  node.machine = { ...EMPTY_MACHINE, applied: input.type === 'restart' ? 0 : volatile.lastApplied };
  node.requests = waitingAt(event).map(({ request }) => ({
    type: 'ClientRequest',
    client: 1,
    request,
    command: WRITE,
  }));
  world.held = [];
  world.violations = emptyTail();
  world.ghost = withoutShortcuts(ghost);
  if (!keepsApplied) world.ghost.applied = emptyTail();
  world.ghost.durable[id] = node.durable;

  const draft = begin(world);
  happensAt(world, node);
  node.server = takerOf(before, input);
  if (input.type === 'timeout') draft.timer = input.timer;
  if (input.type === 'crash' || input.type === 'restart')
    draft.command = { at: 0, after: 0, name: input.type, args: { server: id } };
  if (input.type === 'message') draft.envelope = { ...UNDATED, from: input.from, to: id, body: input.message };
  if (input.type !== 'crash') handle(world, node, input);
  conclude(world, input.type === 'message' ? 'deliver' : 'command');
  return draft;
}

const UNDATED = { id: 0, sentAt: 0, deliverAt: 0, sentBy: NO_EVENT, fate: 'arrive', duplicateOf: 0 } as const;

function waitingAt({ input, before }: Event): readonly { readonly request: number }[] {
  const { role, reads = [] } = before.server.volatile;
  return [...(role.name === 'leader' ? role.pending : []), ...reads, ...('request' in input ? [input] : [])];
}

/** One ghost serves many states, so it may not remember how far it has compared their logs. */
function withoutShortcuts(ghost: Ghost): Ghost {
  const fork = forkGhost(ghost);
  fork.verified.fill(0);
  for (const { leaders } of fork.terms) for (const { seen } of leaders) seen.fill(0);
  return fork;
}
