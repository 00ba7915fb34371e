/** Creates a server during a run. It starts with an empty disk and is not a member until a leader adds it (MC-13). */
import { bootNewServer } from '../../raft/persistence/recovery.ts';
import type { ServerId } from '../../raft/core/types.ts';
import { addServerToGhost } from '../state/ghost.ts';
import { createNode } from '../state/node.ts';
import { DueKind, enqueue } from '../state/event-queue.ts';
import { linkIndex, type World } from '../state/world.ts';

/**
 * Adds a server and returns its id. It copies the cut links of `neighbor`, so it starts on the same side of any
 * partition.
 */
export function addServerNode(world: World, neighbor: ServerId): ServerId {
  const oldWorld = { ...world, nodes: world.nodes.slice() };
  const id = oldWorld.nodes.length + 1;
  const node = createNode(bootNewServer(id));
  node.statusChangedAt = world.now;
  world.nodes.push(node);
  world.cut = new Uint8Array((id + 1) * (id + 1));
  world.sentCountByLink = new Int32Array((id + 1) * (id + 1));
  for (let from = 0; from < id; from++) {
    for (let to = 0; to < id; to++) {
      world.cut[linkIndex(world, from, to)] = oldWorld.cut[linkIndex(oldWorld, from, to)]!;
      world.sentCountByLink[linkIndex(world, from, to)] = oldWorld.sentCountByLink[linkIndex(oldWorld, from, to)]!;
    }
    world.cut[linkIndex(world, from, id)] = oldWorld.cut[linkIndex(oldWorld, from, neighbor)]!;
    world.cut[linkIndex(world, id, from)] = oldWorld.cut[linkIndex(oldWorld, neighbor, from)]!;
  }
  if (world.ghost !== null) addServerToGhost(world.ghost);
  enqueue(world.queue, world.now, world.seq++, DueKind.boot, id, null);
  return id;
}
