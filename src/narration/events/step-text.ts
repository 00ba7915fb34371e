/** The second line of the status headline above the cluster, after the user has stepped to an event. */
import type { EventRow } from '../../history/describe/types.ts';
import { plainText } from '../core/parts.ts';
import { sentenceOf, joinHeadlineAndReason } from './event-sentence.ts';

/** A longer text would make the headline on a phone taller, and move the cluster. */
const MAX_LENGTH = 140;

/**
 * Says what the event did, followed by `stateNote`, a sentence about the cluster's state. If `stateNote` is '', the
 * reason for the event follows instead, provided that the text stays within `MAX_LENGTH`.
 */
export function stepText(row: EventRow, stateNote: string): string {
  const sentence = sentenceOf(row);
  const fullText = plainText(joinHeadlineAndReason(sentence));
  return stateNote === '' && fullText.length <= MAX_LENGTH
    ? fullText
    : `${plainText(sentence.headline)}. ${stateNote}`.trim();
}
