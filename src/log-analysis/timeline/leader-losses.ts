/**
 * Finds why each leader of a real cluster was lost. One server's lines are enough, without any election. A position is
 * an index into the parsed log lines (observations). A tenure is one leader's time in office, and is inferred if no
 * line announces that leader.
 */
import { getOrCreate } from '../../linearizability/collections.ts';
import type { ObservedEvent, ServerKey } from '../observation.ts';
import { isMoreSpecific } from './cluster-phrases.ts';
import { hasAlias } from './tenures.ts';
import { areWithin } from './time-spans.ts';
import type { LeaderLoss, OrderedRun, Tenure } from './types.ts';

/** A line further than this many milliseconds from a loss doesn't explain it. Vault's election timeout is up to 10 seconds. */
const CLUE_DISTANCE_MS = 15_000;
/** The search for clues begins this many events before an inferred tenure, and ends this many after the loss. */
const EXTRA_EVENTS_SEARCHED = 12;

const LOSS_REASON_BY_EVENT: Readonly<Partial<Record<ObservedEvent['type'], LeaderLoss['reason']>>> = {
  stop: 'shutdown',
  panic: 'panic',
  start: 'restart',
  removed: 'removal',
  configuration: 'removal',
  storageFailure: 'storageFailure',
};

/** A server's elections since it last heard from the leader, as the positions of their timeouts. */
interface Campaigns {
  readonly first: number;
  last: number;
  count: number;
}

/** Positions in the run's observations. */
interface Clues {
  transfer?: number;
  readonly campaigns: Map<ServerKey, Campaigns>;
  /** The leader's lines about being slow, by the part that was slow. */
  readonly slowReportPositions: Map<string, number>;
  /** The leader's lines about each peer that it cannot reach, and the best line of a peer that cannot reach the leader. */
  readonly unreachablePeers: Map<ServerKey, number>;
  unreachableLeader?: number;
}

const NO_POSITIONS: readonly number[] = [];

/** Returns null if the tenure may last until the end of the log, or if its term has a second leader. */
export function findLoss(run: OrderedRun, tenure: Tenure, next: Tenure | undefined): LeaderLoss | null {
  const observation = Math.min(tenure.end ?? Infinity, next?.observation ?? Infinity);
  const hasRival = observation !== tenure.end && (next?.term ?? Infinity) <= (tenure.term ?? -1);
  if (observation === Infinity || hasRival) return null;
  const clues = collectClues(run, tenure, next, observation);
  // A leader that was paused or partitioned learns of its loss after the next election, so those lines are no cause.
  const endingEvent = observation === tenure.end ? run.observations[observation]!.event : undefined;
  const toLoss = (reason: LeaderLoss['reason'], position: number, overrides: Partial<LeaderLoss> = {}): LeaderLoss => ({
    tenure,
    next,
    reason,
    observation,
    position,
    campaignCount: 0,
    detailPositions: NO_POSITIONS,
    slowReportPositions: NO_POSITIONS,
    ...overrides,
  });

  const ownReason = endingEvent && LOSS_REASON_BY_EVENT[endingEvent.type];
  if (ownReason) return toLoss(ownReason, observation);
  const slowReportPositions = [...clues.slowReportPositions.values()];
  if (endingEvent?.type === 'quorumLost')
    return toLoss('quorumLost', observation, {
      detailPositions: [...clues.unreachablePeers.values()],
      slowReportPositions,
    });
  const winnerCampaigns = next && clues.campaigns.get(next.server);
  // If the next leader timed out after the transfer began, the transfer had failed.
  const { transfer = -1 } = clues;
  if ((winnerCampaigns?.last ?? -1) < transfer && !isDeposedByOther(run.observations[transfer]!.event, endingEvent))
    return toLoss('transfer', transfer);

  if (endingEvent?.type === 'higherTerm') {
    const campaigns = endingEvent.peer === null ? undefined : clues.campaigns.get(endingEvent.peer);
    const isElection =
      endingEvent.message === 'voteRequest'
        ? campaigns?.count === 1
        : endingEvent.newTerm !== null && endingEvent.newTerm === next?.term;
    if (!isElection || winnerCampaigns === undefined)
      return toLoss('higherTerm', observation, {
        campaignCount: campaigns?.count ?? 0,
        detailPositions: campaigns ? [campaigns.first] : NO_POSITIONS,
        slowReportPositions,
      });
  }
  const timeout =
    winnerCampaigns ?? [...clues.campaigns.values()].findLast(({ first }) => namesLeader(run, first, tenure));
  if (timeout === undefined) {
    const isUncertain = observation !== tenure.end && mayBeSameLeader(run, tenure, next!);
    return isUncertain ? null : toLoss('notLogged', observation, { slowReportPositions });
  }
  const detailPositions = clues.unreachableLeader === undefined ? NO_POSITIONS : [clues.unreachableLeader];
  return toLoss('timeout', timeout.first, { detailPositions, slowReportPositions });
}

