/** Every rule of the protocol by its id. Events, the list of rules, scenario files, lessons and tests use the same ids. */
import { AVAILABILITY_RULES } from './availability.ts';
import { CLIENT_RULES } from './clients.ts';
import { FIGURE_2_RULES } from './figure-2.ts';
import { MEMBERSHIP_RULES } from './membership.ts';
import { SNAPSHOT_RULES } from './snapshots.ts';

export type { RuleBox, RuleEntry } from './define.ts';

export const RULES = {
  ...FIGURE_2_RULES,
  ...SNAPSHOT_RULES,
  ...AVAILABILITY_RULES,
  ...MEMBERSHIP_RULES,
  ...CLIENT_RULES,
};

export type RuleId = keyof typeof RULES;
