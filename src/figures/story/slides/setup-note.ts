/** The caption of a story's set-up. The page uses this too, so it doesn't import the simulator. */
import type { StoryStep } from '#formats/scenario/types.ts';
import type { Moment } from '#history/record/moment.ts';

type Note = Pick<StoryStep, 'moment' | 'note'> & Partial<Pick<StoryStep, 'question'>>;

/** Joins the captions of the set-up into one at its end. A question keeps its slide, and so cuts the set-up short. */
export function withOneSetupNote<Told extends Note>(notes: readonly Told[], end: Moment | undefined): readonly Told[] {
  if (end === undefined) return notes;
  const count = notes.findIndex(({ moment, question }) => moment.events > end.events || question);
  const inSetup = notes.slice(0, count < 0 ? undefined : count);
  const rest = notes.slice(inSetup.length);
  const last = inSetup.at(-1);
  if (last === undefined || (rest[0]?.moment.events ?? Infinity) < end.events) return notes;
  return [{ ...last, moment: end, note: inSetup.map(({ note }) => note).join(' ') }, ...rest];
}
