/** A server that comes later: it starts with an empty disk, and belongs to no cluster before a leader adds it (MC-13). */
import { bootNewServer } from '../../raft/persistence/recovery.ts';
import type { ServerId } from '../../raft/core/types.ts';
import { addServerToGhost } from '../state/ghost.ts';
import { createNode } from '../state/node.ts';
import { DueKind, enqueue } from '../state/event-queue.ts';
import { linkIndex, type World } from '../state/world.ts';

/** It stands beside `beside`: where that one's links are cut, those of the new server are, too. */
export function addServerNode(world: World, beside: ServerId): ServerId {
  const before = { ...world, nodes: world.nodes.slice() };
  const id = before.nodes.length + 1;
  const node = createNode(bootNewServer(id));
  node.since = world.now;
  world.nodes.push(node);
  world.cut = new Uint8Array((id + 1) * (id + 1));
  world.sentOn = new Int32Array((id + 1) * (id + 1));
  for (let from = 0; from < id; from++) {
    for (let to = 0; to < id; to++) {
      world.cut[linkIndex(world, from, to)] = before.cut[linkIndex(before, from, to)]!;
      world.sentOn[linkIndex(world, from, to)] = before.sentOn[linkIndex(before, from, to)]!;
    }
    world.cut[linkIndex(world, from, id)] = before.cut[linkIndex(before, from, beside)]!;
    world.cut[linkIndex(world, id, from)] = before.cut[linkIndex(before, beside, from)]!;
  }
  if (world.ghost !== null) addServerToGhost(world.ghost);
  enqueue(world.queue, world.now, world.seq++, DueKind.boot, id, null);
  return id;
}
