/**
 * What the presentation and the lecturer's own window say to each other. Anything may be heard on a channel, from another
 * version of the page too: what is not exactly this is not heard.
 */
import * as v from 'valibot';

const text = v.pipe(v.string(), v.maxLength(4000));
const count = v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(9999));
const id = v.pipe(v.string(), v.minLength(1), v.maxLength(64));

const question = v.object({
  ask: text,
  options: v.pipe(v.array(v.object({ text, right: v.boolean() })), v.maxLength(64)),
  hands: v.pipe(v.array(count), v.maxLength(64)),
});

/** What the class is asked once it has seen the outcome. */
const seen = v.object({
  ask: text,
  options: v.pipe(v.array(v.object({ text, right: v.boolean() })), v.maxLength(64)),
});

/** Of a lesson; free: none is open. */
const PHASES = [
  ...(['free', 'going', 'reading', 'doing', 'asking', 'watching'] as const),
  ...(['observing', 'replaying', 'explaining', 'ended'] as const),
] as const;

/** The clock of the talk: since when it goes, in milliseconds of this device's time, and what it had counted before. */
const talk = v.object({ since: v.nullable(v.number()), before: v.number() });

const note = v.object({
  /** What is presented; '' for a run without a name. */
  title: text,
  /** From 1; 0 before the first. */
  step: count,
  of: count,
  text,
  phase: v.picklist(PHASES),
  /** For whoever speaks: of the step, and of the whole lesson; '' where there is none. */
  own: text,
  teacher: text,
  next: text,
  /** The next step asks this; '' for nothing. */
  nextAsks: text,
  question: v.nullable(question),
  seen: v.nullable(seen),
  headline: text,
  support: text,
  clock: text,
  blank: v.boolean(),
  theme: v.picklist(['system', 'light', 'dark']),
  talk,
});

const fromPresentation = v.variant('kind', [
  v.object({ kind: v.literal('note'), presentation: id, note }),
  v.object({ kind: v.literal('closed'), presentation: id }),
]);

export const NOTES_COMMANDS = ['next', 'previous', 'blank', 'code', 'reveal', 'start', 'stop', 'reset'] as const;

const fromSpeaker = v.variant('kind', [
  /** Said every second: whoever presents answers. */
  v.object({ kind: v.literal('ask'), presentation: v.union([id, v.literal('')]) }),
  v.object({ kind: v.literal('act'), presentation: id, act: v.picklist(NOTES_COMMANDS) }),
  v.object({ kind: v.literal('hands'), presentation: id, option: count, count }),
  v.object({ kind: v.literal('gone'), presentation: id }),
]);

export type SpeakerNotes = v.InferOutput<typeof note>;
export type TalkTimer = v.InferOutput<typeof talk>;
export type NotesCommand = (typeof NOTES_COMMANDS)[number];
export type ProjectorMessage = v.InferOutput<typeof fromPresentation>;
export type NotesWindowMessage = v.InferOutput<typeof fromSpeaker>;

/** Not going, at zero, for what is no clock of a talk. */
export function parseTalkTimer(json: string): TalkTimer {
  try {
    return v.parse(talk, JSON.parse(json));
  } catch {
    return { since: null, before: 0 };
  }
}

/** Null for what no presentation says. */
export function parseProjectorMessage(data: unknown): ProjectorMessage | null {
  const read = v.safeParse(fromPresentation, data);
  return read.success ? read.output : null;
}

/** Null for what no speaker says. */
export function parseNotesWindowMessage(data: unknown): NotesWindowMessage | null {
  const read = v.safeParse(fromSpeaker, data);
  return read.success ? read.output : null;
}
