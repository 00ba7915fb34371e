/** The rules for membership changes that can be disabled. */
import { union } from '../core/configuration.ts';
import type { Mutant } from './define.ts';

export const MEMBERSHIP_MUTANTS = {
  switchesDirectly: {
    rule: 'MC-1',
    referenceNumber: 'M19',
    requirementName: 'requirement for overlapping majorities',
    ruleOverride: { needsBoth: () => false },
  },
  countsUnion: {
    rule: 'JC-1',
    referenceNumber: 'M20',
    requirementName: 'requirement for two separate majorities',
    ruleOverride: { groups: ({ voters, outgoing }) => [union(voters, outgoing)] },
  },
  newMembersDecide: {
    rule: 'JC-3',
    referenceNumber: 'M21',
    requirementName: 'requirement for a majority of C_old',
    ruleOverride: { groups: ({ voters }) => [voters] },
  },
  changesAgainAtOnce: {
    rule: 'MC-4',
    referenceNumber: 'M22',
    requirementName: 'one-change-at-a-time rule',
    ruleOverride: { mayChangeAfter: () => true },
  },
  changesBeforeCommit: {
    rule: 'MC-5',
    referenceNumber: 'M23',
    requirementName: 'restriction on membership changes by new leaders',
    ruleOverride: { mayChangeIn: () => true },
  },
  countsRemovedLeader: {
    rule: 'MC-9',
    referenceNumber: 'M24',
    requirementName: 'rule against counting a removed leader toward a majority',
    ruleOverride: { counted: (group, self) => (group.includes(self) ? group : [...group, self]) },
  },
  resignsEarly: {
    rule: 'MC-8',
    referenceNumber: 'M39',
    requirementName: 'delay before a removed leader steps down',
    ruleOverride: { leadsOnRemoved: () => false },
  },
  addsBehind: {
    rule: 'MC-7',
    referenceNumber: 'M40',
    requirementName: 'catch-up phase for new servers',
    ruleOverride: { mustCatchUp: () => false },
  },
} as const satisfies Record<string, Mutant>;
