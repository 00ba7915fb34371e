/** What a client leaves to chance, and whom it asks (CL-1). */
import type { ServerId } from '../../raft/core/types.ts';
import { drawRandom, RandomPurpose, scaleRandom, streamOf } from '../util/random.ts';
import type { World } from '../state/world.ts';
import type { SimClient } from '../state/clients.ts';
import type { ReadModeId } from '../settings/read-modes.ts';

/** A number from 0 to `max`. Each client draws from a stream of its own. */
export const drawClientRandomInt = ({ run }: World, client: SimClient, max: number): number =>
  scaleRandom(drawRandom(run.seed, streamOf(RandomPurpose.clientChoice, client.id - 1, 0), client.draws++), max);

/** Whether only a leader can serve a read of this way, or a write. */
export const needsLeader = (way: ReadModeId | null): boolean => way !== 'any' && way !== 'follower';

export function firstServer(world: World, client: SimClient, way: ReadModeId | null): ServerId {
  if (needsLeader(way)) return client.leader || anotherServer(world, client, 0);
  return anotherServer(world, client, way === 'follower' ? client.leader : 0);
}

/** Any server but `not`, that one only when it is alone. */
export function anotherServer(world: World, client: SimClient, not: ServerId): ServerId {
  const others = not === 0 ? world.nodes.length : world.nodes.length - 1;
  if (others === 0) return not;
  const choice = 1 + drawClientRandomInt(world, client, others - 1);
  return not !== 0 && choice >= not ? choice + 1 : choice;
}
