/**
 * The rules for membership changes that can be disabled. Each key names the resulting bug.
 *
 * `rule` is an id from `../catalog`, and `replacement` is the faulty function.
 */
import { isVoterIn, membersIn, union } from '../core/configuration.ts';
import type { DisabledRule } from './define.ts';

export const DISABLED_MEMBERSHIP_RULES = {
  switchesDirectly: {
    rule: 'MC-1', // Single-server change
    requirementName: 'requirement for overlapping majorities',
    replacement: { group: 'membershipChange', functions: { needsJointConsensus: () => false } },
  },
  countsUnion: {
    rule: 'JC-1', // Joint consensus
    requirementName: 'requirement for two separate majorities',
    replacement: { group: 'quorum', functions: { quorumGroups: ({ voters, outgoing }) => [union(voters, outgoing)] } },
  },
  newMembersDecide: {
    rule: 'JC-3', // Roles in joint consensus
    requirementName: 'requirement for a majority of C_old',
    replacement: { group: 'quorum', functions: { quorumGroups: ({ voters }) => [voters] } },
  },
  overlapsChanges: {
    rule: 'MC-4', // One change at a time
    requirementName: 'one-change-at-a-time rule',
    replacement: { group: 'membershipChange', functions: { isPreviousChangeCommitted: () => true } },
  },
  changesBeforeCommit: {
    rule: 'MC-5', // Commit before reconfiguring
    requirementName: 'restriction on membership changes by new leaders',
    replacement: { group: 'membershipChange', functions: { hasCommittedInCurrentTerm: () => true } },
  },
  countsRemovedLeader: {
    rule: 'MC-9', // Removed leader
    requirementName: 'rule against counting a removed leader toward a majority',
    replacement: {
      group: 'quorum',
      functions: {
        countedServers: (group, self) => (group.includes(self) ? group : [...group, self]),
      },
    },
  },
  stepsDownEarly: {
    rule: 'MC-8', // Server removal
    requirementName: 'delay before a removed leader steps down',
    replacement: { group: 'membershipChange', functions: { remainsLeaderAfterRemoval: () => false } },
  },
  skipsCatchUp: {
    rule: 'MC-7', // New server catch-up
    requirementName: 'catch-up phase for new servers',
    replacement: { group: 'catchUp', functions: { mustCatchUp: () => false } },
  },
  learnerCampaigns: {
    rule: 'LN-1', // Learners
    requirementName: 'ban on learners starting elections',
    replacement: {
      group: 'electionTimer',
      functions: {
        mayBecomeCandidate: (id, current, previous) => membersIn(current).includes(id) || isVoterIn(previous, id),
      },
    },
  },
} as const satisfies Record<string, DisabledRule>;
