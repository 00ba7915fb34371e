/**
 * Every rule of this room by its id. The same id stands in the code, the tests, the events, the rules panel and the lessons.
 */
import { CLIENT_RULES } from './rule-ids/clients.ts';
import { FIGURE_2_RULES } from './rule-ids/figure-2.ts';
import { MEMBERSHIP_RULES } from './rule-ids/members.ts';
import { AVAILABILITY_RULES } from './rule-ids/staying-available.ts';

export type { RuleBox, RuleEntry } from './rule-ids/define.ts';

export const RULES = { ...FIGURE_2_RULES, ...AVAILABILITY_RULES, ...MEMBERSHIP_RULES, ...CLIENT_RULES };

export type RuleId = keyof typeof RULES;
