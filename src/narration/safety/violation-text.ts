/**
 * The short text for a safety violation. It is a separate module so that the headline doesn't import the event
 * sentences.
 */
import { checkOf } from '../../sim/checks/index.ts';
import type { Violation } from '../../sim/state/types.ts';
import { type RichText, T } from '../core/parts.ts';

/** Describes the violation in a few words. The full sentence is defined with the check that found it. */
export function violationText(violation: Violation): RichText {
  // `T` marks the term number, so that views draw it like any other term.
  const [textBeforeTerm, term] = checkOf(violation.check)
    .headline(violation)
    .split(/(?<=\bterm )(?=\d)/);
  return term === undefined ? [textBeforeTerm!] : [textBeforeTerm!, T(Number(term))];
}
