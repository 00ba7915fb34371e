/**
 * The format of a homework file, `task.json`, for a quiz or a log puzzle. A puzzle shows the servers' logs, and asks who
 * can win an election and which entries are safe. Homework that starts from a simulated run is a scenario file instead.
 */
import * as v from 'valibot';
import { MAX_FIRST_INDEX, MAX_TYPED_TERM } from '#sim/starting-logs/parser/limits.ts';
import { MAX_FORM_SERVERS } from '../cluster-sizes.ts';
import { STORY_LIMITS } from '../scenario/file/limits.ts';
import { versionSchema } from '../scenario/file/schema.ts';
import {
  booleanSchema,
  integerSchema,
  listSchema,
  multilineTextSchema,
  objectSchema,
  serverSchema,
  singleLineTextSchema,
} from '../scenario/values/schemas.ts';
import { ASSIGNMENT_LIMITS } from './limits.ts';
import { MAX_PUZZLE_ENTRIES } from './puzzle.ts';

const MAX_LOG_TEXT_LENGTH = 500;

export const headerFields = {
  raftarium: versionSchema,
  title: singleLineTextSchema('The title', ASSIGNMENT_LIMITS.title),
  instructions: v.optional(multilineTextSchema('“instructions”', ASSIGNMENT_LIMITS.instructions), ''),
};

const serverLogSchema = objectSchema('A server', {
  log: multilineTextSchema('A log', MAX_LOG_TEXT_LENGTH),
  currentTerm: v.optional(integerSchema('“currentTerm”', 0, MAX_TYPED_TERM)),
  down: v.optional(booleanSchema('“down”'), false),
});

export const puzzleFileSchema = objectSchema('A log puzzle', {
  ...headerFields,
  assignment: v.literal('puzzle'),
  firstIndex: v.optional(integerSchema('“firstIndex”', 1, MAX_FIRST_INDEX), 1),
  servers: v.pipe(
    listSchema('“servers”', serverLogSchema, MAX_FORM_SERVERS),
    v.nonEmpty('“servers” must not be empty.'),
  ),
  // The answer key: the servers that can win an election, and the last entry that no future leader can overwrite.
  key: v.optional(
    objectSchema('The key', {
      winners: listSchema('“winners”', serverSchema('A winner'), MAX_FORM_SERVERS),
      lastSafeIndex: integerSchema('“lastSafeIndex”', 0, MAX_FIRST_INDEX + MAX_PUZZLE_ENTRIES),
    }),
  ),
});

const EARLIER_MESSAGE = '“earlier” must give a question and an option for each version, such as { "1x9k2c": "2B" }.';

const optionSchema = objectSchema('An answer', {
  text: singleLineTextSchema('An answer', STORY_LIMITS.answer),
  // A second, smaller line of the option, which gives the reasoning behind it.
  detail: v.exactOptional(multilineTextSchema('“detail”', STORY_LIMITS.answer)),
  right: v.exactOptional(booleanSchema('“right”')),
  because: v.exactOptional(multilineTextSchema('“because”', STORY_LIMITS.explanation)),
  earlier: v.exactOptional(
    v.record(
      v.string(),
      v.pipe(v.string(EARLIER_MESSAGE), v.regex(/^[1-9]\d*[A-Z]$/, EARLIER_MESSAGE)),
      EARLIER_MESSAGE,
    ),
  ),
});

const questionSchema = objectSchema('A question', {
  question: multilineTextSchema('A question', STORY_LIMITS.question),
  answers: v.pipe(
    listSchema('“answers”', optionSchema, STORY_LIMITS.answerCount),
    v.minLength(2, 'A question needs at least two answers.'),
  ),
});

export const quizFileSchema = objectSchema('A quiz', {
  ...headerFields,
  assignment: v.literal('quiz', '“assignment” must be "task", "course", "puzzle" or "quiz".'),
  questions: v.pipe(
    listSchema('“questions”', questionSchema, ASSIGNMENT_LIMITS.questions),
    v.nonEmpty('A quiz needs at least one question.'),
  ),
});
