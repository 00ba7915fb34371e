/**
 * The headline: the most important thing to say about a state, with a supporting sentence. It claims only what follows
 * from the state, so it allows for replies that may be in flight.
 */
import { allVotersIn, membersIn } from '../../raft/core/configuration.ts';
import type { ServerId, Term } from '../../raft/core/types.ts';
import { hasQuorum } from '../../raft/core/quorum.ts';
import { type QuorumStatus } from '../../sim/analysis/quorum-status.ts';
import type { MessageKind } from '../../sim/state/types.ts';
import { checkOf, isEarlyCheck, mainViolation, violationSentence } from '../../sim/index.ts';
import { conflictHeadline, conflictDetail } from '../linearizability/conflict-headline.ts';
import { membershipActivityOf } from './membership-headline.ts';
import { rivalsBlockedBy, leaderActivityOf } from './leader-activity.ts';
import { plainText, type RichText, say } from '../core/parts.ts';
import { STATE_TEXT, type StateMessages } from './state-text.ts';
import { isBehind, leaderOf, leaderCommitProgress, serverReachability, whyLeaderIsIsolated } from './cluster-status.ts';
import {
  quorumStatusForServer,
  quorumStatusForCluster,
  type ClusterView,
  isCut,
  isRuleOff,
  configurationKnownTo,
  type ServerView,
  serversOf,
  sideOf,
  votersFor,
} from './cluster-view.ts';

export interface Headline {
  readonly term: Term;
  readonly text: string;
  readonly support: string;
  readonly broken: boolean;
}

export function headlineOf(view: ClusterView, strings: StateMessages = STATE_TEXT): Headline {
  const overview = overviewOf(view);
  const stateHeadline =
    violationHeadline(view, overview, strings) ??
    notLinearizableHeadline(view, overview) ??
    noMajorityHeadline(view, overview, strings) ??
    electionHeadline(view, overview, strings) ??
    leaderHeadline(view, overview, strings) ??
    preVoteHeadline(view, overview, strings) ??
    waitingHeadline(view, overview, strings);
  // The user chooses the next event only at the end of the recorded run. Earlier states get the normal headline.
  const isUsersTurn = view.manual === true && (view.behind ?? 0) === 0 && !stateHeadline.broken;
  const result = isUsersTurn ? yourMove(view, overview, stateHeadline, strings) : stateHeadline;
  return { ...result, support: withPosition(view, result.support, strings) };
}

/** Under the manual clock, the headline asks the user to choose, and the supporting line describes the state. */
function yourMove(view: ClusterView, overview: Overview, { term, text }: Headline, strings: StateMessages): Headline {
  const { choices } = view;
  const leader = leaderOf(view);
  // If the leader has entries to commit, saying what it needs is more useful than saying that it is the leader.
  const hasWorkingLeader =
    leader !== undefined && leader.currentTerm === term && whyLeaderIsIsolated(view, leader) === '';
  const status =
    hasWorkingLeader && leader.lastIndex > leader.commitIndex
      ? leaderNeeds(view, overview, leader, strings)
      : say`${text}.`;
  return headline(
    term,
    strings.yourMove(choices),
    say`${strings.clockStopped} ${choices === 0 ? strings.noChoices : status}`,
  );
}

function leaderNeeds(view: ClusterView, overview: Overview, leader: ServerView, strings: StateMessages): RichText {
  const progress = leaderCommitProgress(view, leader);
  return progress.needs === 'copies'
    ? strings.needsReplicas(leader.id, leader.currentTerm, progress.next, view.size)
    : replicationText(view, overview, leader, strings);
}

/** Adds the branch that is shown and, when looking at the past, how far the run is recorded. */
function withPosition(view: ClusterView, detail: string, strings: StateMessages): string {
  const { branch, behind: timeBehind = 0, clock } = view;
  const prefixed = branch === undefined ? detail : `${strings.branch(branch.number, branch.of)} ${detail}`;
  return timeBehind > 0 ? `${prefixed} ${strings.recordedUpTo(clock + timeBehind)}` : prefixed;
}

