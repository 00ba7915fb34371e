/**
 * Deliberately broken rules for PreVote, CheckQuorum and leader stickiness.
 *
 * `number` is a stable reference number, `short` names the broken rule, and `change` replaces one function of `Rules`.
 */
import type { Mutant } from './define.ts';

export const AVAILABILITY_MUTANTS = {
  preVoteNamesOwnTerm: {
    rule: 'PV-3',
    number: 'M36',
    short: 'requirement that pre-votes carry the proposed term',
    change: { termOfPreVote: (_proposedTerm, currentTerm) => currentTerm },
  },
  timerHearsPreVotes: {
    rule: 'PV-4',
    number: 'M37',
    short: 'ban on resetting the timer for a pre-vote',
    change: { restartsTimerOnPreVote: () => true },
  },
  leadsUnheard: {
    rule: 'CQ-1',
    number: 'M32',
    short: 'leader’s quorum check',
    change: { mayLeadOn: () => true },
  },
  ignoresSuccessor: {
    rule: 'CQ-3',
    number: 'M38',
    short: 'exemption of leadership transfers from stickiness',
    change: { staysLoyal: () => true },
  },
} as const satisfies Record<string, Mutant>;
