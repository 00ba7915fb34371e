/** Deliberately broken rules for PreVote, CheckQuorum and leader stickiness. */
import type { Mutant } from './define.ts';

export const AVAILABILITY_MUTANTS = {
  preVoteNamesOwnTerm: {
    rule: 'PV-3',
    number: 'M36',
    short: 'a yes names the term asked',
    label: 'A yes to a pre-vote names the voter’s own term',
    help: 'A yes names the term that was asked about. With the voter’s own it looks late, and is not counted.',
    change: { termOfPreVote: (_asked, currentTerm) => currentTerm },
  },
  timerHearsPreVotes: {
    rule: 'PV-4',
    number: 'M37',
    short: 'a pre-vote restarts no timer',
    label: 'Answering a pre-vote restarts the election timer',
    help: 'A pre-vote promises nothing and restarts no timer. Else one that cannot win keeps all others from trying.',
    change: { restartsTimerOnPreVote: () => true },
  },
  leadsUnheard: {
    rule: 'CQ-1',
    number: 'M32',
    short: 'a majority answers',
    label: 'A leader leads on though no majority answers it',
    help: 'A leader that no majority answers steps down. Else those who hear it may keep the others from electing one.',
    change: { mayLeadOn: () => true },
  },
  ignoresSuccessor: {
    rule: 'CQ-3',
    number: 'M38',
    short: 'except for a successor',
    label: 'Loyal voters ignore even the successor that their leader has chosen',
    help: 'An election that the leader itself asks for is let through. Else a transfer costs as much as a crash.',
    change: { staysLoyal: () => true },
  },
} as const satisfies Record<string, Mutant>;
