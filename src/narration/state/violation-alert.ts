/** A violation is announced immediately, so this uses none of the text that loads later. */
import { checkName, violationSentence } from '../../sim/checks/index.ts';
import type { Violation } from '../../sim/state/types.ts';
import { type RichText, plainText } from '../core/parts.ts';
import { STATE_TEXT } from './state-text.ts';

/** What is wrong, in a few words: "Two leaders in term 4". */
export const violationHeadline = (violation: Violation): RichText => STATE_TEXT.violation(violation);

/** A broken property, to interrupt with. */
export function violationAlert(violation: Violation): string {
  return `${plainText(violationHeadline(violation))}. ${violationSentence(violation)} ${STATE_TEXT.isBroken(checkName(violation.check))}`;
}
