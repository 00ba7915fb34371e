/**
 * Every rule of this room by its id. The same id stands in the code, the tests, the events, the rules panel and the lessons.
 */
import { CLIENT_RULES } from './clients.ts';
import { FIGURE_2_RULES } from './figure-2.ts';
import { MEMBERSHIP_RULES } from './membership.ts';
import { AVAILABILITY_RULES } from './availability.ts';

export type { RuleBox, RuleEntry } from './define.ts';

export const RULES = { ...FIGURE_2_RULES, ...AVAILABILITY_RULES, ...MEMBERSHIP_RULES, ...CLIENT_RULES };

export type RuleId = keyof typeof RULES;
