/** The screen-reader announcements for when the user moves through time. */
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

/**
 * Announces a seek or a step back: "Moved back to 1.283 s. S3 votes for S4." `last` is the latest event at the new
 * time.
 */
export function seekAnnouncement(
  direction: 'back' | 'forward',
  now: Micros,
  last: EventRow | null,
  strings: SeekMessages = SEEK_TEXT,
): string {
  const where = strings[direction](formatClock(now));
  return last === null ? where : `${where} ${plainText(strings.last(sentenceOf(last).headline))}`;
}

/** Announces that an action in the past has started a new branch. */
export const newBranchText = (at: Micros, strings: SeekMessages = SEEK_TEXT): string =>
  strings.newBranch(formatClock(at));

/** Names a bookmark by its note, or by its time if it has no note. */
export const bookmarkName = (note: string, at: Micros, strings: SeekMessages = SEEK_TEXT): string =>
  note || strings.bookmark(formatClock(at));
