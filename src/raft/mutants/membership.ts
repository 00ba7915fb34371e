/**
 * The rules for membership changes that can be disabled. Each mutant is named after its bug, and `ruleOverride`
 * replaces one decision in the rule table. `referenceNumber` is only a stable label.
 */
import { union } from '../core/configuration.ts';
import type { Mutant } from './define.ts';

export const MEMBERSHIP_MUTANTS = {
  switchesDirectly: {
    rule: 'MC-1',
    referenceNumber: 'M19',
    requirementName: 'requirement for overlapping majorities',
    // Never uses joint consensus.
    ruleOverride: { needsBoth: () => false },
  },
  countsUnion: {
    rule: 'JC-1',
    referenceNumber: 'M20',
    requirementName: 'requirement for two separate majorities',
    // `groups` lists the sets that each need a majority. `voters` is C_new, and `outgoing` is C_old.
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
    // Starts a change before the previous one is committed.
    ruleOverride: { mayChangeAfter: () => true },
  },
  changesBeforeCommit: {
    rule: 'MC-5',
    referenceNumber: 'M23',
    requirementName: 'restriction on membership changes by new leaders',
    // Starts a change before the leader has committed an entry in its term.
    ruleOverride: { mayChangeIn: () => true },
  },
  countsRemovedLeader: {
    rule: 'MC-9',
    referenceNumber: 'M24',
    requirementName: 'rule against counting a removed leader toward a majority',
    // Counts the leader even in a configuration that excludes it.
    ruleOverride: { counted: (group, self) => (group.includes(self) ? group : [...group, self]) },
  },
  resignsEarly: {
    rule: 'MC-8',
    referenceNumber: 'M39',
    requirementName: 'delay before a removed leader steps down',
    // Steps down before its own removal is committed.
    ruleOverride: { leadsOnRemoved: () => false },
  },
  addsBehind: {
    rule: 'MC-7',
    referenceNumber: 'M40',
    requirementName: 'catch-up phase for new servers',
    // Adds a new server while its log is still behind.
    ruleOverride: { mustCatchUp: () => false },
  },
} as const satisfies Record<string, Mutant>;