interface Overview {
  /** Whether each server votes once per term and votes count only in their own term, so that a rejection is final. */
  readonly votesAreFinal: boolean;
  readonly allServers: readonly ServerView[];
  readonly upServers: readonly ServerView[];
  readonly highestTerm: Term;
  /** The running leaders and candidates, highest term first. */
  readonly leaders: readonly ServerView[];
  readonly candidates: readonly ServerView[];
  /** The running servers that are requesting pre-votes (PV-1). */
  readonly preCandidates: readonly ServerView[];
  /** Counts the voters that a server can exchange messages with, including itself. */
  readonly reach: (server: ServerView) => QuorumStatus;
  readonly reachesQuorum: (server: ServerView) => boolean;
  /** Whether the candidate can still win, counting votes that are in flight despite cut links and crashes. */
  readonly mayStillWin: (candidate: ServerView) => boolean;
  readonly hasRepliesInFlight: (to: ServerId) => boolean;
}

function overviewOf(view: ClusterView): Overview {
  const allServers = serversOf(view);
  const upServers = allServers.filter(({ status }) => status === 'up');
  const byTerm = (role: ServerView['role']) =>
    upServers.filter((server) => server.role === role).sort((a, b) => b.currentTerm - a.currentTerm || a.id - b.id);
  const reach = ({ id }: ServerView) => quorumStatusForServer(view, id, serverReachability(view, id).responding);
  return {
    votesAreFinal: !isRuleOff(view, 'votesTwice', 'forgetsVote', 'forgetsTerm', 'countsLateVotes'),
    allServers,
    upServers,
    highestTerm: Math.max(0, ...allServers.map(({ currentTerm }) => currentTerm)),
    leaders: byTerm('leader'),
    candidates: byTerm('candidate'),
    preCandidates: byTerm('preCandidate'),
    reach,
    reachesQuorum: (server) => hasQuorum(reach(server)),
    mayStillWin: (candidate) => mayStillWin(view, candidate),
    hasRepliesInFlight: (to) =>
      view.messages.some((m) => m.to === to && (m.kind === 'voteGranted' || m.kind === 'voteRefused')),
  };
}

/** Whether a candidate can win with the votes it has, those in flight, and those that reachable voters may yet grant. */
function mayStillWin(view: ClusterView, { id, currentTerm, votes }: ServerView): boolean {
  // Assume that it can win if some messages are not listed, if votes from other terms count, or if a server has just
  // resumed and is about to process its queued messages.
  // `since` is the time at which the server's status last changed.
  const hasResumed = serversOf(view).some(({ status, since }) => status === 'up' && since === view.clock);
  if (view.messagesLeftOut > 0 || hasResumed || isRuleOff(view, 'countsLateVotes')) return true;
  const isInFlight = (kind: MessageKind, from: ServerId, to: ServerId) =>
    view.messages.some((m) => m.kind === kind && m.from === from && m.to === to && m.term === currentTerm);
  const canGrantVote = (voter: ServerView) => {
    const votedFor = voter.currentTerm === currentTerm ? voter.votedFor : 0;
    const mayVote = votedFor === 0 || isRuleOff(view, 'votesTwice');
    const getsRequest = !isCut(view, id, voter.id) || isInFlight('voteRequest', id, voter.id);
    return voter.status === 'up' && !isCut(view, voter.id, id) && (votedFor === id || (mayVote && getsRequest));
  };
  const possibleVoters = serversOf(view).filter(
    (voter) => votes[voter.id] === 1 || isInFlight('voteGranted', voter.id, id) || canGrantVote(voter),
  );
  return hasQuorum(quorumStatusForServer(view, id, idsOf(possibleVoters)));
}

const headline = (term: Term, text: RichText, detail: RichText): Headline => ({
  term,
  text: plainText(text),
  support: plainText(detail),
  broken: false,
});

function violationHeadline(
  { violations }: ClusterView,
  { highestTerm }: Overview,
  strings: StateMessages,
): Headline | undefined {
  const violation = mainViolation(violations);
  if (violation === undefined) return undefined;
  const name = isEarlyCheck(violation.check) ? checkOf(violation.check).label : undefined;
  return {
    term: violation.check === 'electionSafety' ? violation.term : highestTerm,
    text: plainText(strings.violationTitle(strings.violation(violation), name)),
    support: violationSentence(violation),
    broken: true,
  };
}

function notLinearizableHeadline({ verdict }: ClusterView, { highestTerm }: Overview): Headline | undefined {
  if (verdict?.kind !== 'notLinearizable') return undefined;
  const { conflict } = verdict;
  return { term: highestTerm, text: conflictHeadline(conflict), support: conflictDetail(conflict), broken: true };
}

