/**
 * A world of the simulator that stands in for any state of a search. So the checks, the conditions and the expectations
 * that judge a run on the screen judge all runs, too, and nothing is defined twice.
 */
import { PLACEHOLDER_WRITE } from '../engine/actions.ts';
import { serverBeforeInput } from '../engine/node-step.ts';
import type { ModelEvent, ModelNode } from '../engine/types.ts';
import { addServerNode } from '../../sim/engine/new-server.ts';
import { forkGhost, type Ghost } from '../../sim/state/ghost.ts';
import { beginEvent, setEventServer } from '../../sim/state/event-draft.ts';
import { finishEvent } from '../../sim/engine/event-completion.ts';
import { stepServer } from '../../sim/engine/raft-driver.ts';
import { forkWorld, NO_EVENT, nodeOf, type SimEvent, type World } from '../../sim/index.ts';
import { EMPTY_STATE_MACHINE } from '../../sim/state/state-machine.ts';
import { emptyList } from '../../sim/util/append-only-list.ts';
import { MAX_NEW_SERVERS } from '../model.ts';

export type ProxyWorld = Omit<World, 'ghost'> & { ghost: Ghost | null };

export function createProxyWorld(prepared: World): ProxyWorld {
  const world = forkWorld(prepared);
  for (let i = 0; i < MAX_NEW_SERVERS; i++) addServerNode(world, 1);
  return world;
}

/** The stand-in with these servers. It holds until the next use. */
export function withServers(world: World, nodes: readonly ModelNode[]): World {
  return { ...world, nodes: nodes.map((node) => toWorldNode(world, node)) };
}

function toWorldNode(world: World, { server, down, disk }: ModelNode): World['nodes'][number] {
  const node = nodeOf(world, server.id);
  node.server = server;
  node.durable = disk ?? server.persistent;
  node.status = down ? 'down' : 'up';
  return node;
}

/** Takes an event of the search as one of the simulator. Afterwards the stand-in holds the new ghost, and what was broken. */
export function replayEvent(world: ProxyWorld, ghost: Ghost, event: ModelEvent, keepsApplied = false): SimEvent {
  const { input, before } = event;
  const { id, volatile } = before.server;
  const node = toWorldNode(world, before);
  node.durableWrite = 0;
  node.machine = { ...EMPTY_STATE_MACHINE, applied: input.type === 'restart' ? 0 : volatile.lastApplied };
  node.requests = waitingAt(event).map(({ request }) => ({
    type: 'ClientRequest',
    client: 1,
    request,
    command: PLACEHOLDER_WRITE,
  }));
  world.held = [];
  world.violations = emptyList();
  world.ghost = withoutShortcuts(ghost);
  if (!keepsApplied) world.ghost.applied = emptyList();
  world.ghost.durable[id] = node.durable;

  const draft = beginEvent(world);
  setEventServer(world, node);
  node.server = serverBeforeInput(before, input);
  if (input.type === 'timeout') draft.timer = input.timer;
  if (input.type === 'crash' || input.type === 'restart')
    draft.command = { at: 0, after: 0, name: input.type, args: { server: id } };
  if (input.type === 'message') draft.envelope = { ...UNDATED, from: input.from, to: id, body: input.message };
  if (input.type !== 'crash') stepServer(world, node, input);
  finishEvent(world, input.type === 'message' ? 'deliver' : 'command');
  return draft;
}

const UNDATED = { id: 0, sentAt: 0, deliverAt: 0, sentBy: NO_EVENT, fate: 'arrive', duplicateOf: 0 } as const;

function waitingAt({ input, before }: ModelEvent): readonly { readonly request: number }[] {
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
