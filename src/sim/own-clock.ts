/** Each server has a clock of its own, which may run fast or slow. Its timers and its lease go by that clock. */
import type { Clock } from '../raft/types.ts';
import { type Node, RIGHT_CLOCK } from './node.ts';
import type { Dials, Micros } from './types.ts';
import type { World } from './world.ts';

/** What it shows now. That of a paused server stands still, as in a suspended virtual machine. */
export function ownTime({ now }: World, { clock, status, stalled, since }: Node): Micros {
  const until = status === 'paused' && !stalled ? since : now;
  return clock.showed + Math.floor(((until - clock.at) * clock.rate) / RIGHT_CLOCK.rate);
}

/** How long it really takes until this server's clock has advanced by `duration`. */
export const realDuration = ({ clock: { rate } }: Node, duration: Micros): Micros =>
  rate === RIGHT_CLOCK.rate ? duration : Math.ceil((duration * RIGHT_CLOCK.rate) / rate);

/** From now on it runs at `rate`, beginning with what it shows. */
export function runClockAt(world: World, node: Node, rate: number): void {
  node.clock = { rate, at: world.now, showed: ownTime(world, node) };
}

/** LL-1: over before the fastest voter's loyalty is, as long as clocks keep within the bound. */
export const leaseDuration = ({ electionTimeoutMin, driftBound }: Dials): Micros =>
  Math.floor((electionTimeoutMin * 1000) / (1000 + driftBound));

/** Raft is shown a clock only where it has leases. */
export const leaseClock = (world: World, node: Node): Clock | undefined =>
  world.options.leases === true ? { now: ownTime(world, node), leaseDuration: leaseDuration(world.dials) } : undefined;
