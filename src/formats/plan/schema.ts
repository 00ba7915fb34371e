/** Validates a plan from a link, a file, storage or the editor. */
import * as v from 'valibot';
import { isRecord } from '../../sim/util/validation.ts';
import { formatJsonPath, type JsonPath } from '../scenario/file/json-parser.ts';
import { STORY_LIMITS } from '../scenario/file/limits.ts';
import type { Plan, PlanResult } from './types.ts';

export const PLAN_LIMITS = {
  title: STORY_LIMITS.title,
  classMinutes: 1000,
  items: 100,
  question: STORY_LIMITS.question,
  /** The options have the letters A to E. */
  answerCount: 5,
  answer: STORY_LIMITS.answer,
  explanation: STORY_LIMITS.explanation,
  /** The characters in the plan's file. */
  size: 1_000_000,
} as const;

const MAX_ID_LENGTH = 64;
const MAX_SKIPPED_STEPS = 1000;
const VERSION_FIELD = 'raftariumPlan';
const VERSION = 1;

export const NOT_A_PLAN = `This is not a plan. A plan starts with “{ "${VERSION_FIELD}": ${VERSION}, ... }”.`;
export const TOO_LARGE = `A plan can have at most ${PLAN_LIMITS.size} characters, including its scenarios.`;

const textUpTo = (length: number) =>
  v.pipe(v.string('Expected text.'), v.maxLength(length, `The text can have at most ${length} characters.`));
const requiredText = (length: number, message: string) => v.pipe(textUpTo(length), v.regex(/\S/, message));

function integerIn(min: number, max: number) {
  const message = `Expected a whole number from ${min} to ${max}.`;
  return v.pipe(v.number(message), v.integer(message), v.minValue(min, message), v.maxValue(max, message));
}

/** Checks the length first, so that a huge list is rejected without looking at its items. */
const listOf = <Item extends v.GenericSchema>(item: Item, maxLength: number, message: string) =>
  v.pipe(
    v.unknown(),
    v.check((value) => !Array.isArray(value) || value.length <= maxLength, message),
    v.array(item, 'Expected a list.'),
  );

const objectOf = <Entries extends v.ObjectEntries>(entries: Entries) =>
  v.strictObject(entries, ({ expected, received }) => {
    if (expected === 'never') return `Unknown field. The fields are ${Object.keys(entries).join(', ')}.`;
    return received === 'undefined' ? 'This field is required.' : 'Expected an object.';
  });

const id = textUpTo(MAX_ID_LENGTH);
const longText = textUpTo(PLAN_LIMITS.size);
const skippedSteps = v.exactOptional(
  listOf(id, MAX_SKIPPED_STEPS, `At most ${MAX_SKIPPED_STEPS} steps can be skipped.`),
);
const ANSWER_COUNT = `A question needs 2 to ${PLAN_LIMITS.answerCount} answers.`;

const answer = objectOf({
  text: requiredText(PLAN_LIMITS.answer, 'Enter the answer.'),
  right: v.optional(v.boolean('Expected true or false.'), false),
  because: v.optional(textUpTo(PLAN_LIMITS.explanation), ''),
});

const item = v.variant(
  'kind',
  [
    objectOf({ kind: v.picklist(['lesson', 'scenario']), id, skippedSteps }),
    objectOf({ kind: v.literal('scenarioFile'), text: longText, skippedSteps }),
    objectOf({ kind: v.literal('run'), link: longText, skippedSteps }),
    objectOf({ kind: v.literal('quiz'), id, variant: v.optional(integerIn(1, 99), 1) }),
    objectOf({
      kind: v.literal('question'),
      text: requiredText(PLAN_LIMITS.question, 'Enter the question.'),
      answers: v.pipe(
        listOf(answer, PLAN_LIMITS.answerCount, ANSWER_COUNT),
        v.minLength(2, ANSWER_COUNT),
        v.someItem(({ right }) => right, 'Mark at least one answer as correct.'),
      ),
      picture: v.exactOptional(longText),
    }),
  ],
  'An item’s kind must be lesson, scenario, scenarioFile, run, quiz or question.',
);

const planSchema = objectOf({
  title: textUpTo(PLAN_LIMITS.title),
  classMinutes: v.optional(integerIn(0, PLAN_LIMITS.classMinutes), 0),
  items: listOf(item, PLAN_LIMITS.items, `A plan can have at most ${PLAN_LIMITS.items} items.`),
});

/** `path` leads to the invalid value, and is empty if the problem concerns the whole plan. */
type Validation = { readonly plan: Plan } | { readonly problem: string; readonly path: JsonPath };

export function validatePlan(value: unknown): Validation {
  const result = v.safeParse(planSchema, value, { abortEarly: true });
  if (result.success)
    return writePlanFile(result.output).length > PLAN_LIMITS.size
      ? { problem: TOO_LARGE, path: [] }
      : { plan: result.output };
  const [{ message, path = [] }] = result.issues;
  return { problem: message, path: path.map(({ key }) => key as string | number) };
}

/** Returns the JSON value that links, files and storage hold. */
export const toPlanJson = ({ title, classMinutes, items }: Plan): unknown => ({
  [VERSION_FIELD]: VERSION,
  title,
  classMinutes,
  items,
});

export const writePlanFile = (plan: Plan): string => `${JSON.stringify(toPlanJson(plan), null, 2)}\n`;

/** Reads the result of `toPlanJson`. `describePlace` says where an invalid value is. */
export function readPlanJson(value: unknown, describePlace: (path: JsonPath) => string = formatJsonPath): PlanResult {
  const { [VERSION_FIELD]: version, ...fields } = isRecord(value) ? value : {};
  if (typeof version === 'number' && version > VERSION)
    return { problem: 'This plan was created with a newer version of Raftarium. Reload the page to update.' };
  if (version !== VERSION) return { problem: NOT_A_PLAN };
  const result = validatePlan(fields);
  if ('plan' in result) return result;
  return { problem: result.path.length === 0 ? result.problem : `${describePlace(result.path)}: ${result.problem}` };
}
