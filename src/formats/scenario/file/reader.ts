/** Parses and validates the untrusted text of a scenario file. */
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

/** A longer list of errors would not help the author. */
const MAX_PROBLEMS = 20;

export type ReadScenarioResult =
  | { readonly ok: true; readonly scenario: Scenario }
  | { readonly ok: false; readonly problems: readonly TextProblem[] };

/** Never throws. Returns at most 20 problems, sorted by position. */
export function readScenario(text: string): ReadScenarioResult {
  const read = parseJson(text);
  if (!read.ok) return { ok: false, problems: read.problems.slice(0, MAX_PROBLEMS) };
  const found: { path: JsonPath; problem: string; target: 'key' | 'value' }[] = [];
  const report: ProblemReporter = (path, problem, target = 'value') => {
    found.push({ path, problem, target });
  };
  const scenario = readValue(read.value, report);
  if (scenario !== null && found.length === 0) return { ok: true, scenario };
  const located = found.slice(0, MAX_PROBLEMS).map(({ path, problem, target }) => ({
    ...read.place(path, target),
    problem,
  }));
  return { ok: false, problems: dedupeAndSort(located) };
}

/** Validates the structure first. Semantic checks run only if the whole structure is valid. */
function readValue(value: unknown, report: ProblemReporter): Scenario | null {
  const validated = v.safeParse(fileSchema, value);
  if (!validated.success) {
    const unknownFields = validated.issues
      .filter(({ expected }) => expected === 'never')
      .map(({ path }) => keysOf(path));
    for (const { path, message, expected, received } of validated.issues) {
      const keys = keysOf(path);
      if (received === 'undefined' && unknownFields.some((unknownField) => isMisspelling(unknownField, keys))) continue;
      report(keys, message, expected === 'never' ? 'key' : 'value');
    }
    return null;
  }
  const file = validated.output as unknown as ScenarioFile;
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

/** Whether the unknown field is a misspelling of the missing field, in which case only the misspelling is reported. */
function isMisspelling(unknownField: JsonPath, missing: JsonPath): boolean {
  const [written, intended] = [unknownField.at(-1), missing.at(-1)];
  const sameParent = formatJsonPath(unknownField.slice(0, -1)) === formatJsonPath(missing.slice(0, -1));
  return sameParent && closestMatch(String(written), [standardName(String(intended))]) !== undefined;
}

/** Removes duplicate problems and sorts the rest by position. */
function dedupeAndSort(problems: readonly TextProblem[]): TextProblem[] {
  const seen = new Set<string>();
  return problems
    .filter(({ path, problem }) => !seen.has(path + problem) && seen.add(path + problem))
    .sort((a, b) => a.line - b.line || a.column - b.column);
}
