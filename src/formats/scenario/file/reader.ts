/** The text of a scenario file, from anywhere, becomes a scenario, or sentences that say what is wrong with it. */
import * as v from 'valibot';
import { standardName } from '../../former-names.ts';
import { readMetadata } from '../metadata.ts';
import type { Scenario } from '../types.ts';
import { DEFAULT_SERVERS, readCluster } from './cluster.ts';
import type { ScenarioFile } from './types.ts';
import { closestMatch } from '../values/suggestions.ts';
import type { TextProblem } from './problem.ts';
import type { ProblemReporter } from './problem-reporter.ts';
import { fileSchema } from './schema.ts';
import { readExpect, readSteps } from './steps.ts';
import { type JsonPath, formatJsonPath, parseJson } from './json-parser.ts';

/** More are not read by anybody at once. */
const MAX_PROBLEMS = 20;

export type ReadScenarioResult =
  | { readonly ok: true; readonly scenario: Scenario }
  | { readonly ok: false; readonly problems: readonly TextProblem[] };

/** Never throws. Problems stand in the order of the text; at most 20 are told. */
export function readScenario(text: string): ReadScenarioResult {
  const read = parseJson(text);
  if (!read.ok) return { ok: false, problems: read.problems.slice(0, MAX_PROBLEMS) };
  const found: { path: JsonPath; problem: string; of: 'key' | 'value' }[] = [];
  const report: ProblemReporter = (path, problem, of = 'value') => {
    found.push({ path, problem, of });
  };
  const scenario = readValue(read.value, report);
  if (scenario !== null && found.length === 0) return { ok: true, scenario };
  const told = found.slice(0, MAX_PROBLEMS).map(({ path, problem, of }) => ({
    ...read.place(path, of),
    problem,
  }));
  return { ok: false, problems: inOrder(told) };
}

/** First the shape of everything; what things mean is asked only where all have theirs. */
function readValue(value: unknown, report: ProblemReporter): Scenario | null {
  const shaped = v.safeParse(fileSchema, value);
  if (!shaped.success) {
    const strangers = shaped.issues.filter(({ expected }) => expected === 'never').map(({ path }) => keysOf(path));
    for (const { path, message, expected, received } of shaped.issues) {
      const keys = keysOf(path);
      if (received === 'undefined' && strangers.some((stranger) => isMisspelt(stranger, keys))) continue;
      report(keys, message, expected === 'never' ? 'key' : 'value');
    }
    return null;
  }
  const file = shaped.output as unknown as ScenarioFile;
  const start = readCluster(file.cluster ?? {}, report);
  const steps = readSteps(file.steps, file.cluster?.servers ?? DEFAULT_SERVERS, report);
  if (start === null) return null;
  return {
    ...readMetadata(file),
    start,
    steps,
    expect: readExpect(file.expect),
  };
}

const keysOf = (path: readonly { readonly key?: unknown }[] = []): JsonPath =>
  path.map((item) => item.key as string | number);

/** The name that is missing stands there in other letters: one problem, not two. */
function isMisspelt(stranger: JsonPath, missing: JsonPath): boolean {
  const [written, meant] = [stranger.at(-1), missing.at(-1)];
  const together = formatJsonPath(stranger.slice(0, -1)) === formatJsonPath(missing.slice(0, -1));
  return together && closestMatch(String(written), [standardName(String(meant))]) !== undefined;
}

/** What is said of the same place in the same words is said once. */
function inOrder(problems: readonly TextProblem[]): TextProblem[] {
  const seen = new Set<string>();
  return problems
    .filter(({ path, problem }) => !seen.has(path + problem) && seen.add(path + problem))
    .sort((a, b) => a.line - b.line || a.column - b.column);
}
