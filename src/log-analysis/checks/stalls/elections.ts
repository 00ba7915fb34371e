/** Explains why a connected majority has no leader, or keeps replacing it. */
import { formatList, pluralize } from '../../../sim/util/english.ts';
import type { LogEnd } from '../../observation.ts';
import { endOf } from '../../observed-log.ts';
import { type ObservedRpc, requestNameOf } from '../../observed-rpc.ts';
import type { ServerState } from '../../server-states.ts';
import { isMoreUpToDate } from '../log-comparison.ts';
import { type Ending, type Explanation, MIN_STALL_MS, secondsText, type Stall } from './ending.ts';

/** A correct cluster can lose a leader or two to dropped heartbeats. */
const MIN_LOST_LEADERS = 3;
const TIME_TO_COUNT_A_VOTE_MS = 50;
/** Outdated logs explain the failed elections if they caused more than this share of the rejections. */
const MIN_SHARE_OF_OUTDATED_LOGS = 1 / 3;
/** The example is among the shortest waits for a heartbeat, but is not the extreme. */
const EXAMPLE_QUANTILE = 0.25;

export function findMissingLeader(ending: Ending): Stall | undefined {
  const { run, rpcs, connected, lastFault, states, timeSince, nameOf } = ending;
  const lastStepDown = run.observations.findLastIndex(
    ({ server, role }, position) =>
      role !== undefined && connected.includes(server) && states.before(server, position)?.role === 'leader',
  );
  const start = Math.max(lastFault, lastStepDown);
  if (connected.length === 0 || timeSince(start) < MIN_STALL_MS) return undefined;
  const requests = rpcs.filter(
    ({ kind, from, sentAt }) => kind === 'RequestVote' && sentAt > start && connected.includes(from),
  );
  return {
    id: 'noLeader',
    headline: `No leader for the last ${secondsText(timeSince(start))}, although ${formatList(connected.map(nameOf), 'and')} can reach each other`,
    servers: connected,
    ...(requests.length === 0
      ? (explainOtherRequests(ending, start) ?? explainNoElection(ending))
      : (explainUncountedVotes(ending, requests) ??
        explainSkippedVoter(ending, requests) ??
        explainRejections(ending, requests))),
  };
}

function explainOtherRequests({ rpcs, connected, nameOf, cite }: Ending, start: number): Explanation | undefined {
  const requests = rpcs.filter(
    ({ kind, from, sentAt }) => kind === 'other' && sentAt > start && connected.includes(from),
  );
  const last = requests.at(-1);
  return (
    last && {
      reason: `No election started, although the servers sent ${pluralize(requests.length, 'request', 'requests')} outside Figure 2, such as pre-votes.`,
      evidence: [cite(last.sentAt, `sends such a request to ${nameOf(last.to)}`, [])],
      advice:
        'If you use PreVote, check when a server grants a pre-vote, and that a majority of them starts an election.',
    }
  );
}

function explainNoElection({ connected, finalState, cite }: Ending): Explanation {
  return {
    reason: 'None of these servers sent RequestVote in that time.',
    evidence: connected
      .flatMap((server) => finalState(server) ?? [])
      .map(({ position, role, term }) =>
        cite(position, `stays a ${role}${term === undefined ? '' : ` in term ${term}`}`, ['term', 'role']),
      ),
    advice:
      'Check that the election timer runs for followers and candidates, including after a restart and after a leader steps down.',
  };
}

/** Groups the requests by candidate and term. */
const electionsOf = ({ sentIn }: Ending, requests: readonly ObservedRpc[]): (readonly ObservedRpc[])[] =>
  [...new Set(requests.map(({ from, term = 0 }) => sentIn(from, term)))].filter((election) => election.length > 0);