/** The headline for when too few servers are up or can reach each other, and no vote in flight can change that. */
function noMajorityHeadline(view: ClusterView, overview: Overview, strings: StateMessages): Headline | undefined {
  const { upServers, highestTerm, leaders, candidates } = overview;
  if (candidates.some(overview.mayStillWin) || upServers.some(overview.reachesQuorum)) return undefined;
  const upStatus = quorumStatusForCluster(view, idsOf(upServers));
  const text = hasQuorum(upStatus) ? strings.tooFewConnected : strings.tooFewUp(upStatus, view.size);
  const [leader] = leaders;
  const detail =
    leader === undefined ? strings.noServerCanWin : strings.noServerCanWinWithLeader(leader.id, leader.currentTerm);
  // The headline is about no particular server, so show the highest term among the running servers.
  const newestTerm = Math.max(0, ...upServers.map(({ currentTerm }) => currentTerm));
  return headline(upServers.length === 0 ? highestTerm : newestTerm, text, detail);
}

/** The headline for a candidate whose term is higher than that of any running leader. */
function electionHeadline(view: ClusterView, overview: Overview, strings: StateMessages): Headline | undefined {
  const { candidates, leaders } = overview;
  const term = candidates[0]?.currentTerm ?? 0;
  const contenders = candidates.filter(({ currentTerm }) => currentTerm === term);
  const viableRivals = contenders.filter((server) => overview.reachesQuorum(server) || overview.mayStillWin(server));
  const [leader] = leaders;
  if (contenders.length === 0 || (leader !== undefined && leader.currentTerm >= term)) return undefined;
  // A leader with a majority matters more than a candidate that can't reach one.
  if (viableRivals.length === 0 && leader !== undefined && overview.reachesQuorum(leader)) return undefined;

  if (isSplit(view, overview, term))
    return headline(term, strings.split(term), strings.votesEach(contenders.map((server) => tally(view, server))));
  const rivals = viableRivals.length > 0 ? viableRivals : contenders;
  const candidate = rivals[0]!;
  const detail = oldLeaderText(view, candidate, leader, strings);
  if (rivals.length > 1)
    return headline(
      term,
      strings.rivals(idsOf(rivals), rivals.every(hasRequestedVotes)),
      detail ?? strings.votesEach(contenders.map((server) => tally(view, server))),
    );
  const candidateText = hasRequestedVotes(candidate)
    ? strings.requestingVotes(candidate.id)
    : strings.startingElection(candidate.id);
  if (viableRivals.length === 0) return headline(term, candidateText, explainNoMajority(view, candidate, strings));
  const votes = quorumStatusForServer(view, candidate.id, votersFor(candidate));
  const voters = allVotersIn(configurationKnownTo(view, candidate.id).configuration);
  // In `votes`, 0 is no reply, 1 is a granted vote and 2 is a denied vote.
  const rejecters = voters.filter((id) => candidate.votes[id] === 2);
  const remainingVoters = voters.filter((id) => !rejecters.includes(id));
  if (overview.votesAreFinal && !hasQuorum(quorumStatusForServer(view, candidate.id, remainingVoters)))
    return headline(
      term,
      strings.cannotWin(candidate.id, term),
      strings.rejections(candidate.id, rejecters.length, voters.length, view.size),
    );
  const hasReplies =
    candidate.votes.filter((vote) => vote !== 0).length > 1 || overview.hasRepliesInFlight(candidate.id);
  const text = hasReplies ? strings.needsMoreVotes(candidate.id, votes) : candidateText;
  return headline(term, text, detail ?? strings.votesSoFar(candidate.id, votes, voters.includes(candidate.id)));
}

/** Whether a candidate has sent RequestVote. It does so when its own vote is on disk and starts to count (PS-1). */
const hasRequestedVotes = ({ id, votes }: ServerView): boolean => votes[id] === 1;
function tally(view: ClusterView, server: ServerView) {
  const members = allVotersIn(configurationKnownTo(view, server.id).configuration);
  const votes = votersFor(server).filter((id) => members.includes(id)).length;
  return { id: server.id, votes, isVoter: members.includes(server.id) };
}

/**
 * Whether no server has won this term and none can, counting undelivered votes and votes not yet cast. To be safe, it
 * returns false if a server is in a higher term (its vote is unknown), if a log has an entry from this term (the term
 * had a leader), or if servers use different configurations (a candidate may gain other voters).
 */
