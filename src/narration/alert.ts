/** A broken property is said at once, so this needs none of the words that load later. */
import { checkOf, violationSentence } from '../sim/index.ts';
import type { Violation } from '../sim/types.ts';
import { type Parts, plain } from './parts.ts';
import { englishState } from './stateWords.ts';

/** What is wrong, in a few words: "Two leaders in term 4". */
export const violationHeadline = (violation: Violation): Parts => englishState.violation(violation);

/** A broken property, to interrupt with. */
export function alertOf(violation: Violation): string {
  const { label } = checkOf(violation.check);
  return `${plain(violationHeadline(violation))}. ${violationSentence(violation)} ${englishState.isBroken(label)}`;
}
