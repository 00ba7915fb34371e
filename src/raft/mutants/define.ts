/** The definition of a deliberately broken rule. */
import type { RuleId } from '../catalog/index.ts';
import type { Rules } from '../core/rules.ts';

export interface Mutant {
  readonly rule: RuleId;
  /** A unique, stable reference number, such as "M04". */
  readonly number: string;
  /** The requirement that is turned off, as a singular noun phrase that can follow "the": "election restriction". */
  readonly short: string;
  /** The replacement for exactly one function of the rule table. */
  readonly change: Partial<Rules>;
}