function isSplit(
  view: ClusterView,
  { allServers, highestTerm, candidates, votesAreFinal }: Overview,
  term: Term,
): boolean {
  if (new Set(view.members?.configurationByServer.slice(1)).size > 1) return false;
  if (term !== highestTerm || !votesAreFinal || allServers.some(({ lastTerm }) => lastTerm === term)) return false;
  const mayVote = (id: ServerId) =>
    allServers.filter((s) => s.currentTerm < term || s.votedFor === 0 || (s.currentTerm === term && s.votedFor === id));
  return (
    candidates.length > 0 &&
    allServers.every(({ id }) => !hasQuorum(quorumStatusForServer(view, id, idsOf(mayVote(id)))))
  );
}

/**
 * Explains why a server has no majority: either its messages reach too few servers, or their replies can't get back.
 */
function explainNoMajority(view: ClusterView, server: ServerView, strings: StateMessages): RichText {
  const { reached: reachable, responding } = serverReachability(view, server.id);
  const reached = quorumStatusForServer(view, server.id, reachable);
  if (!hasQuorum(reached)) return strings.reaches(server.id, reached, view.size);
  const { id, currentTerm, role, votes } = server;
  const unheardServers = serversOf(view).filter(
    (other) => reachable.includes(other.id) && !responding.includes(other.id),
  );
  const haveVoted = unheardServers.every(
    (other) => other.votedFor === id && other.currentTerm === currentTerm && votes[other.id] !== 1,
  );
  return strings.repliesBlocked(id, idsOf(unheardServers), role === 'candidate' && haveVoted);
}

function oldLeaderText(view: ClusterView, rival: ServerView, leader: ServerView | undefined, strings: StateMessages) {
  if (leader === undefined) return undefined;
  if (leader.transferee === rival.id) return strings.transferNote(leader.id, rival.id);
  const isApart = sideOf(view, leader.id) !== sideOf(view, rival.id);
  const { id, currentTerm, reads, lease } = leader;
  if (reads !== undefined) return strings.oldLeaderWithReads(id, currentTerm, reads);
  if (lease !== undefined && lease.ends > view.clock) return strings.oldLeaderWithLease(id, currentTerm);
  return isApart
    ? strings.oldLeaderAcrossPartition(id, currentTerm, view.network.sides.length)
    : strings.oldLeader(id, currentTerm, !isRuleOff(view, 'ignoresTermOfReplies'));
}

function leaderHeadline(view: ClusterView, overview: Overview, strings: StateMessages): Headline | undefined {
  const { leaders, candidates, preCandidates } = overview;
  const leader = leaderOf(view);
  if (leader === undefined) return undefined;
  const { id, currentTerm } = leader;
  if (whyLeaderIsIsolated(view, leader) !== '')
    return headline(currentTerm, strings.cannotCommit(id, currentTerm), explainStuckLeader(view, leader, strings));
  const rival = leaders.find((server) => server !== leader);
  const activity =
    rival === undefined
      ? (membershipActivityOf(view, leader, strings) ?? leaderActivityOf(view, leader, strings))
      : undefined;
  if (activity !== undefined) return headline(currentTerm, activity.text, activity.support);
  const isolatedRival = [...candidates, ...preCandidates].find(
    (server) => (server.role === 'preCandidate' || server.currentTerm > currentTerm) && !overview.reachesQuorum(server),
  );
  const detail =
    (rival && oldLeaderText(view, leader, rival, strings)) ??
    (isolatedRival && strings.isolatedCandidate(isolatedRival.id, isolatedRival.role === 'preCandidate')) ??
    waitingReads(overview, strings) ??
    replicationText(view, overview, leader, strings);
  return headline(currentTerm, strings.isLeaderOf(id, currentTerm), detail);
}

/** Describes pending reads. The leader's come first, because a follower's read depends on the leader. */
function waitingReads({ leaders, upServers }: Overview, strings: StateMessages): RichText | undefined {
  const server = [...leaders, ...upServers].find(({ reads }) => reads !== undefined);
  return server?.reads && strings.readsWait(server.id, server.reads);
}

