/** The stored form of class polls and their results, with fixed field names. A round is one vote on a question. */
import * as v from 'valibot';

const count = v.pipe(v.number(), v.integer(), v.minValue(0));
/** A `Date` can't represent much more than this. */
const MAX_TIME = 8e15;
/** Milliseconds since 1970, by this device's clock. */
const time = v.pipe(count, v.maxValue(MAX_TIME));

const round = v.object({
  /** Null while the round is open. */
  closedAt: v.nullable(time),
  /** The latest answer of each participant, by id. `version` increases with each of the participant's answers. */
  answers: v.array(v.tuple([v.string(), v.object({ option: count, version: count })])),
  /** The number of raised hands for each option. */
  hands: v.array(count),
});

const questionFields = {
  /** The title of the lesson. */
  title: v.string(),
  text: v.string(),
  options: v.array(v.object({ text: v.string(), isCorrect: v.boolean() })),
};

const question = v.object({
  ...questionFields,
  /** Identifies the question by its content, so that it is found again after its lesson was closed. */
  key: v.string(),
  rounds: v.pipe(v.array(round), v.minLength(1)),
  /** Whether the correct answer was shown to the class. */
  wasRevealed: v.boolean(),
});

const room = v.object({
  /** Proves that this browser owns the poll to the relay, the server that connects it to the students' phones. */
  secret: v.string(),
  /** The code that students enter to join. */
  code: v.string(),
  /** The URL at which students reach the site, or '' if they can't. */
  siteUrl: v.string(),
});

const poll = v.object({
  startedAt: time,
  changedAt: time,
  /** How phones join the poll. Null for a show of hands without phones. */
  room: v.nullable(room),
  questions: v.array(question),
});

/** An ended poll keeps only the count of each option in each round. */
const results = v.object({
  startedAt: time,
  isShowOfHands: v.boolean(),
  questions: v.array(v.object({ ...questionFields, rounds: v.array(v.array(count)) })),
});

export type Round = v.InferOutput<typeof round>;
export type PollQuestion = v.InferOutput<typeof question>;
export type PollRoom = v.InferOutput<typeof room>;
export type Poll = v.InferOutput<typeof poll>;
export type PollResults = v.InferOutput<typeof results>;

/** A question as the presentation shows it. */
export type AskedQuestion = Pick<PollQuestion, 'key' | 'title' | 'text' | 'options'>;

function parseOrNull<Schema extends v.GenericSchema>(schema: Schema, value: unknown): v.InferOutput<Schema> | null {
  const result = v.safeParse(schema, value);
  return result.success ? result.output : null;
}

export const readPoll = (value: unknown): Poll | null => parseOrNull(poll, value);

export const readPastResults = (value: unknown): readonly PollResults[] | null =>
  parseOrNull(v.object({ polls: v.array(results) }), value)?.polls ?? null;
