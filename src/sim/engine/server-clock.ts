/** Each server has a clock of its own, which may run fast or slow. Its timers and its lease go by that clock. */
import type { Clock } from '../../raft/core/types.ts';
import type { Settings } from '../settings/settings.ts';
import { type SimNode, ACCURATE_CLOCK } from '../state/node.ts';
import type { Micros } from '../state/types.ts';
import type { World } from '../state/world.ts';

/** What it shows now. That of a paused server stands still, as in a suspended virtual machine. */
export function serverTime({ now }: World, { clock, status, stalled, since }: SimNode): Micros {
  const until = status === 'paused' && !stalled ? since : now;
  return clock.showed + Math.floor(((until - clock.at) * clock.rate) / ACCURATE_CLOCK.rate);
}

/** How long it really takes until this server's clock has advanced by `duration`. */
export const realDuration = ({ clock: { rate } }: SimNode, duration: Micros): Micros =>
  rate === ACCURATE_CLOCK.rate ? duration : Math.ceil((duration * ACCURATE_CLOCK.rate) / rate);

/** From now on it runs at `rate`, beginning with what it shows. */
export function setClockRate(world: World, node: SimNode, rate: number): void {
  node.clock = { rate, at: world.now, showed: serverTime(world, node) };
}

/** LL-1: over before the fastest voter's loyalty is, as long as clocks keep within the bound. */
export const leaseDuration = ({ electionTimeoutMin, driftBound }: Settings): Micros =>
  Math.floor((electionTimeoutMin * 1000) / (1000 + driftBound));

/** Raft is shown a clock only where it has leases. */
export const leaseClock = (world: World, node: SimNode): Clock | undefined =>
  world.options.leases === true
    ? { now: serverTime(world, node), leaseDuration: leaseDuration(world.dials) }
    : undefined;