function explainUncountedVotes(ending: Ending, requests: readonly ObservedRpc[]): Explanation | undefined {
  const { majority, states, endTime, timeAt, nameOf, cite } = ending;
  for (const election of electionsOf(ending, requests)) {
    const { from, term } = election[0]!;
    const votes = election.filter(({ isAccepted, returnedAt }) => {
      if (isAccepted !== true || returnedAt === null) return false;
      const next = states.after(from, returnedAt);
      const remainingTime = (next === undefined ? endTime : timeAt(next.position)) - timeAt(returnedAt);
      return states.before(from, returnedAt + 1)?.term === term && remainingTime > TIME_TO_COUNT_A_VOTE_MS;
    });
    const voteCount = new Set(votes.map(({ to }) => to)).size + 1;
    if (voteCount < majority) continue;
    return {
      reason: `${nameOf(from)} had ${voteCount} votes in term ${term}, counting its own, but did not become leader.`,
      evidence: votes.map(({ to, returnedAt }) =>
        cite(returnedAt!, `receives the vote of ${nameOf(to)} in term ${term}`, []),
      ),
      advice:
        'Count the candidate’s own vote, and become leader as soon as a majority has voted, without waiting for the other replies.',
    };
  }
  return undefined;
}

function explainSkippedVoter(ending: Ending, requests: readonly ObservedRpc[]): Explanation | undefined {
  const { connected, majority, nameOf, citeRequest } = ending;
  const elections = electionsOf(ending, requests);
  const incomplete = elections.filter(
    (election) => connected.filter((server) => election.some(({ to }) => to === server)).length + 1 < majority,
  );
  if (incomplete.length * 2 <= elections.length) return undefined;
  const last = incomplete.at(-1)!.at(-1)!;
  return {
    reason: `In ${incomplete.length} of ${pluralize(elections.length, 'election', 'elections')}, the candidate asked too few of the servers that it could reach. ${nameOf(last.from)} possibly waits for each reply before it sends the next request.`,
    evidence: [citeRequest(last)],
    advice: 'Send each RequestVote from its own goroutine. A call to a disconnected server can take seconds to fail.',
  };
}

type RejectionReason = 'hasVoted' | 'hasNewerLog' | 'hasHigherTerm' | 'unknown' | 'none';

function findRejectionReason({ from, term = 0, logIndex, logTerm }: ObservedRpc, voter: ServerState): RejectionReason {
  const ownEnd = voter.log && endOf(voter.log);
  const candidateEnd: LogEnd | undefined =
    logIndex === undefined || logTerm === undefined ? undefined : { index: logIndex, term: logTerm };
  if (voter.term! > term) return 'hasHigherTerm';
  if (voter.term === term && voter.votedFor !== null && voter.votedFor !== from)
    return voter.votedFor === undefined ? 'unknown' : 'hasVoted';
  if (!ownEnd || !candidateEnd) return 'unknown';
  return ownEnd.index > 0 && isMoreUpToDate(ownEnd, candidateEnd) ? 'hasNewerLog' : 'none';
}

function explainRejections(ending: Ending, requests: readonly ObservedRpc[]): Explanation {
  const { connected, states, nameOf, cite, citeRequest } = ending;
  const electionCount = pluralize(electionsOf(ending, requests).length, 'election', 'elections');
  const reachable = requests.filter(({ to }) => connected.includes(to));
  const rejections = reachable.flatMap((rpc) => {
    // Another request can be handled first, so a reason in any of the states counts.
    const reasons =
      rpc.isAccepted === false
        ? states
            .during(rpc.to, rpc.receivedAt!, rpc.repliedAt!)
            .filter((state) => state.rpc !== rpc && state.position !== rpc.repliedAt)
            .map((state) => findRejectionReason(rpc, state))
        : [];
    return reasons.length === 0 ? [] : [{ rpc, reason: reasons.find((reason) => reason !== 'none') ?? 'none' }];
  });
  const rejectedBecause = (wanted: RejectionReason): ObservedRpc[] =>
    rejections.filter(({ reason }) => reason === wanted).map(({ rpc }) => rpc);
  const citeRejection = (rpc: ObservedRpc, why: string): Explanation['evidence'] => [
    citeRequest(rpc),
    cite(rpc.repliedAt!, `rejects it${why}`, []),
  ];

  const [groundless, outdated, split] = [
    rejectedBecause('none'),
    rejectedBecause('hasNewerLog'),
    rejectedBecause('hasVoted'),
  ];
  if (groundless.length > 0) {
    const rpc = groundless.at(-1)!;
    return {
      reason: `${nameOf(rpc.to)} rejected ${nameOf(rpc.from)} in term ${rpc.term} without a reason from Figure 2. That happened to ${groundless.length} of ${pluralize(reachable.length, 'request', 'requests')}.`,
      evidence: citeRejection(rpc, ', although it has not voted in that term and its log is not more up to date'),
      advice:
        'Reset votedFor whenever the term increases, and grant the vote if the candidate’s log is at least as up to date, which includes an equal log.',
    };
  }
  if (outdated.length > split.length && outdated.length > reachable.length * MIN_SHARE_OF_OUTDATED_LOGS) {
    const rpc = outdated.at(-1)!;
    return {
      reason: `In ${electionCount}, ${outdated.length} of ${pluralize(reachable.length, 'request', 'requests')} came from a candidate with a less up-to-date log than the voter’s. The servers with newer logs, such as ${nameOf(rpc.to)}, possibly time out too rarely.`,
      evidence: citeRejection(rpc, ', because its own log is more up to date'),
      advice:
        'Reset the election timer only when you grant a vote, not when you reject a request or adopt a higher term.',
    };
  }
  if (split.length * 2 > reachable.length) {
    return {
      reason: `The votes were split in ${electionCount}, because the servers became candidates at almost the same time.`,
      evidence: citeRejection(split.at(-1)!, ', because it has already voted in that term'),
      advice:
        'Choose a new random timeout for every election, from a range that is much longer than an RPC takes. Give each server a different seed.',
    };
  }
  const lostCount = reachable.filter(
    ({ from, term, returnedAt }) => returnedAt === null || states.before(from, returnedAt)?.term !== term,
  ).length;
  return {
    reason: `None of ${electionCount} was won. Of ${pluralize(reachable.length, 'request', 'requests')}, ${rejections.length} were rejected, and ${lostCount} got no reply before the candidate had left the term.`,
    evidence: [citeRequest(requests.at(-1)!)],
    advice:
      'If most were rejected, check when the handler grants a vote. If replies come too late, lengthen the election timeout. On an unreliable network, this can also be bad luck.',
  };
}

