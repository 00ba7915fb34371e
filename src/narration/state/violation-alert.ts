/** A broken property is said at once, so this needs none of the words that load later. */
import { checkOf, violationSentence } from '../../sim/index.ts';
import type { Violation } from '../../sim/state/types.ts';
import { type RichText, plainText } from '../core/parts.ts';
import { STATE_TEXT } from './state-text.ts';

/** What is wrong, in a few words: "Two leaders in term 4". */
export const violationHeadline = (violation: Violation): RichText => STATE_TEXT.violation(violation);

/** A broken property, to interrupt with. */
export function violationAlert(violation: Violation): string {
  const { label } = checkOf(violation.check);
  return `${plainText(violationHeadline(violation))}. ${violationSentence(violation)} ${STATE_TEXT.isBroken(label)}`;
}
