/**
 * The ways to disable a Raft rule, each named after what servers do instead. Each has a `replacement`: faulty versions
 * of functions from one `group` of the protocol's functions, such as those that count a quorum.
 *
 * To add one, add it to its feature's file in this folder, and describe it in `narration/rules/disabled-rule-text.ts`.
 * Menus, commands, links, scenario files and tests pick it up from here.
 */
import { DISABLED_AVAILABILITY_RULES } from './availability.ts';
import { DISABLED_CLIENT_RULES } from './clients.ts';
import type { DisabledRule } from './define.ts';
import { DISABLED_FIGURE_2_RULES } from './figure-2.ts';
import { DISABLED_MEMBERSHIP_RULES } from './membership.ts';
import { DISABLED_SNAPSHOT_RULES } from './snapshots.ts';
import { WRONG_FIXES } from './wrong-fixes.ts';
import { QUORUM_RULES, type QuorumRules } from '../core/quorum.ts';

/** The order of this table is the canonical one (see `sortDisabledRules`). */
export const DISABLED_RULES = {
  ...DISABLED_FIGURE_2_RULES,
  ...DISABLED_SNAPSHOT_RULES,
  ...DISABLED_AVAILABILITY_RULES,
  ...DISABLED_MEMBERSHIP_RULES,
  ...DISABLED_CLIENT_RULES,
  ...WRONG_FIXES,
} as const satisfies Record<string, DisabledRule>;

export type DisabledRuleId = keyof typeof DISABLED_RULES;

export const DISABLED_RULE_IDS = Object.keys(DISABLED_RULES) as readonly DisabledRuleId[];

export const isDisabledRuleId = (id: unknown): id is DisabledRuleId =>
  typeof id === 'string' && Object.hasOwn(DISABLED_RULES, id);

/** Sorts disabled rules in the order of `DISABLED_RULES`, so that equal sets give equal lists. */
export const sortDisabledRules = (ids: readonly DisabledRuleId[]): readonly DisabledRuleId[] =>
  DISABLED_RULE_IDS.filter((id) => ids.includes(id));

/** Returns how servers count a quorum while these rules are disabled. */
export function quorumRulesWithDisabledRules(ids: readonly DisabledRuleId[]): QuorumRules {
  return ids.reduce<QuorumRules>((rules, id) => {
    const { replacement } = DISABLED_RULES[id];
    return replacement.group === 'quorum' ? { ...rules, ...replacement.functions } : rules;
  }, QUORUM_RULES);
}