export function findUnstableLeader(ending: Ending): Stall | undefined {
  const { run, rpcs, leaders, candidates, connected, lastFault, timeAt, timeSince, nameOf, cite } = ending;
  const isConnected = (position: number): boolean =>
    position > lastFault && connected.includes(run.observations[position]!.server);
  const timeouts = [...leaders.positionsByTerm].flatMap(([term, [win]]) => {
    const timeout = candidates.positionsByTerm
      .get(term + 1)
      ?.find((position) => position > win! && isConnected(position));
    return timeout === undefined || !isConnected(win!) ? [] : [{ term, win: win!, timeout }];
  });
  if (timeouts.length < MIN_LOST_LEADERS) return undefined;

  const cases = timeouts.map(({ term, win, timeout }) => {
    const [leader, follower] = [win, timeout].map((position) => run.observations[position]!.server);
    const lastRequest = rpcs.findLast(
      (rpc) =>
        rpc.kind !== 'RequestVote' &&
        rpc.term === term &&
        rpc.to === follower &&
        (rpc.receivedAt ?? Infinity) < timeout,
    );
    const lastContact = lastRequest?.receivedAt ?? win;
    return {
      leader: leader!,
      follower: follower!,
      lastRequest,
      lastContact,
      timeout,
      timeSinceContact: timeAt(timeout) - timeAt(lastContact),
    };
  });
  const { leader, follower, lastRequest, lastContact, timeout, timeSinceContact } = cases.toSorted(
    (a, b) => a.timeSinceContact - b.timeSinceContact,
  )[Math.floor(cases.length * EXAMPLE_QUANTILE)]!;
  return {
    id: 'unstableLeader',
    headline: `${timeouts.length} leaders were deposed in the last ${secondsText(timeSince(0))}, although no server crashed and the network did not change`,
    servers: connected,
    evidence: [
      cite(
        lastContact,
        lastRequest ? `receives ${requestNameOf(lastRequest)} from ${nameOf(leader)}` : 'becomes leader',
        [],
      ),
      cite(timeout, `becomes a candidate ${Math.round(timeSinceContact)} ms later`, ['term', 'role']),
    ],
    reason: `For example, ${nameOf(follower)} timed out ${Math.round(timeSinceContact)} ms after ${lastRequest ? 'it had last heard from the leader' : 'the election, without having heard from the leader'}.`,
    advice:
      'If that is less than your election timeout, reset the timer on every AppendEntries from the current leader, even a rejected one. Otherwise, send heartbeats immediately after the election and then regularly, without waiting for replies.',
  };
}
