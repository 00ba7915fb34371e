/** A homework task: where submissions must start, what they may change, and what must be true at their end. */
import { formerName, withStandardKeys } from '../../../formats/former-names.ts';
import { parseJson } from '../../../formats/scenario/file/json-parser.ts';
import { findExpectation } from '../../../formats/scenario/expectations/index.ts';
import { type ScenarioFailure, runScenarioWithHistory, type ScenarioStep } from '../../../formats/scenario/index.ts';
import type { History } from '../../../history/index.ts';
import type { World } from '../../../sim/index.ts';
import { UsageError } from '../../options.ts';
import { readSource, type CliInput } from '../../input.ts';
import { timeText } from '../../../sim/util/time.ts';

export type HomeworkTask = Extract<CliInput, { kind: 'scenario' }> & {
  /** The fields of `cluster` and `cluster.settings` that the file specifies, by their internal ids. */
  readonly statedFields: ReadonlySet<string>;
  /** False if the task has no cluster and no opening steps: then a submission may use any cluster. */
  readonly definesStart: boolean;
  /** The world after the opening steps, where the student takes over; null if there are no opening steps. */
  readonly openingWorld: World | null;
};

/** One reason why a submission fails. `path` is the related JSON path in the task's file, or empty. */
export type TaskFailure = Pick<ScenarioFailure, 'path' | 'problem'>;

/** Throws `UsageError` if the file is not a valid task. */
export async function readTask(name: string): Promise<HomeworkTask> {
  const source = await readSource(name);
  if (source.kind !== 'scenario')
    throw new UsageError(`--expect requires a scenario file, but “${name}” is a recorded run.`);
  const { scenario, text } = source;
  if (scenario.expect.length === 0)
    throw new UsageError(
      `${name} has no final expectations to grade against. Add a top-level "expect" field next to "steps".`,
    );
  const cluster = statedCluster(text);
  const steps = openingSteps(scenario.steps);
  const openingWorld =
    steps.length === 0 ? null : runScenarioWithHistory({ ...scenario, steps, expect: [] }).history.end;
  const { settings, ...fields } = withStandardKeys(cluster ?? {});
  const statedFields = new Set(
    Object.keys({ ...fields, ...(settings as object) }).map((field) => formerName(field) ?? field),
  );
  return { ...source, statedFields, definesStart: cluster !== undefined || openingWorld !== null, openingWorld };
}

type WrittenCluster = Readonly<Record<string, unknown>>;

/** A parsed scenario has its defaults filled in, so only the text shows what the teacher wrote. */
function statedCluster(text: string): WrittenCluster | undefined {
  const parsed = parseJson(text);
  return parsed.ok ? (parsed.value as { readonly cluster?: WrittenCluster }).cluster : undefined;
}

/** The steps that every submission must play before the student acts. */
function openingSteps(steps: readonly ScenarioStep[]): readonly ScenarioStep[] {
  // The link for students ends at a question. The steps after the last question show the solution.
  const lastQuestionIndex = steps.findLastIndex((step) => step.question !== null);
  const stepsBeforeSolution = lastQuestionIndex >= 0 ? steps.slice(0, lastQuestionIndex + 1) : steps;
  const opening = stepsBeforeSolution.slice(0, stepsBeforeSolution.findLastIndex((step) => !isEndMarker(step)) + 1);
  return opening.some(({ wait, action }) => wait !== null || action !== null) ? opening : [];
}

/** The web app ends a saved scenario with a step that has only a time, which records how far the run was played. */
const isEndMarker = ({ wait, action, note, question, expect }: ScenarioStep): boolean =>
  wait?.kind === 'at' && action === null && note === '' && question === null && expect.length === 0;

/** The task's expectations that do not hold at the end of a submission. */
export function unmetExpectations(history: History, { scenario }: HomeworkTask): TaskFailure[] {
  return scenario.expect.flatMap(({ name, value }) => {
    const problem = findExpectation(name)?.check(history, value as never) ?? '';
    return problem === '' ? [] : [{ path: ['expect', name], problem: `At ${timeText(history.world.now)}: ${problem}` }];
  });
}
