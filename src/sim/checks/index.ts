/** The registry of checks, and the text of their violations. */
import type { CheckId, Violation } from '../state/types.ts';
import { type CheckDefinition, CHECKS } from './definitions.ts';

export { CHECKS };

export function checkOf(id: CheckId): CheckDefinition {
  return CHECKS.find((check) => check.id === id)!;
}

/** Early checks are stricter than Figure 3. They can fail while all five properties still hold. */
export const isEarlyCheck = (id: CheckId): boolean => id === 'commitRule' || id === 'applyOrder';

/** The name of a check in the middle of a sentence: "Log matching", "the commit rule". */
export function checkName(id: CheckId): string {
  const { label } = checkOf(id);
  return isEarlyCheck(id) ? `the ${label.toLowerCase()}` : label;
}

/** Violations of Figure 3's properties first, then those of the early checks; each group keeps its order. */
export const bySeverity = (violations: readonly Violation[]): readonly Violation[] =>
  violations.toSorted((a, b) => Number(isEarlyCheck(a.check)) - Number(isEarlyCheck(b.check)));

/** The violation that the page reports when it has room for only one. */
export const mainViolation = (violations: readonly Violation[]): Violation | undefined =>
  violations.find(({ check }) => !isEarlyCheck(check)) ?? violations[0];

/** What was broken, in one sentence. */
export function violationSentence(violation: Violation): string {
  return checkOf(violation.check).sentence(violation);
}

/** The same, preceded by the name of the check: "Commit rule is broken: S1 advances ...". */
export const namedViolationSentence = (violation: Violation): string =>
  `${checkOf(violation.check).label} is broken: ${violationSentence(violation)}`;
