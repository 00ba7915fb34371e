/** A mutant is one way to disable a rule: it replaces one function of the rule table with a faulty one. */
import type { RuleId } from '../catalog/index.ts';
import type { Rules } from '../core/rules.ts';

export interface Mutant {
  readonly rule: RuleId;
  /** A unique, stable reference number, such as "M04". */
  readonly referenceNumber: string;
  /** The requirement that is turned off, as a singular noun phrase that can follow "the": "election restriction". */
  readonly requirementName: string;
  /** The replacement for exactly one function of the rule table. */
  readonly ruleOverride: Partial<Rules>;
}
