import type { TextProblem } from '../file/problem.ts';
import { readScenario } from './read.ts';
import type { Scenario } from '../types.ts';
import { isNotation } from './detect.ts';
import { splitLines } from './source/markdown.ts';

export interface Beginning {
  /** The lines before the first one that is rejected. */
  readonly text: string;
  /** Null if not even the cluster can be read, or if the text is invalid JSON. */
  readonly scenario: Scenario | null;
  readonly problems: readonly TextProblem[];
}

/** Some problems, such as a question without answers, appear only once the later lines are gone. */
const MAX_CUTS = 4;

/** Reads as much of an unfinished story as can be played. */
export function readBeginning(whole: string): Beginning {
  let text = whole;
  let problems: readonly TextProblem[] = [];
  for (let cuts = 0; cuts <= MAX_CUTS; cuts++) {
    const read = readScenario(text);
    if (read.ok) return { text, scenario: read.scenario, problems };
    if (cuts === 0) problems = read.problems;
    const { line } = read.problems[0]!;
    if (line === 0 || !isNotation(text)) break;
    const lines = splitLines(text);
    if (lines.slice(line - 1).some((later) => /^\W*servers\b/i.test(later))) break;
    // A `show:` line can name a key of the lines that are gone.
    const isShowLine = cuts > 0 && /^\W*\d*\W*show\s*[:：]/i.test(lines[line - 1]!);
    text = (isShowLine ? lines.with(line - 1, '') : lines.slice(0, line - 1)).join('\n');
  }
  return { text: '', scenario: null, problems };
}
