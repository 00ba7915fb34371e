/**
 * Reconstructs elections from their events, because a server forgets its votes as soon as it stops being a candidate. A
 * tally has one cell for each server, which says whether it has agreed, or why not. A `Focus` lists what a lesson's
 * picture shows. Each event has `marks`, which are bit flags for the kinds of change that it made.
 */
import type { Focus } from '#formats/focus.ts';
import { lastEventWhere, MAX_ELECTION_EVENTS, voteInTerm } from '#history/explain/lookup/events.ts';
import { eventsFrom, type History } from '#history/index.ts';
import { configurationOf, isVoterIn } from '#raft/core/configuration.ts';
import { NOBODY, type ServerId, type Term } from '#raft/core/types.ts';
import { grantingVotersIn } from '#raft/core/votes.ts';
import { isElectionWin } from '#raft/elections/reports.ts';
import { quorumDecisionIn } from '#sim/analysis/quorum-decisions.ts';
import { withheldVoteReasonOf } from '#sim/analysis/vote-denials.ts';
import { messagesQueuedWhilePaused, scheduledMessages } from '#sim/network/network.ts';
import { EventMark, type SimEvent } from '#sim/state/types.ts';
import { nodeOf, type World } from '#sim/state/world.ts';
import { obstacleBetween } from './obstacles.ts';
import type { ElectionTally, TallyCell, TallyNote } from './types.ts';
import { currentSplitVote } from '#sim/analysis/split-vote.ts';

/** One attempt of a server to collect votes or pre-votes. */
interface Campaign {
  readonly start: SimEvent;
  readonly candidate: ServerId;
  readonly isPreVote: boolean;
  /** For a pre-vote, the proposed term. */
  readonly term: Term;
}

/** Tallies the elections that the focus names. By default, these are all elections of the highest term. */
export function electionTallies(history: History, focus: Focus): readonly ElectionTally[] {
  const splitTerm = currentSplitVote(history.world)?.term;
  return talliesInFocus(history, focus).map((tally) =>
    tally.kind === 'votes' && tally.status === 'open' && tally.term === splitTerm ? { ...tally, isSplit: true } : tally,
  );
}

function talliesInFocus(history: History, { elections }: Focus): readonly ElectionTally[] {
  if (elections?.length) {
    const tallies = elections.flatMap(({ candidate, term }) => {
      if (candidate > history.world.nodes.length) return [];
      const campaign = latestCampaign(history, candidate, term);
      return campaign === null ? futureElection(history, candidate, term) : tallyOf(history, campaign);
    });
    // A focus can name one election twice: with and without its term.
    return [...new Map(tallies.map((tally) => [[tally.kind, tally.candidate, tally.term].join(), tally])).values()];
  }
  const campaigns = history.world.nodes.flatMap(({ id }) => latestCampaign(history, id) ?? []);
  const highestTerm = Math.max(...campaigns.map(({ term }) => term));
  const highestTermCampaigns = campaigns.filter(({ term }) => term === highestTerm);
  const realElections = highestTermCampaigns.filter(({ isPreVote }) => !isPreVote);
  return (realElections.length > 0 ? realElections : highestTermCampaigns).map((campaign) =>
    tallyOf(history, campaign),
  );
}

function latestCampaign(history: History, candidate: ServerId, term?: Term): Campaign | null {
  const isWanted = (event: SimEvent): boolean => {
    const campaign = campaignStartedBy(event);
    return campaign !== null && (term === undefined || campaign.term === term);
  };
  const wantedMarks = EventMark.roleChange | EventMark.termChange;
  const start = lastEventWhere(history, history.world.events, wantedMarks, candidate, isWanted);
  return start && campaignStartedBy(start);
}

