/** The polite screen-reader announcement of the newest events. */
import { EventMark } from '../../sim/state/types.ts';
import type { EventRow } from '../../history/describe/types.ts';
import { plainText } from '../core/parts.ts';
import { sentenceOf, spokenSentence } from './event-sentence.ts';
import { STATE_TEXT, type StateMessages } from '../state/state-text.ts';

/** Event marks, from the most to the least worth announcing. */
const INTEREST = [
  EventMark.violation,
  EventMark.role,
  EventMark.act,
  EventMark.commit,
  EventMark.truncate,
  EventMark.refusal,
  EventMark.vote,
  EventMark.client,
];

const interestOf = (row: EventRow): number => {
  const rank = INTEREST.findIndex((mark) => (row.marks & mark) !== 0);
  return rank === -1 ? INTEREST.length : rank;
};

/** Describes the most important of the newest events, and says how many others there were. */
export function announcementOf(
  rows: readonly EventRow[],
  skipped: number,
  strings: StateMessages = STATE_TEXT,
): string {
  const [best] = [...rows].sort((a, b) => interestOf(a) - interestOf(b) || b.id - a.id);
  const others = rows.length - 1 + skipped;
  if (best === undefined) return skipped === 0 ? '' : strings.otherEvents(skipped);
  if (others === 0) return plainText(spokenSentence(sentenceOf(best)));
  return `${plainText(sentenceOf(best).headline)}. ${strings.otherEvents(others)}`;
}
