/** What came of the trials of a setting, in the figures that the literature gives. */
import type { PublishedPoint, ExperimentSetting, Trial } from '../../../content/experiment/index.ts';
import type { Micros } from '../../../sim/state/types.ts';

export interface TrialSeries {
  readonly setting: ExperimentSetting;
  /** How many are wanted. */
  readonly wanted: number;
  /** Shortest first; those that were given up at the cap come last. */
  readonly trials: readonly Trial[];
  /** So many were given up. */
  readonly capped: number;
}

/** A time; `atLeast`: the trial was given up then. */
export interface TrialTime {
  readonly time: Micros;
  readonly atLeast: boolean;
}

export const createTrialSeries = (setting: ExperimentSetting, wanted: number): TrialSeries => ({
  setting,
  wanted,
  trials: [],
  capped: 0,
});

export function withTrials(line: TrialSeries, more: readonly Trial[]): TrialSeries {
  const trials = [...line.trials, ...more].sort((a, b) => lengthOf(a) - lengthOf(b) || a.seed - b.seed);
  return { ...line, trials, capped: trials.filter(({ elapsed }) => elapsed === null).length };
}
const lengthOf = ({ elapsed }: Trial): number => elapsed ?? Infinity;

/** The trial that so large a share was no longer than; null without trials. */
export function getTrialAtQuantile({ trials }: TrialSeries, share: number): Trial | null {
  return trials[Math.max(0, Math.ceil(share * trials.length) - 1)] ?? null;
}

export function getTimeAtQuantile(line: TrialSeries, share: number): TrialTime | null {
  const trial = getTrialAtQuantile(line, share);
  return trial && getTrialTime(trial, line.setting);
}

export const getTrialTime = ({ elapsed }: Trial, { timeLimit }: ExperimentSetting): TrialTime => ({
  time: elapsed ?? timeLimit,
  atLeast: elapsed === null,
});

/** What was given up counts as if it had ended then, so the true mean is higher. */
export function getMeanTime({ trials, setting, capped }: TrialSeries): TrialTime | null {
  if (trials.length === 0) return null;
  const sum = trials.reduce((sum, { elapsed }) => sum + (elapsed ?? setting.timeLimit), 0);
  return { time: sum / trials.length, atLeast: capped > 0 };
}

/** Null where the literature does not say it. */
export function getPublishedTime(points: readonly PublishedPoint[], share: number): Micros | null {
  return points.find((point) => point.share === share)?.at ?? null;
}

/** The setting whose median is shortest; '' as long as one has no trials. */
export function findFastestSetting(lines: readonly TrialSeries[]): string {
  return leastBy(lines, (line) => timeOf(getTrialAtQuantile(line, 0.5)));
}

/** The setting whose slowest hundredth is longest. */
export function findLongestTailSetting(lines: readonly TrialSeries[]): string {
  return leastBy(lines, (line) => -timeOf(getTrialAtQuantile(line, 0.99)));
}

const timeOf = (trial: Trial | null): number => (trial === null ? NaN : lengthOf(trial));

function leastBy(lines: readonly TrialSeries[], value: (line: TrialSeries) => number): string {
  if (lines.length === 0 || lines.some(({ trials }) => trials.length === 0)) return '';
  return lines.reduce((least, line) => (value(line) < value(least) ? line : least)).setting.id;
}
