/** Broken properties in words, for the headline and for events: the headline needs no others. */
import { checkOf } from '../../sim/checks/index.ts';
import type { Violation } from '../../sim/state/types.ts';
import { type RichText, T } from '../core/parts.ts';

/** What is wrong, in a few words; the whole sentence stands beside the check that found it. */
export function violationText(violation: Violation): RichText {
  // A term is drawn as everywhere else.
  const [before, term] = checkOf(violation.check)
    .headline(violation)
    .split(/(?<=\bterm )(?=\d)/);
  return term === undefined ? [before!] : [before!, T(Number(term))];
}
