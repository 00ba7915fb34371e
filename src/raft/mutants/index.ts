/**
 * The mutants: the ways to disable a rule, each named after what servers do instead. To add one, add it to its
 * feature's file in this folder, and describe it in `narration/rules/disabled-rule-text.ts`. Menus, commands, links,
 * scenario files and tests pick it up from here.
 */
import { AVAILABILITY_MUTANTS } from './availability.ts';
import { CLIENT_MUTANTS } from './clients.ts';
import type { Mutant } from './define.ts';
import { FIGURE_2_MUTANTS } from './figure-2.ts';
import { type Rules, rules } from '../core/rules.ts';
import { MEMBERSHIP_MUTANTS } from './membership.ts';
import { SNAPSHOT_MUTANTS } from './snapshots.ts';

/** The order of this table is the canonical order of mutants (see `sortDisabledRules`). */
export const MUTANTS = {
  ...FIGURE_2_MUTANTS,
  ...SNAPSHOT_MUTANTS,
  ...AVAILABILITY_MUTANTS,
  ...MEMBERSHIP_MUTANTS,
  ...CLIENT_MUTANTS,
} as const satisfies Record<string, Mutant>;

export type MutantId = keyof typeof MUTANTS;

export const MUTANT_IDS = Object.keys(MUTANTS) as readonly MutantId[];

export const MUTANT_RULES = Object.fromEntries(MUTANT_IDS.map((id) => [id, MUTANTS[id].rule])) as {
  readonly [Id in MutantId]: (typeof MUTANTS)[Id]['rule'];
};

export const isMutantId = (id: unknown): id is MutantId => typeof id === 'string' && Object.hasOwn(MUTANTS, id);

/** Sorts disabled rules in registry order, so that equal sets give equal lists. */
export const sortDisabledRules = (ids: readonly MutantId[]): readonly MutantId[] =>
  MUTANT_IDS.filter((id) => ids.includes(id));

/**
 * Returns the rule table with the given mutants applied, or `rules` itself if there are none. A disabled rule never
 * throws. It only leads to states that the safety checks detect.
 */
export function rulesWith(ids: readonly MutantId[]): Rules {
  return ids.reduce<Rules>((table, id) => ({ ...table, ...MUTANTS[id].ruleOverride }), rules);
}

const replacedFunctionOf = (id: MutantId): string => Object.keys(MUTANTS[id].ruleOverride)[0]!;

/**
 * Returns the mutant in `ids` that replaces the same function as `id`, if any. The two cannot be used together, because
 * one would override the other.
 */
export const conflictingDisabledRule = (id: MutantId, ids: readonly MutantId[]): MutantId | undefined =>
  ids.find((other) => other !== id && replacedFunctionOf(other) === replacedFunctionOf(id));
