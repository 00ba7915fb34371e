/** The text of the broken rules, for views that may not import `raft`. */
import { MUTANT_IDS, MUTANTS, type MutantId } from '../../raft/mutants/index.ts';
import type { Mutant } from '../../raft/mutants/define.ts';
import type { RuleId } from '../../raft/catalog/index.ts';

export interface BrokenRuleText extends Omit<Mutant, 'change'> {
  readonly id: MutantId;
}

export function brokenRuleText(id: MutantId): BrokenRuleText {
  const { change: _, ...mutant } = MUTANTS[id];
  return { id, ...mutant };
}

/** Returns the ways in which a rule can be broken. Most rules have none. */
export const mutantsOfRule = (rule: RuleId): readonly BrokenRuleText[] =>
  MUTANT_IDS.filter((id) => MUTANTS[id].rule === rule).map(brokenRuleText);

/**
 * Returns a summary such as "Rule off: election restriction (RV-3)". This is in the first download, so it avoids the
 * rule catalog.
 */
export function brokenRulesSummary(ids: readonly MutantId[]): string {
  const [firstId] = ids;
  if (firstId === undefined) return '';
  if (ids.length === 1) return `Rule off: ${MUTANTS[firstId].short} (${MUTANTS[firstId].rule})`;
  return `${ids.length} rules off: ${ids.map((id) => MUTANTS[id].short).join(', ')}`;
}
