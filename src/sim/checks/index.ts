/** Everything that is checked after each event. */
import type { Violation } from '../state/types.ts';
import { applyOrder } from './apply-order.ts';
import { commitRule } from './commit-rule.ts';
import type { CheckDefinition } from './define.ts';
import { electionSafety } from './election-safety.ts';
import { leaderAppendOnly } from './leader-append-only.ts';
import { leaderCompleteness } from './leader-completeness.ts';
import { logMatching } from './log-matching.ts';
import { stateMachineSafety } from './state-machine-safety.ts';

/** The five safety properties of Figure 3, in its order, which is also the order of the safety strip. */
const PROPERTIES = [electionSafety, leaderAppendOnly, logMatching, leaderCompleteness, stateMachineSafety] as const;

/** Stricter checks that are not in Figure 3. They can fail while all five properties still hold. */
const EARLY_CHECKS = [commitRule, applyOrder] as const;

export const CHECKS = [...PROPERTIES, ...EARLY_CHECKS] as const;

export type CheckId = (typeof CHECKS)[number]['id'];

export function checkOf(id: CheckId): CheckDefinition {
  return CHECKS.find((check) => check.id === id)!;
}

export const isEarlyCheck = (id: CheckId): boolean => EARLY_CHECKS.some((check) => check.id === id);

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