/** Explains what keeps a leader from committing new entries, or what keeps other servers from replacing it. */
function explainStuckLeader(view: ClusterView, leader: ServerView, strings: StateMessages): RichText {
  const blockage = rivalsBlockedBy(view, leader);
  if (blockage !== undefined) return strings.rivalsBlocked(blockage.sticky, leader.id, blockage.rivals);
  const reason =
    whyLeaderIsIsolated(view, leader) === 'overtaken'
      ? strings.higherTerms(leader.id)
      : explainNoMajority(view, leader, strings);
  const checksQuorum = view.network.options?.checkQuorum === true && !isRuleOff(view, 'leadsUnheard');
  if (checksQuorum) return say`${reason} ${strings.stepsDownSoon(leader.id)}`;
  return leader.reads ? say`${reason} ${strings.readsWait(leader.id, leader.reads)}` : reason;
}

/** The headline for when there is no leader and servers are still requesting pre-votes (PV-1). */
function preVoteHeadline(view: ClusterView, { preCandidates }: Overview, strings: StateMessages): Headline | undefined {
  const [preCandidate] = preCandidates;
  if (preCandidate === undefined) return undefined;
  const ids = [...idsOf(preCandidates)].sort((a, b) => a - b);
  const votes = quorumStatusForServer(view, preCandidate.id, votersFor(preCandidate));
  const detail =
    ids.length === 1
      ? strings.preVotesSoFar(preCandidate.id, votes, preCandidate.currentTerm + 1)
      : strings.preVotesNeeded(votes);
  return headline(preCandidate.currentTerm, strings.requestingPreVotes(ids), detail);
}

/** Says how far the leader's log is replicated, and what the leader needs to commit more. */
function replicationText(view: ClusterView, overview: Overview, leader: ServerView, strings: StateMessages): RichText {
  const { size } = view;
  const { id, lastIndex, commitIndex } = leader;
  if (overview.allServers.every((server) => server.lastIndex === 0)) return strings.noEntries;
  const progress = leaderCommitProgress(view, leader);
  switch (progress.needs) {
    case 'nothing':
      return followersText(view, leader, strings);
    case 'unknown':
      return strings.uncommitted(lastIndex - commitIndex);
    case 'ownEntry':
      return strings.needsOwnEntry(id, progress.inherited, size);
    case 'copies': {
      const { next: nextEntry, inherited } = progress;
      return inherited === null ? strings.copies(nextEntry, size) : strings.waitsFor(id, inherited, size, nextEntry);
    }
    case 'answers':
      return strings.awaitingAcknowledgments(progress.next, size, id);
  }
}

/** Says which followers don't have the leader's whole log yet. */
function followersText(view: ClusterView, leader: ServerView, strings: StateMessages): RichText {
  const { id, lastIndex, lastTerm } = leader;
  // The leader sends nothing to servers that are not members.
  const members = membersIn(configurationKnownTo(view, id).configuration);
  const memberViews = serversOf(view).filter((server) => members.includes(server.id));
  const mismatched = memberViews.filter((server) => server.lastIndex !== lastIndex || server.lastTerm !== lastTerm);
  if (mismatched.length > 0)
    return mismatched.every((server) => isBehind(view, leader, server))
      ? strings.behind(mismatched.map((server) => ({ id: server.id, missing: lastIndex - server.lastIndex })))
      : strings.differ(idsOf(mismatched), id);
  // `durable.sameTo` is the last index up to which the log on disk matches the log in memory.
  const stillWriting = memberViews.filter(({ durable }) => durable.sameTo < lastIndex);
  if (stillWriting.length > 0) return strings.writing(idsOf(stillWriting));
  return memberViews.length === view.size ? strings.allServersStored : strings.membersStored;
}
const idsOf = (servers: readonly ServerView[]): readonly ServerId[] => servers.map(({ id }) => id);

function waitingHeadline(
  { network }: ClusterView,
  { allServers, highestTerm }: Overview,
  strings: StateMessages,
): Headline {
  const timerNote = strings.firstTimer(network.options?.preVote === true);
  const [pausedLeader] = allServers
    .filter((server) => server.status === 'paused' && server.role === 'leader')
    .sort((a, b) => b.currentTerm - a.currentTerm);
  if (pausedLeader === undefined)
    return headline(highestTerm, highestTerm === 0 ? strings.waiting : strings.noLeader, timerNote);
  // A stalled server is paused, but its clock keeps running.
  const { id, currentTerm, stalled } = pausedLeader;
  return headline(currentTerm, strings.leaderPaused(id, currentTerm, stalled), timerNote);
}
