/**
 * The messages between the projector view and the notes window. A message may come from another version of the app, so
 * field names are fixed and anything that doesn't match these schemas is ignored.
 */
import * as v from 'valibot';

const text = v.pipe(v.string(), v.maxLength(4000));
const count = v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(9999));
const id = v.pipe(v.string(), v.minLength(1), v.maxLength(64));

const poll = v.object({
  /** The latest round. */
  round: v.object({ number: count, isOpen: v.boolean(), total: count }),
  /** The count of each option, in each round that has an answer. */
  counts: v.pipe(v.array(v.pipe(v.array(count), v.maxLength(64))), v.maxLength(64)),
  /** Whether Next closes the round. */
  closesRound: v.boolean(),
  previousAsksAgain: v.boolean(),
  /** The number of connected students; null without a connected live poll. */
  participantCount: v.nullable(count),
});

const question = v.object({
  /** The text of the question. */
  ask: text,
  options: v.pipe(v.array(v.object({ text, right: v.boolean() })), v.maxLength(64)),
  /** The number of raised hands for each option. */
  hands: v.pipe(v.array(count), v.maxLength(64)),
  /** The explanation of the correct answer. */
  because: v.optional(text, ''),
  poll: v.optional(poll),
});

/** The phases of a lesson, plus `free` for no lesson. `going` is moving to a step, and `doing` is doing a task. */
const PHASES = [
  ...(['free', 'going', 'reading', 'doing', 'asking', 'watching'] as const),
  ...(['observing', 'replaying', 'explaining', 'ended'] as const),
] as const;

/**
 * The talk timer, in milliseconds. `since` is when it was last started, or null if stopped. `before` is its earlier
 * total.
 */
const talkTimer = v.object({ since: v.nullable(v.number()), before: v.number() });

const note = v.object({
  /** The title of the lesson or scenario; '' for an untitled run. */
  title: text,
  /** The current step, counted from 1, or 0 before the first. `of` is the number of steps. */
  step: count,
  of: count,
  text,
  phase: v.picklist(PHASES),
  /** The speaker notes for this step (`own`) and for the whole lesson (`teacher`); '' if there are none. */
  own: text,
  teacher: text,
  /** The text of the next step. */
  next: text,
  /** The question of the next step; '' if it has none. */
  nextAsks: text,
  question: v.nullable(question),
  /** Earlier versions of the notes window require this field, and earlier projectors put a follow-up question in it. */
  seen: v.nullable(v.object({})),
  /** Whether the presenter has left the slide for the Playground or another page. */
  detour: v.optional(v.boolean(), false),
  headline: text,
  /** The sentence below the headline. */
  support: text,
  clock: text,
  blank: v.boolean(),
  theme: v.picklist(['system', 'light', 'dark']),
  talk: talkTimer,
});

const projectorMessage = v.variant('kind', [
  v.object({ kind: v.literal('note'), presentation: id, note }),
  v.object({ kind: v.literal('closed'), presentation: id }),
]);

/** `code` toggles the QR code. `start`, `stop` and `reset` control the talk timer. */
const NOTES_COMMANDS = ['next', 'previous', 'blank', 'code', 'reveal', 'askAgain', 'start', 'stop', 'reset'] as const;

const notesWindowMessage = v.variant('kind', [
  /** The notes window sends this poll every second, and the projector replies with the notes. */
  v.object({ kind: v.literal('ask'), presentation: v.union([id, v.literal('')]) }),
  /** `act` is a command for the projector or the talk timer. */
  v.object({ kind: v.literal('act'), presentation: id, act: v.picklist(NOTES_COMMANDS) }),
  v.object({ kind: v.literal('hands'), presentation: id, option: count, count }),
  /** The notes window is closing. */
  v.object({ kind: v.literal('gone'), presentation: id }),
]);

export type SpeakerNotes = v.InferOutput<typeof note>;
export type PollNotes = Pick<v.InferOutput<typeof question>, 'hands' | 'poll'>;
export type TalkTimer = v.InferOutput<typeof talkTimer>;
export type NotesCommand = (typeof NOTES_COMMANDS)[number];
export type ProjectorMessage = v.InferOutput<typeof projectorMessage>;
export type NotesWindowMessage = v.InferOutput<typeof notesWindowMessage>;

/** Returns a stopped timer at zero if the JSON is invalid. */
export function parseTalkTimer(json: string): TalkTimer {
  try {
    return v.parse(talkTimer, JSON.parse(json));
  } catch {
    return { since: null, before: 0 };
  }
}

/** Returns null for an invalid message. */
export function parseProjectorMessage(data: unknown): ProjectorMessage | null {
  const result = v.safeParse(projectorMessage, data);
  return result.success ? result.output : null;
}

/** Returns null for an invalid message. */
export function parseNotesWindowMessage(data: unknown): NotesWindowMessage | null {
  const result = v.safeParse(notesWindowMessage, data);
  return result.success ? result.output : null;
}
