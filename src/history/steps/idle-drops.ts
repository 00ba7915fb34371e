import { advanceTo } from '#sim/event-loop.ts';
import type { SimEvent } from '#sim/state/types.ts';
import type { World } from '#sim/state/world.ts';
import { couldChangeState } from '#sim/steps/message-effect.ts';

/**
 * Returns a test of whether a message could no longer have changed anything when an event dropped it. The test must see
 * a step's drops in their order, because it advances the world that `worldBefore` returns.
 */
export function createIdleDropTest(worldBefore: () => World): (drop: SimEvent) => boolean {
  let world: World | undefined;
  return ({ id, at, envelope }) => {
    world ??= worldBefore();
    advanceTo(world, at, id - world.events);
    return !couldChangeState(world, envelope!);
  };
}
