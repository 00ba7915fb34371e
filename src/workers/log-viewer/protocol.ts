/**
 * The API of the worker that reads log files. The analysis stays in the worker, and every reply is bounded. `run` is a
 * position in the list of runs, and an observation is a position in that run's display order.
 */
import type { CheckResults } from '../../log-analysis/checks/types.ts';
import type { LinePosition, LogFormat, ObservedServer } from '../../log-analysis/observation.ts';

export interface LogViewerApi {
  getRunReport(params: { readonly run: number }): RunReport;
  /** Reads lines from the file again. There are fewer than `count` at the end of the file. */
  getLines(params: LinePosition & { readonly count: number }): readonly SourceLine[];
}

/** A line of a log file. Control characters are escaped, and a very long line is shortened. */
export interface SourceLine extends LinePosition {
  readonly text: string;
}

export interface RunReport extends CheckResults {
  readonly run: number;
  readonly format: LogFormat;
  readonly servers: readonly ObservedServer[];
  readonly observationCount: number;
}
