/**
 * The markup in the text of lessons, the quiz and scenarios: backticks around code, and rule ids as citations. An id
 * only says which rule to link to. Readers never see it.
 */

/**
 * Matches an id such as RV-3, whose letters name a group of rules, here RequestVote.
 * The prefixes are repeated here, because importing the rule catalog would make every scenario download it.
 */
export const RULE_ID = String.raw`\b(?:AE|AP|CL|CM|CQ|EL|JC|LL|LN|LR|LT|MC|PS|PV|RI|RO|RV|SN|TM)-\d{1,2}\b`;
const RULE_LIST = `(?:rules? )?${RULE_ID}(?:(?:,| and) ${RULE_ID})*`;
/** Matches the rule in "(§5.2, rule EL-3)", and all of " (LL-2)". */
export const RULE_CITATION = new RegExp(String.raw`, ${RULE_LIST}(?=\))| \(${RULE_LIST}\)`, 'g');

/** For text that can't link to a rule. For example, "(§5.2, rule EL-3)" becomes "(§5.2)". */
export const withoutRuleIds = (text: string): string => text.replaceAll(RULE_CITATION, '');

/** Removes all markup, for slides, paper and screen readers. */
export const proseToPlainText = (text: string): string => withoutRuleIds(text).replaceAll('`', '');
