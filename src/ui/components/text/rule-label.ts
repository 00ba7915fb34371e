/** Labels for rules: the name comes first, and the id second. */
import { ruleText } from '../../../narration/rules/catalog.ts';
import type { RuleId } from '../../../raft/index.ts';

/** Returns a label such as "Election restriction (RV-3)". */
export const ruleLabel = (id: RuleId): string => `${ruleText(id)!.name} (${id})`;

/** The tooltip or accessible name of a button that opens a rule in Settings > Rules. */
export const openRuleLabel = (id: RuleId): string => `Open rule: ${ruleLabel(id)}`;
