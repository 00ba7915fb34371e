/** What a rule that can be switched off declares. */
import type { RuleId } from '../catalog/index.ts';
import type { Rules } from '../core/rules.ts';

export interface Mutant {
  readonly rule: RuleId;
  /** Its number in the list of mutants. */
  readonly number: string;
  /** What is not asked any more, after the rule's id: "CM-1, own term only". */
  readonly short: string;
  /** What is off, as a sentence without a full stop. */
  readonly label: string;
  /** What the published rule asks, and what it is there for. */
  readonly help: string;
  /** What servers do instead: exactly one function of the table. */
  readonly change: Partial<Rules>;
}
