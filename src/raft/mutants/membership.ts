/**
 * Deliberately broken rules for membership changes.
 *
 * `number` is a stable reference number, `short` names the broken rule, and `change` replaces one function of `Rules`.
 */
import { union } from '../core/configuration.ts';
import type { Mutant } from './define.ts';

export const MEMBERSHIP_MUTANTS = {
  switchesDirectly: {
    rule: 'MC-1',
    number: 'M19',
    short: 'requirement for overlapping majorities',
    change: { needsBoth: () => false },
  },
  countsUnion: {
    rule: 'JC-1',
    number: 'M20',
    short: 'requirement for two separate majorities',
    change: { groups: ({ voters, outgoing }) => [union(voters, outgoing)] },
  },
  newMembersDecide: {
    rule: 'JC-3',
    number: 'M21',
    short: 'requirement for a majority of C_old',
    change: { groups: ({ voters }) => [voters] },
  },
  changesAgainAtOnce: {
    rule: 'MC-4',
    number: 'M22',
    short: 'one-change-at-a-time rule',
    change: { mayChangeAfter: () => true },
  },
  changesBeforeCommit: {
    rule: 'MC-5',
    number: 'M23',
    short: 'restriction on membership changes by new leaders',
    change: { mayChangeIn: () => true },
  },
  countsRemovedLeader: {
    rule: 'MC-9',
    number: 'M24',
    short: 'rule against counting a removed leader toward a majority',
    change: { counted: (group, self) => (group.includes(self) ? group : [...group, self]) },
  },
  resignsEarly: {
    rule: 'MC-8',
    number: 'M39',
    short: 'delay before a removed leader steps down',
    change: { leadsOnRemoved: () => false },
  },
  addsBehind: {
    rule: 'MC-7',
    number: 'M40',
    short: 'catch-up phase for new servers',
    change: { mustCatchUp: () => false },
  },
} as const satisfies Record<string, Mutant>;
