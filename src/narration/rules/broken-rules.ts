/** What there is to say about rules that are off, or could be, for whoever may not look into `raft` itself. */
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

/** The ways in which a rule can be switched off; none for most. */
export const mutantsOfRule = (rule: RuleId): readonly BrokenRuleText[] =>
  MUTANT_IDS.filter((id) => MUTANTS[id].rule === rule).map(brokenRuleText);

/** "Rule off: CM-1, own term only"; of several, which they are. */
export function brokenRulesSummary(ids: readonly MutantId[]): string {
  const [first] = ids;
  if (first === undefined) return '';
  if (ids.length === 1) return `Rule off: ${MUTANTS[first].rule}, ${MUTANTS[first].short}`;
  return `${ids.length} rules off: ${ids.map((id) => MUTANTS[id].rule).join(', ')}`;
}