function isDeposedByOther(transfer: ObservedEvent | undefined, endingEvent: ObservedEvent | undefined): boolean {
  if (transfer?.type !== 'transferStarted' || endingEvent?.type !== 'higherTerm' || endingEvent.message === 'reply')
    return false;
  return transfer.target !== null && endingEvent.peer !== null && endingEvent.peer !== transfer.target;
}

/** In an excerpt, one server can have several keys. */
const mayBeSameLeader = (run: OrderedRun, tenure: Tenure, next: Tenure): boolean =>
  hasAlias(run, tenure) !== hasAlias(run, next) ||
  (next.isInferred && run.servers.some(({ isUnidentified }) => isUnidentified));

function namesLeader({ observations }: OrderedRun, timeout: number, { server }: Tenure): boolean {
  const { event } = observations[timeout]!;
  return event?.type === 'timeout' && event.lastLeader === server;
}

function collectClues(run: OrderedRun, tenure: Tenure, next: Tenure | undefined, lossPosition: number): Clues {
  const { observations } = run;
  const leader = tenure.server;
  const clues: Clues = { campaigns: new Map(), slowReportPositions: new Map(), unreachablePeers: new Map() };
  const isNear = (index: number): boolean => areWithin(run, index, lossPosition, CLUE_DISTANCE_MS);
  // The leader's own log can show the end of its tenure later than the next election.
  const loggedEndPosition =
    tenure.end !== null && observations[tenure.end]!.event?.type !== 'start' ? tenure.end : lossPosition;
  const from = Math.max(0, tenure.observation - (tenure.isInferred ? EXTRA_EVENTS_SEARCHED : 0));
  const to = Math.min(observations.length - 1, Math.max(lossPosition + EXTRA_EVENTS_SEARCHED, loggedEndPosition));
  for (let index = from; index <= to; index++) {
    const { server, event } = observations[index]!;
    const isInTenure = index >= tenure.observation;
    if (event === undefined) continue;
    if (event.type === 'timeout' && isInTenure && index < lossPosition) {
      if (event.lastLeader !== undefined) clues.campaigns.delete(server);
      const campaigns = getOrCreate(clues.campaigns, server, () => ({ first: index, last: index, count: 0 }));
      campaigns.last = index;
      campaigns.count++;
    } else if (event.type === 'leaderKnown' && event.leader === leader && index < lossPosition)
      clues.campaigns.delete(server);
    else if (event.type === 'transferStarted' || event.type === 'transferReceived') {
      const isByLeader = (event.type === 'transferStarted' ? server : event.from) === leader;
      // Some programs log a transfer only when it has succeeded, but a later one may be from the leader's next tenure.
      const isLate = index > lossPosition && (clues.transfer !== undefined || next?.server === leader);
      if (
        isByLeader &&
        isInTenure &&
        isNear(index) &&
        !isLate &&
        (event.type === 'transferStarted' || clues.transfer === undefined)
      )
        clues.transfer = index;
    } else if (server === leader) {
      // A leader that was frozen reports it only when it continues.
      const isBeforeEnd =
        index <= Math.max(lossPosition, loggedEndPosition) &&
        (isNear(index) || areWithin(run, index, loggedEndPosition, CLUE_DISTANCE_MS));
      if (event.type === 'slow' && isBeforeEnd) clues.slowReportPositions.set(event.part, index);
      if (event.type === 'contactRestored' && index < lossPosition) clues.unreachablePeers.delete(event.peer);
      if (
        event.type === 'contactLost' &&
        index < lossPosition &&
        isMoreSpecific(run, index, clues.unreachablePeers.get(event.peer))
      )
        clues.unreachablePeers.set(event.peer, index);
    } else if (event.type === 'contactLost' && event.peer === leader && isNear(index)) {
      if (isMoreSpecific(run, index, clues.unreachableLeader)) clues.unreachableLeader = index;
    }
  }
  // If only a later line shows the next leader, the time of its election is unknown.
  if (next?.isInferred !== true || lossPosition === tenure.end)
    for (const [server, { last }] of clues.campaigns) if (!isNear(last)) clues.campaigns.delete(server);
  return clues;
}
