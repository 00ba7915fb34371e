/** How much time an axis shows, in fixed steps, and which step suits a playback speed. */
import { bisector } from 'd3';
import type { Micros } from '../../../sim/state/types.ts';

/** Widths of the window from edge to edge, in microseconds: 7 ms to about twelve minutes. */
export const WINDOW_STEPS: readonly Micros[] = [
  7_000, 14_000, 35_000, 70_000, 140_000, 350_000, 700_000, 1_400_000, 3_500_000, 7_000_000, 14_000_000, 35_000_000,
  70_000_000, 140_000_000, 350_000_000, 700_000_000,
];
/** The step for Auto speed and for speeds up to 0.1x. Faster speeds use wider steps. */
export const DEFAULT_WINDOW_STEP = 5;
/** The step for the manual clock, where consecutive actions are one millisecond apart. */
export const MANUAL_WINDOW_STEP = 1;
/** The playhead should cross the window in about this much wall-clock time, in microseconds. */
const CROSSING_TIME = 3_500_000;

/**
 * Returns the index in `WINDOW_STEPS` for a speed. The current step is kept while it is within a factor of about two,
 * so that small changes in speed don't make the timeline jump.
 */
export function windowStep(speed: number, currentStep: number | null): number {
  const idealWidth = CROSSING_TIME * speed;
  const currentWidth = currentStep === null ? undefined : WINDOW_STEPS[currentStep];
  if (
    currentWidth !== undefined &&
    currentStep! >= DEFAULT_WINDOW_STEP &&
    idealWidth <= currentWidth * 2.1 &&
    (idealWidth >= currentWidth / 3 || currentStep === DEFAULT_WINDOW_STEP)
  )
    return currentStep!;
  return nearestStep(WINDOW_STEPS, Math.log(idealWidth), DEFAULT_WINDOW_STEP);
}

/** Compares widths on a logarithmic scale, so that double and half are equally far away. */
const nearestStep = bisector((width: Micros) => Math.log(width)).center;

export const clampStep = (step: number): number => Math.max(0, Math.min(WINDOW_STEPS.length - 1, step));

/** The widest step in which one round of heartbeats fills at least a third of the window. */
export const heartbeatWindowStep = (interval: Micros): number =>
  Math.max(
    0,
    WINDOW_STEPS.findLastIndex((width) => width <= 3 * interval),
  );
