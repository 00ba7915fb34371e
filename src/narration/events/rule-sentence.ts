/** A rule of Figure 2 with the values that it looked at filled in. */
import { RULES } from '../../raft/catalog/index.ts';
import type { EventRow, RuleReport } from '../../history/describe/types.ts';
import { offWords } from './broken-rule-text.ts';
import { type RichText, say } from '../core/parts.ts';
import { englishRules, type RuleWords } from './rule-text.ts';
import { fillTemplate } from '../core/rule-templates.ts';

/**
 * What the rule found and decided in this event: "Entry 10 must be of term 6, but S7's is of term 3. So S7 refuses."
 * Where its values were not reported, what the rule says. Of a rule that is off it says what the server did against it.
 */
export function ruleSentence(
  { rule, verdict, facts, off }: RuleReport,
  row: EventRow,
  words: RuleWords = englishRules,
): RichText {
  return fillTemplate(off ? offWords[rule] : words[rule]?.[verdict], row.server, facts) ?? say`${RULES[rule].line}`;
}
