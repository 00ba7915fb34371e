/** The alert for a safety violation. It must be announced immediately, so it uses no text that is loaded on demand. */
import { nameOfCheck, violationSentence } from '../../sim/checks/index.ts';
import type { Violation } from '../../sim/state/types.ts';
import { type RichText, plainText } from '../core/parts.ts';
import { STATE_TEXT } from './state-text.ts';

/** Describes the violation in a few words: "Two leaders in term 4". */
export const violationHeadline = (violation: Violation): RichText => STATE_TEXT.violation(violation);

/** Returns the text with which a screen reader interrupts the user. */
export function violationAlert(violation: Violation): string {
  return `${plainText(violationHeadline(violation))}. ${violationSentence(violation)} ${STATE_TEXT.violates(nameOfCheck(violation.check))}`;
}
