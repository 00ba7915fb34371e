/** What an experiment is: many runs that differ in their seeds, made in a worker of their own, and what comes of each. */
import type { Moment } from '../../history/index.ts';
import type { Micros } from '../../sim/state/types.ts';

/** One line of the picture: a setting, how often it is tried, and after which time a trial is given up. */
export interface ExperimentSetting {
  readonly id: string;
  /** "150–155 ms". */
  readonly label: string;
  /** At most; who wants to wait less tries less often. */
  readonly trials: number;
  readonly cap: Micros;
  /** The curve of the literature: cumulative share (0 to 1) by time; empty where there is none. */
  readonly published: readonly PublishedPoint[];
  readonly publishedMean: Micros;
  /** The mean is higher: the published curve leaves its picture. */
  readonly meanIsBound: boolean;
}

export interface PublishedPoint {
  readonly at: Micros;
  readonly share: number;
}

export interface Trial {
  readonly setting: string;
  readonly seed: number;
  /** Null: given up at the cap. */
  readonly took: Micros | null;
}

/** A trial as the text of a scenario. */
export interface TrialScenario {
  readonly text: string;
  /** Just before what is measured begins. */
  readonly from: Moment;
}

/** What the page knows of an experiment without the simulator. */
export interface Experiment {
  readonly id: ExperimentId;
  readonly settings: readonly ExperimentSetting[];
}
export type ExperimentId = 'random-timeouts';

/** What the worker knows of it. Settings are named by their ids, which exist. */
export interface TrialRunner {
  measure(setting: string, seed: number): Micros | null;
  open(setting: string, seed: number): TrialScenario;
}
