/** Builds the text of a rule, with the values that the rule looked at filled in. */
import type { EventRow, DescribedReport } from '#history/describe/types.ts';
import { RULES } from '#raft/catalog/index.ts';
import { type RichText, richText } from '../core/parts.ts';
import { partsWithQuorumTerm } from '../core/quorum-term.ts';
import { fillTemplate } from '../core/rule-templates.ts';
import { RULE_TEXT } from './features.ts';

/**
 * Describes what the rule found and decided in this event: "S3 has 2 of 5 votes and needs 3, so it has not won yet."
 * For a disabled rule, it describes the violation. Falls back to the rule's general statement (its `line`)
 * if no values were reported.
 */
export function ruleSentence({ rule, verdict, facts, isViolated }: DescribedReport, row: EventRow): RichText {
  const situation = isViolated ? 'whenDisabled' : verdict === 'tookEffect' ? 'whenApplied' : 'whenRejected';
  const text = fillTemplate(RULE_TEXT[rule]?.[situation], row.server, facts);
  // A violation and a rule's statement are about a true majority.
  return text ? partsWithQuorumTerm(text, !isViolated && row.hasResizedQuorum) : richText`${RULES[rule].line}`;
}
