/** What the name of a check stands for in a scenario file. */
import { type CheckId, isEarlyCheck } from '../../sim/index.ts';

/**
 * Whether a violation of `check` counts for the name `named`. Released files write `stateMachineSafety` for the early checks
 * too, so that name covers them.
 */
export const isCoveredBy = (check: CheckId, named: unknown): boolean =>
  check === named || (named === 'stateMachineSafety' && isEarlyCheck(check));
