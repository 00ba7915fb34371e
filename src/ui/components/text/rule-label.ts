/** Labels for rules. Only Search and the list of rules show a rule's id. */
import { ruleText } from '../../../narration/rules/catalog.ts';
import type { RuleId } from '../../../raft/index.ts';

export const ruleName = (id: RuleId): string => ruleText(id)!.name;

/** The tooltip or accessible name of a button that opens a rule in Settings > Rules. */
export const openRuleLabel = (id: RuleId): string => `Open rule: ${ruleName(id)}`;
