/** What is announced when the reader moves in time: a live region says it once. */
import type { Micros } from '../../sim/state/types.ts';
import type { EventRow } from '../../history/describe/types.ts';
import { formatClock } from '../core/numbers.ts';
import { type RichText, plainText, say } from '../core/parts.ts';
import { sentenceOf } from '../events/event-sentence.ts';

export const SEEK_TEXT = {
  back: (at: string): string => `Moved back to ${at} s.`,
  forward: (at: string): string => `Moved to ${at} s.`,
  last: (headline: RichText): RichText => say`${headline}.`,
  newBranch: (at: string): string => `Started a new branch at ${at} s. The previous branch is still available.`,
  bookmark: (at: string): string => `Bookmark at ${at} s`,
};
export type SeekMessages = typeof SEEK_TEXT;

/** After a seek or a step back: "Moved back to 1.283 s. S3 votes for S4." `last` is the newest event of the state shown. */
export function seekAnnouncement(
  direction: 'back' | 'forward',
  now: Micros,
  last: EventRow | null,
  words: SeekMessages = SEEK_TEXT,
): string {
  const where = words[direction](formatClock(now));
  return last === null ? where : `${where} ${plainText(words.last(sentenceOf(last).headline))}`;
}

/** An act in the past has opened a branch. */
export const newBranchText = (at: Micros, words: SeekMessages = SEEK_TEXT): string => words.newBranch(formatClock(at));

/** A bookmark's name: its note, or its time. */
export const bookmarkName = (note: string, at: Micros, words: SeekMessages = SEEK_TEXT): string =>
  note || words.bookmark(formatClock(at));
