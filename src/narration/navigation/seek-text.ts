/** The screen-reader announcements for when the user moves through time. */
import type { Micros } from '../../sim/state/types.ts';
import type { EventRow } from '../../history/describe/types.ts';
import { formatClock } from '../core/numbers.ts';
import { type RichText, plainText, richText } from '../core/parts.ts';
import { sentenceOf } from '../events/event-sentence.ts';

export const SEEK_TEXT = {
  back: (time: string): string => `Moved back to ${time} s.`,
  forward: (time: string): string => `Moved to ${time} s.`,
  lastEvent: (headline: RichText): RichText => richText`${headline}.`,
  newBranch: (time: string): string => `Started a new branch at ${time} s. The previous branch is still available.`,
  bookmark: (time: string): string => `Bookmark at ${time} s`,
};
export type SeekMessages = typeof SEEK_TEXT;

/** Announces a seek or a step back with the latest event at the new time: "Moved back to 1.283 s. S3 votes for S4." */
export function seekAnnouncement(
  direction: 'back' | 'forward',
  now: Micros,
  lastEvent: EventRow | null,
  strings: SeekMessages = SEEK_TEXT,
): string {
  const positionText = strings[direction](formatClock(now));
  return lastEvent === null
    ? positionText
    : `${positionText} ${plainText(strings.lastEvent(sentenceOf(lastEvent).headline))}`;
}

/** Announces that an action in the past has started a new branch. */
export const newBranchText = (time: Micros, strings: SeekMessages = SEEK_TEXT): string =>
  strings.newBranch(formatClock(time));

/** Names a bookmark by its note, or by its time if it has no note. */
export const bookmarkName = (note: string, time: Micros, strings: SeekMessages = SEEK_TEXT): string =>
  note || strings.bookmark(formatClock(time));
