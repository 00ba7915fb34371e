/** How much time an axis shows, in fixed steps, and which step suits a playback speed. */
import { bisector } from 'd3';
import type { Micros } from '../../../sim/state/types.ts';

/** Widths of the window from edge to edge, in microseconds: 7 ms to about twelve minutes. */
export const WINDOW_STEPS: readonly Micros[] = [
  7_000, 14_000, 35_000, 70_000, 140_000, 350_000, 700_000, 1_400_000, 3_500_000, 7_000_000, 14_000_000, 35_000_000,
  70_000_000, 140_000_000, 350_000_000, 700_000_000,
];
/** The step of Follow and of everything up to 0.1x; wider steps belong to faster speeds. */
export const DEFAULT_WINDOW_STEP = 5;
/** The step of a manual clock, on which one choice follows the other after a millisecond. */
export const MANUAL_WINDOW_STEP = 1;
/** A window is crossed in about so much wall time, in microseconds of simulated time at speed 1. */
const CROSSING = 3_500_000;

/**
 * The step of WINDOW_STEPS for a speed. The present step is kept as long as it is right within a factor of about two,
 * so that a speed that swings does not make the timeline jump.
 */
export function windowStep(speed: number, present: number | null): number {
  const wanted = CROSSING * speed;
  const now = present === null ? undefined : WINDOW_STEPS[present];
  if (
    now !== undefined &&
    present! >= DEFAULT_WINDOW_STEP &&
    wanted <= now * 2.1 &&
    (wanted >= now / 3 || present === DEFAULT_WINDOW_STEP)
  )
    return present!;
  return nearestStep(WINDOW_STEPS, Math.log(wanted), DEFAULT_WINDOW_STEP);
}

/** By ratio: twice as wide is as far as half as wide. */
const nearestStep = bisector((width: Micros) => Math.log(width)).center;

export const clampStep = (step: number): number => Math.max(0, Math.min(WINDOW_STEPS.length - 1, step));

/** The widest step in which one round of heartbeats fills at least a third of the window. */
export const heartbeatWindowStep = (interval: Micros): number =>
  Math.max(
    0,
    WINDOW_STEPS.findLastIndex((width) => width <= 3 * interval),
  );
