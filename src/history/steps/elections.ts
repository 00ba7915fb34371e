/** Sums up the elections in a step's events. */
import { lastIndex } from '../../raft/core/log.ts';
import { grantingVotersIn } from '../../raft/core/votes.ts';
import type { VoteDenialReason } from '../../raft/elections/reports.ts';
import type { SimEvent } from '../../sim/state/types.ts';
import type { EventOutcome } from '../describe/outcome.ts';
import { becameLeader, isCampaigning } from '../explain/lookup/events.ts';
import type { ElectionSummary } from './news.ts';

/** The event in which an election was won last, or else the last one at a server that was asking for votes. */
export const decisiveEventIn = (events: readonly SimEvent[]): SimEvent | undefined =>
  events.findLast(becameLeader) ??
  events.findLast(
    ({ before, after, command }) =>
      command?.name !== 'crash' &&
      command?.name !== 'restart' &&
      [before, after].some((state) => state && isCampaigning(state)),
  );

/** Describes the election of the server at which `decisive`, one of `events`, happened. */
export function summarizeElection(events: readonly SimEvent[], decisive: SimEvent): ElectionSummary {
  const { server: candidate } = decisive;
  const before = decisive.before!;
  const after = decisive.after!;
  const term = after.persistent.currentTerm;
  const hasWon = after.volatile.role.name === 'leader';
  const own = events.filter(({ server }) => server === candidate);
  const { role } = (hasWon ? before : after).volatile;
  const tally =
    role.name === 'candidate' || (role.name === 'preCandidate' && !hasWon) ? grantingVotersIn(role.votes) : [];
  // A leader no longer counts votes, so these are the deciding vote and those after it.
  const lateVoters = own.flatMap(({ id, envelope }) => {
    const body = hasWon && id >= decisive.id ? envelope?.body : undefined;
    // With a rule off, the deciding vote can be from an earlier term.
    const isVote =
      body?.type === 'RequestVoteResponse' && body.voteGranted && (body.term === term || id === decisive.id);
    return isVote ? envelope!.from : [];
  });
  const voters = new Set([...tally, ...lateVoters]);
  voters.delete(candidate);
  return {
    candidate,
    term,
    role: after.volatile.role.name,
    voters: [...voters].sort((a, b) => a - b),
    followsSilence: events.some(({ command, server }) => command?.name === 'expireMinTimeout' && voters.has(server)),
    attempts: own.filter(({ command }) => command?.name === 'timeout').length,
    appendsNoop: hasWon && lastIndex(after.persistent.log) > lastIndex(before.persistent.log),
  };
}

/** Null unless the outcome is a voter's refusal. */
export function denialReasonOf(outcome: EventOutcome): VoteDenialReason | null {
  if (outcome.what === 'ignoresCandidate') return 'hearsLeader';
  return outcome.what === 'deniesVote' || outcome.what === 'deniesPreVote' ? outcome.reason : null;
}
