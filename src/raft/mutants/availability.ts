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
    short: 'use of the proposed term in pre-votes',
    label: 'A granted pre-vote carries the voter’s own term',
    help: 'A granted pre-vote carries the proposed term. If the reply carried the voter’s own term instead, the pre-candidate could discard the reply as stale.',
    change: { termOfPreVote: (_proposedTerm, currentTerm) => currentTerm },
  },
  timerHearsPreVotes: {
    rule: 'PV-4',
    number: 'M37',
    short: 'restriction on timer resets during PreVote',
    label: 'Replying to PreVote resets the election timer',
    help: 'A PreVote request does not reset the receiver’s election timer. Otherwise, a server that cannot win can keep the other servers from timing out.',
    change: { restartsTimerOnPreVote: () => true },
  },
  leadsUnheard: {
    rule: 'CQ-1',
    number: 'M32',
    short: 'leader’s quorum check',
    label: 'A leader does not step down when it loses contact with a majority',
    help: 'A leader steps down if it stops hearing from a majority. Otherwise, its remaining followers can block the election of a new leader.',
    change: { mayLeadOn: () => true },
  },
  ignoresSuccessor: {
    rule: 'CQ-3',
    number: 'M38',
    short: 'stickiness exception for leadership transfers',
    label: 'Leader stickiness blocks even the target of a leadership transfer',
    help: 'Leader stickiness does not apply to an election started by TimeoutNow. Otherwise, a leadership transfer is as disruptive as a leader crash.',
    change: { staysLoyal: () => true },
  },
} as const satisfies Record<string, Mutant>;
