/** The registry of checks, and the text of their violations. */
import type { CheckId, Violation } from '../state/types.ts';
import { type CheckDefinition, CHECKS } from './definitions.ts';
import { isEarlyCheck } from './severity.ts';

export { CHECKS };

export function checkOf(id: CheckId): CheckDefinition {
  return CHECKS.find((check) => check.id === id)!;
}

/** The name of a check in the middle of a sentence: "Log Matching", "the commit rule". */
export function nameOfCheck(id: CheckId): string {
  const { label } = checkOf(id);
  // An early check is one of the stricter checks beyond Figure 3. Its label is not a proper name.
  return isEarlyCheck(id) ? `the ${label.toLowerCase()}` : label;
}

/** The violation in one sentence. */
export function violationSentence(violation: Violation): string {
  return checkOf(violation.check).sentence(violation);
}

/** The violation's sentence, preceded by the name of the check: "Commit rule violation: S1 advances ...". */
export const namedViolationSentence = (violation: Violation): string =>
  `${checkOf(violation.check).label} violation: ${violationSentence(violation)}`;
