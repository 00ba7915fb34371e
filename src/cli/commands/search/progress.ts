/** Runs the model checker to completion and shows its progress on the terminal. */
import {
  type ModelCheckBounds,
  startModelCheck,
  type ModelCheckProgress,
  type ModelCheckQuery,
  type ModelCheck,
} from '../../../model-checker/index.ts';
import { statesText } from '../../../model-checker/text.ts';
import type { World } from '../../../sim/index.ts';
import { UsageError } from '../../options.ts';
import type { Terminal } from '../../terminal.ts';

export interface CompletedSearch extends Omit<ModelCheck, 'advance'> {
  readonly progress: ModelCheckProgress;
  /** CPU time, not wall-clock time. */
  readonly seconds: number;
}

const STATES_PER_PROGRESS_REPORT = 10_000;

export function searchToEnd(
  world: World,
  query: ModelCheckQuery,
  bounds: ModelCheckBounds,
  terminal: Terminal,
  maxStates = Infinity,
): CompletedSearch {
  const cpuAtStart = process.cpuUsage();
  const startResult = startModelCheck(world, query, bounds, { maxStates });
  if (!startResult.ok) throw new UsageError(startResult.problem);
  const { advance, ...details } = startResult.search;
  let progress = advance(STATES_PER_PROGRESS_REPORT);
  for (; progress.result === null; progress = advance(STATES_PER_PROGRESS_REPORT)) {
    terminal.progress(`Searching: step ${progress.depth + 1}, ${statesText(progress.stateCount)}`);
  }
  terminal.progress('');
  return { ...details, progress, seconds: process.cpuUsage(cpuAtStart).user / 1e6 };
}
