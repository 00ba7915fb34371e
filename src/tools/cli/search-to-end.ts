/** One search of the command line, with its counts on the terminal while it runs. */
import { type Bounds, openSearch, type Progress, type Question, type Search } from '../../questions/index.ts';
import { statesText } from '../../questions/words.ts';
import type { World } from '../../sim/index.ts';
import { BadInput } from './options.ts';
import type { Terminal } from './terminal.ts';

export interface Searched extends Omit<Search, 'advance'> {
  readonly progress: Progress;
  /** Of the processor. */
  readonly seconds: number;
}

const SLICE = 10_000;

export function searchToEnd(
  world: World,
  question: Question,
  bounds: Bounds,
  terminal: Terminal,
  mostStates = Infinity,
): Searched {
  const began = process.cpuUsage();
  const opened = openSearch(world, question, bounds, { mostStates });
  if (!opened.ok) throw new BadInput(opened.problem);
  const { advance, ...about } = opened.search;
  let progress = advance(SLICE);
  for (; progress.ending === null; progress = advance(SLICE)) {
    terminal.progress(`Searching: step ${progress.depth + 1}, ${statesText(progress.states)}`);
  }
  terminal.progress('');
  return { ...about, progress, seconds: process.cpuUsage(began).user / 1e6 };
}
