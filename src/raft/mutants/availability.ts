/** The rules for PreVote, CheckQuorum and leader stickiness that can be disabled. */
import type { Mutant } from './define.ts';

export const AVAILABILITY_MUTANTS = {
  preVoteNamesOwnTerm: {
    rule: 'PV-3',
    referenceNumber: 'M36',
    requirementName: 'requirement that pre-votes carry the proposed term',
    ruleOverride: { termOfPreVote: (_proposedTerm, currentTerm) => currentTerm },
  },
  timerHearsPreVotes: {
    rule: 'PV-4',
    referenceNumber: 'M37',
    requirementName: 'ban on resetting the timer for a pre-vote',
    ruleOverride: { restartsTimerOnPreVote: () => true },
  },
  leadsUnheard: {
    rule: 'CQ-1',
    referenceNumber: 'M32',
    requirementName: 'leader’s quorum check',
    ruleOverride: { mayLeadOn: () => true },
  },
  ignoresSuccessor: {
    rule: 'CQ-3',
    referenceNumber: 'M38',
    requirementName: 'exemption of leadership transfers from stickiness',
    ruleOverride: { staysLoyal: () => true },
  },
} as const satisfies Record<string, Mutant>;
