/** What became otherwise than a file says, at its place in the text of the file. */
import type { ScenarioFailure } from '../types.ts';
import type { TextProblem } from './problem.ts';
import { formatJsonPath, parseJson } from './json-parser.ts';

/** `text` is that of the scenario which was played. */
export function locateFailure(
  text: string,
  failures: readonly Pick<ScenarioFailure, 'path' | 'problem'>[],
): TextProblem[] {
  const read = failures.length > 0 ? parseJson(text) : null;
  return failures.map(({ path, problem }) => {
    const isLocated = read?.ok === true && path.length > 0;
    return { ...(isLocated ? read.place(path, 'value') : { line: 0, column: 0, path: formatJsonPath(path) }), problem };
  });
}
