/** The label that says which rules are turned off. */
import type { RuleId } from '../../raft/catalog/index.ts';
import { MUTANTS, type MutantId } from '../../raft/mutants/index.ts';

export const catalogRuleOf = (id: MutantId): RuleId => MUTANTS[id].rule;

/**
 * Returns a summary such as "Rule off: election restriction". This code is part of the initial page load,
 * so it avoids importing the large rule catalog.
 */
export function disabledRulesSummary(ids: readonly MutantId[]): string {
  const [firstId] = ids;
  if (firstId === undefined) return '';
  if (ids.length === 1) return `Rule off: ${MUTANTS[firstId].requirementName}`;
  return `${ids.length} rules off: ${ids.map((id) => MUTANTS[id].requirementName).join(', ')}`;
}