function campaignStartedBy(start: SimEvent): Campaign | null {
  const { server: candidate, before, after } = start;
  if (before === null || after === null) return null;
  const [role, term] = [after.volatile.role.name, after.persistent.currentTerm];
  if (role === 'follower') return null;
  if (role === 'preCandidate') {
    const isNewRound = before.volatile.role.name !== role || start.timer === 'election';
    return isNewRound ? { start, candidate, isPreVote: true, term: term + 1 } : null;
  }
  return term > before.persistent.currentTerm ? { start, candidate, isPreVote: false, term } : null;
}

/** Returns an empty tally, which shows whose votes a server would need. */
function futureElection({ world }: History, candidate: ServerId, term?: Term): ElectionTally {
  const { server } = nodeOf(world, candidate);
  return {
    kind: 'votes',
    candidate,
    term: term ?? server.persistent.currentTerm + 1,
    status: 'notStarted',
    configuration: configurationOf(server, world.options),
    cells: world.nodes.map(({ status }) => ({ hasAgreed: false, ...(status !== 'up' && { note: status }) })),
  };
}

function tallyOf(history: History, campaign: Campaign): ElectionTally {
  const { world } = history;
  const { start, candidate, isPreVote, term } = campaign;
  const configuration = configurationOf(start.after!, start.options);
  const { status, cells } = followCampaign(history, campaign);
  const cellOf = (voter: ServerId): TallyCell => {
    const cell = cells.get(voter);
    if (cell?.note === 'voteInFlight' && !mayStillArrive(world, voter, candidate)) return missingVote('voteLost');
    if (cell && cell.note !== 'requestLost') return cell;
    // The candidate's own vote counts only after the candidate has written it to disk.
    if (voter === candidate) return missingVote(status === 'open' ? 'writing' : 'voteLost');
    if (!isVoterIn(configuration, voter)) return { hasAgreed: false };
    const votedFor = isPreVote ? NOBODY : voteInTerm(history, world.events, voter, term);
    if (votedFor !== NOBODY && votedFor !== candidate) return missingVote('votedFor', votedFor);
    return missingVote(obstacleBetween(world, candidate, voter) ?? cell?.note ?? 'awaitingReply');
  };
  const kind = isPreVote ? 'preVotes' : 'votes';
  return { kind, candidate, term, status, configuration, cells: world.nodes.map(({ id }) => cellOf(id)) };
}

/** A vote is never sent if the voter crashes before it is on disk. */
function mayStillArrive(world: World, voter: ServerId, candidate: ServerId): boolean {
  const { status, sendsAwaitingDisk } = nodeOf(world, voter);
  if (status !== 'down' && sendsAwaitingDisk.length > 0) return true;
  return [...scheduledMessages(world), ...messagesQueuedWhilePaused(world, nodeOf(world, candidate))].some(
    ({ from, to, body }) => from === voter && to === candidate && 'voteGranted' in body,
  );
}

const AGREED: TallyCell = { hasAgreed: true };
/** A vote from an earlier term, which a candidate counts only if the user has turned off the rule against it. */
const STALE_VOTE: TallyCell = { hasAgreed: true, note: 'staleVote' };
/** `value` is the number that the note mentions, such as the server that got the vote instead. */
const missingVote = (note: TallyNote, value?: number): TallyCell => ({
  hasAgreed: false,
  note,
  ...(value && { value }),
});

