/** Ranks violations. Separate from `index.ts`, so that the simulation worker starts without the text of the checks. */
import type { CheckId, Violation } from '../state/types.ts';

/** These two checks are early warnings: they can fail while all five properties of Figure 3 still hold. */
export const isEarlyCheck = (id: CheckId): boolean => id === 'commitRule' || id === 'applyOrder';

/** Violations of Figure 3's properties first, then those of the early checks; each group keeps its order. */
export const bySeverity = (violations: readonly Violation[]): readonly Violation[] =>
  violations.toSorted((a, b) => Number(isEarlyCheck(a.check)) - Number(isEarlyCheck(b.check)));

/** The violation that the page reports when it has room for only one. */
export const mostSevereViolation = (violations: readonly Violation[]): Violation | undefined =>
  violations.find(({ check }) => !isEarlyCheck(check)) ?? violations[0];
