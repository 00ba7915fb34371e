/** Maps the failures of a scenario run to lines and columns in its file. */
import type { ScenarioFailure } from '../types.ts';
import type { TextProblem } from './problem.ts';
import { formatJsonPath, parseJson } from './json-parser.ts';

/** `text` is the source of the scenario that was run. */
export function locateFailure(
  text: string,
  failures: readonly Pick<ScenarioFailure, 'path' | 'problem'>[],
): TextProblem[] {
  const parsed = failures.length > 0 ? parseJson(text) : null;
  return failures.map(({ path, problem }) => {
    // A failure that can't be located gets line and column 0, which stand for the whole file.
    const isLocated = parsed?.ok === true && path.length > 0;
    return {
      ...(isLocated ? parsed.locate(path, 'value') : { line: 0, column: 0, path: formatJsonPath(path) }),
      problem,
    };
  });
}
