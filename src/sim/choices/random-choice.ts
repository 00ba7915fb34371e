/** The dice of the manual clock. */
import type { TypedCommand } from '../commands/index.ts';
import { drawRandom, RandomPurpose, scaleRandom, streamOf } from '../util/random.ts';
import type { World } from '../state/world.ts';
import { type EnabledChoice, enabledChoices } from './choices.ts';

/**
 * A timer is drawn once in so many times while anything else can happen: timeouts are long against messages (§5.6), and
 * were all choices equally likely, one election would follow upon the other and nobody would ever lead.
 */
const ONE_IN = 32;

/**
 * The usual act of one choice, so nothing is dropped and nobody crashes; null when nothing can happen. Drawn by the
 * number of events taken: the same moment of a run always gives the same act.
 */
export function randomChoice(world: World): TypedCommand | null {
  const possible = enabledChoices(world);
  const timers = possible.filter(({ what }) => what.kind === 'timer');
  const others = possible.filter(({ what }) => what.kind !== 'timer');
  const aTimer = timers.length > 0 && (others.length === 0 || drawBelow(world, 0, ONE_IN) === 0);
  const drawnFrom: readonly EnabledChoice[] = aTimer ? timers : others;
  return drawnFrom[drawBelow(world, 1, drawnFrom.length)]?.acts[0] ?? null;
}

/** From 0 to `sides` - 1. */
function drawBelow({ run, events }: World, die: number, sides: number): number {
  return scaleRandom(drawRandom(run.seed, streamOf(RandomPurpose.choice, die, 0), events), sides - 1);
}
