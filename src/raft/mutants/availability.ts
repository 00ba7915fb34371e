/** The rules for PreVote, CheckQuorum and leader stickiness that can be disabled. */
import type { Mutant } from './define.ts';

export const AVAILABILITY_MUTANTS = {
  preVoteNamesOwnTerm: {
    rule: 'PV-3',
    referenceNumber: 'M36',
    requirementName: 'requirement that pre-votes carry the proposed term',
    ruleOverride: { termOfPreVote: (_proposedTerm, currentTerm) => currentTerm },
  },
  // A pre-vote request resets the election timer.
  timerHearsPreVotes: {
    rule: 'PV-4',
    referenceNumber: 'M37',
    requirementName: 'ban on resetting the timer for a pre-vote',
    ruleOverride: { restartsTimerOnPreVote: () => true },
  },
  // A leader stays in office even if it has not heard from a majority.
  leadsUnheard: {
    rule: 'CQ-1',
    referenceNumber: 'M32',
    requirementName: 'leader’s quorum check',
    ruleOverride: { mayLeadOn: () => true },
  },
  // Leader stickiness also makes a server ignore the target of a leadership transfer.
  ignoresSuccessor: {
    rule: 'CQ-3',
    referenceNumber: 'M38',
    requirementName: 'exemption of leadership transfers from stickiness',
    ruleOverride: { staysLoyal: () => true },
  },
} as const satisfies Record<string, Mutant>;
