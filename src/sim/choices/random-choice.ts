/**
 * Picks a random next event under the manual clock. In that mode, nothing happens by itself. A choice is a message
 * delivery, a disk write or a timeout that can come next.
 */
import type { TypedCommand } from '../commands/index.ts';
import { drawRandom, RandomPurpose, scaleRandom, streamOf } from '../util/random.ts';
import type { World } from '../state/world.ts';
import { type EnabledChoice, enabledChoices } from './choices.ts';

/**
 * While anything else can happen, a timer is picked only once in this many draws. Timeouts are much longer than message
 * delays (§5.6). If all choices were equally likely, elections would keep interrupting each other.
 */
const TIMER_ODDS = 32;

/** The two draws use separate random streams, so that they are independent. */
const TIMER_OR_OTHER_STREAM = 0;
const CHOICE_INDEX_STREAM = 1;

/**
 * Returns the default command of a random choice, so it never drops a message or crashes a server. Returns null if
 * nothing can happen. The draw depends on the event count, so the same moment of a run always gives the same command.
 */
export function randomChoice(world: World): TypedCommand | null {
  const choices = enabledChoices(world);
  const timerChoices = choices.filter(({ subject }) => subject.kind === 'timer');
  const otherChoices = choices.filter(({ subject }) => subject.kind !== 'timer');
  const picksTimer =
    timerChoices.length > 0 && (otherChoices.length === 0 || drawBelow(world, TIMER_OR_OTHER_STREAM, TIMER_ODDS) === 0);
  const eligibleChoices: readonly EnabledChoice[] = picksTimer ? timerChoices : otherChoices;
  return eligibleChoices[drawBelow(world, CHOICE_INDEX_STREAM, eligibleChoices.length)]?.commands[0] ?? null;
}

/** Returns a random integer from 0 to `limit` - 1. */
function drawBelow({ run, events }: World, stream: number, limit: number): number {
  return scaleRandom(drawRandom(run.seed, streamOf(RandomPurpose.manualClockChoice, stream), events), limit - 1);
}
