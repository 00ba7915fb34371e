/** One search of the command line, with its counts on the terminal while it runs. */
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
  /** Of the processor. */
  readonly seconds: number;
}

const SLICE = 10_000;

export function searchToEnd(
  world: World,
  query: ModelCheckQuery,
  bounds: ModelCheckBounds,
  terminal: Terminal,
  maxStates = Infinity,
): CompletedSearch {
  const began = process.cpuUsage();
  const opened = startModelCheck(world, query, bounds, { maxStates });
  if (!opened.ok) throw new UsageError(opened.problem);
  const { advance, ...about } = opened.search;
  let progress = advance(SLICE);
  for (; progress.result === null; progress = advance(SLICE)) {
    terminal.progress(`Searching: step ${progress.depth + 1}, ${statesText(progress.states)}`);
  }
  terminal.progress('');
  return { ...about, progress, seconds: process.cpuUsage(began).user / 1e6 };
}