/** Follows a campaign's events up to the present, and notes the last thing that happened to each voter's vote. */
function followCampaign(history: History, campaign: Campaign) {
  const { start, candidate, isPreVote, term } = campaign;
  const [requestType, responseType] = isPreVote
    ? (['PreVoteRequest', 'PreVoteResponse'] as const)
    : (['RequestVoteRequest', 'RequestVoteResponse'] as const);
  const cells = new Map<ServerId, TallyCell>();
  let status: ElectionTally['status'] = 'open';
  let roundStart = start.id;
  for (const event of eventsFrom(history, start.id)) {
    if (event.id >= Math.min(history.world.events, start.id + MAX_ELECTION_EVENTS)) break;
    if ((event.marks & EventMark.queuedWhilePaused) !== 0) continue;
    const { from = NOBODY, to = NOBODY, body, sendEventId = 0 } = event.envelope ?? {};
    // A message of an earlier round of PreVote has the same term, but its loss says nothing about this round.
    if (event.lossReason !== null && sendEventId < roundStart) continue;
    if (body?.type === requestType && from === candidate && body.term === term && !cells.get(to)?.hasAgreed) {
      if (event.lossReason === null) cells.set(to, decisionIn(event));
      else if (!cells.has(to)) cells.set(to, missingVote('requestLost'));
    }
    const isGrant = body?.type === responseType && to === candidate && body.voteGranted && body.term === term;
    if (isGrant && event.lossReason === null && cells.get(from) === STALE_VOTE) cells.set(from, AGREED);
    if (isGrant && !cells.get(from)?.hasAgreed) {
      if (event.lossReason !== null) cells.set(from, missingVote('voteLost'));
      else cells.set(from, status === 'abandoned' ? missingVote('voteTooLate') : AGREED);
    }
    if (event.server !== candidate || event.after === null || status !== 'open') continue;
    // A pre-candidate that times out again starts over, with the same term and without a change of role.
    if (isPreVote && campaignStartedBy(event)?.isPreVote) {
      cells.clear();
      roundStart = event.id;
    }
    status = statusAfter(event, campaign);
    for (const voter of countedVoters(event, status))
      if (!cells.get(voter)?.hasAgreed) cells.set(voter, isPreVote || voter === candidate ? AGREED : STALE_VOTE);
  }
  const end = status === 'open' ? endOf(history, campaign) : null;
  if (end !== null) {
    status = statusAfter(end, campaign);
    for (const voter of countedVoters(end, status)) cells.set(voter, AGREED);
  }
  if (status === 'open' && nodeOf(history.world, candidate).status === 'down') status = 'abandoned';
  return { status, cells };
}

/** Finds the event that ended a campaign, even if it lasted longer than `MAX_ELECTION_EVENTS`. */
function endOf(history: History, { start, candidate }: Campaign): SimEvent | null {
  const { persistent, volatile } = start.after!;
  const startsInCampaign = ({ before, after }: SimEvent): boolean =>
    after !== null &&
    before?.volatile.role.name === volatile.role.name &&
    before.persistent.currentTerm === persistent.currentTerm;
  const wantedMarks = EventMark.roleChange | EventMark.termChange;
  const end = lastEventWhere(history, history.world.events, wantedMarks, candidate, startsInCampaign);
  return end !== null && end.id > start.id ? end : null;
}

function statusAfter(event: SimEvent, { isPreVote, term }: Campaign): ElectionTally['status'] {
  const { persistent, volatile } = event.after!;
  const role = volatile.role.name;
  if (isPreVote && role === 'preCandidate') return 'open';
  if (persistent.currentTerm !== term) return 'abandoned';
  if (role === 'candidate') return isPreVote ? 'won' : 'open';
  // If the user has turned off a Raft rule, a removed server can win and step down in one event. Its role then doesn't
  // show the win, but the rules that applied in the event (`firedRules`) do.
  const hasWon = role === 'leader' || event.firedRules.some(isElectionWin);
  return hasWon ? 'won' : 'abandoned';
}

/** Returns the votes that the candidate itself counts, which include its own and, if a rule is disabled, stale ones. */
function countedVoters(event: SimEvent, status: ElectionTally['status']): readonly ServerId[] {
  const { role } = event.after!.volatile;
  if (status === 'won') return quorumDecisionIn(event)?.agreeingServers ?? [];
  return status === 'open' && 'votes' in role ? grantingVotersIn(role.votes) : [];
}

/** Returns a voter's decision on a request. */
function decisionIn({ firedRules }: SimEvent): TallyCell {
  for (const report of firedRules) {
    const reason = withheldVoteReasonOf(report);
    if (reason !== null) return missingVote(reason, report.facts[reason === 'newerTerm' ? 'currentTerm' : 'votedFor']);
  }
  return missingVote('voteInFlight');
}
