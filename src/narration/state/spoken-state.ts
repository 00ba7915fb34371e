/** The description of the cluster that a screen reader speaks on request. It is loaded on demand. */
import { NOBODY } from '../../raft/core/ids.ts';
import { formatList, plural } from '../../sim/util/english.ts';
import type { ServerId, Term } from '../../raft/core/types.ts';
import type { QuorumStatus } from '../../sim/analysis/quorum-status.ts';
import { nameOfCheck } from '../../sim/checks/index.ts';
import { NOT_LINEARIZABLE } from '../linearizability/conflict-headline.ts';
import { formatClock } from '../core/numbers.ts';
import { type RichText, plainText, richText } from '../core/parts.ts';
import { spokenJointCounts } from './joint-consensus-text.ts';
import { STATE_TEXT } from './state-text.ts';
import { whyLeaderIsIsolated } from './cluster-status.ts';
import {
  quorumStatusForServer,
  type ClusterView,
  type ServerView,
  serversOf,
  serversThatVotedFor,
} from './cluster-view.ts';

const voteCountText = (votes: QuorumStatus, noun: 'vote' | 'pre-vote'): string =>
  votes.joint
    ? `${spokenJointCounts(votes.joint, noun)}, and needs a majority of each`
    : STATE_TEXT.votesNeeded(votes, noun);

export const SPOKEN_TEXT = {
  servers: STATE_TEXT.servers,
  time: (seconds: string, isPlaying: boolean): string =>
    `The simulation is ${isPlaying ? 'playing' : 'paused'} at ${seconds} seconds.`,
  branch: (number: number, name: string): string => `Branch ${number}: ${name}.`,
  recordedUpTo: (seconds: string): string => `The run is recorded up to ${seconds} seconds.`,
  manualClock: 'The clock is manual, so you choose each event.',
  highestTerm: (term: Term): string => `The highest term is ${term}.`,
  candidate: (id: ServerId, votes: QuorumStatus): string =>
    `S${id} is a candidate and has ${voteCountText(votes, 'vote')}.`,
  preCandidate: (id: ServerId, votes: QuorumStatus): string =>
    `S${id} is a pre-candidate and has ${voteCountText(votes, 'pre-vote')}.`,
  recentContact: (id: ServerId, { agreedCount, voterCount: total, needed, joint }: QuorumStatus): string =>
    joint
      ? `S${id} has recently heard from ${spokenJointCounts(joint, 'voter')}, and needs a majority of each.`
      : `S${id} has recently heard from ${agreedCount} of ${total} ${plural(total, 'voter', 'voters')} and needs ${needed} for a quorum.`,
  transferring: (id: ServerId, to: ServerId): string => `S${id} is transferring leadership to S${to}.`,
  sendingChunk: (id: ServerId, to: ServerId, chunkNumber: number, total: number): string =>
    `S${id} is sending snapshot chunk ${chunkNumber} of ${total} to S${to}.`,
  leader: (
    id: ServerId,
    term: Term,
    isStale: boolean,
    limitation: '' | 'is paused' | 'can’t commit new entries',
  ): string =>
    `S${id} is ${isStale ? 'still acting as' : 'the'} leader of term ${term}${limitation && ` but ${limitation}`}.`,
  noLeader: 'There is no leader.',
  down: (ids: RichText, isSingle: boolean): RichText => richText`${ids} ${isSingle ? 'is' : 'are'} down.`,
  paused: (ids: RichText, isSingle: boolean): RichText => richText`${ids} ${isSingle ? 'is' : 'are'} paused.`,
  partition: (sides: readonly RichText[]): RichText =>
    richText`The network is partitioned into ${sides.length} groups: ${sides.flatMap((side, i) => (i === 0 ? side : ['; ', ...side]))}.`,
  cutLinks: (count: number): string => `${count} ${plural(count, 'one-way link is', 'one-way links are')} cut.`,
  inFlight: (count: number): string =>
    count === 0 ? 'No messages are in flight.' : `${count} ${plural(count, 'message is', 'messages are')} in flight.`,
  noViolations: 'All safety properties hold.',
  violations: (properties: readonly string[]): string => `The run violates ${formatList(properties, 'and')}.`,
};
export type SpokenMessages = typeof SPOKEN_TEXT;

/** Describes the state of the cluster in a few sentences. */
export function speakState(view: ClusterView, strings: SpokenMessages = SPOKEN_TEXT): string {
  const allServers = serversOf(view);
  const highestTerm = Math.max(0, ...allServers.map(({ currentTerm }) => currentTerm));
  const leaders = allServers.filter(({ status, role }) => status !== 'down' && role === 'leader');
  const candidates = allServers.filter(({ status, role }) => status === 'up' && role === 'candidate');
  const preCandidates = allServers.filter(({ status, role }) => status === 'up' && role === 'preCandidate');
  const idsOf = (status: ServerView['status']) =>
    allServers.filter((server) => server.status === status).map(({ id }) => id);
  const [downIds, pausedIds] = [idsOf('down'), idsOf('paused')];
  const { sides, cuts } = view.network;
  const { branch, timeBeforeEnd = 0 } = view;
  const voteTallyOf = (server: ServerView) => quorumStatusForServer(view, server.id, serversThatVotedFor(server));
  const messageCount = view.messagesInFlight.length + view.omittedMessageCount;

  return [
    strings.time(formatClock(view.currentTime), view.playing),
    ...(branch === undefined ? [] : [strings.branch(branch.number, branch.name)]),
    ...(timeBeforeEnd > 0 ? [strings.recordedUpTo(formatClock(view.currentTime + timeBeforeEnd))] : []),
    ...(view.isManualClock === true ? [strings.manualClock] : []),
    strings.highestTerm(highestTerm),
    ...candidates.map((server) => strings.candidate(server.id, voteTallyOf(server))),
    ...preCandidates.map((server) => strings.preCandidate(server.id, voteTallyOf(server))),
    ...leaders.flatMap((server) => {
      const { id, status, currentTerm, respondedServers, transferee = NOBODY, outgoingSnapshots = [] } = server;
      const canCommit = () => whyLeaderIsIsolated(view, server) === '';
      const limitation = status === 'paused' ? 'is paused' : canCommit() ? '' : 'can’t commit new entries';
      return [
        strings.leader(id, currentTerm, currentTerm < highestTerm, limitation),
        ...(respondedServers ? [strings.recentContact(id, quorumStatusForServer(view, id, respondedServers))] : []),
        ...(transferee === NOBODY ? [] : [strings.transferring(id, transferee)]),
        ...outgoingSnapshots.map(({ to, chunkNumber, chunkCount: total }) =>
          strings.sendingChunk(id, to, chunkNumber, total),
        ),
      ];
    }),
    ...(leaders.length === 0 && candidates.length === 0 ? [strings.noLeader] : []),
    ...(downIds.length > 0 ? [plainText(strings.down(strings.servers(downIds), downIds.length === 1))] : []),
    ...(pausedIds.length > 0 ? [plainText(strings.paused(strings.servers(pausedIds), pausedIds.length === 1))] : []),
    ...(sides.length > 1 ? [plainText(strings.partition(sides.map(strings.servers)))] : []),
    ...(sides.length < 2 && cuts.length > 0 ? [strings.cutLinks(cuts.length)] : []),
    strings.inFlight(messageCount),
    view.violations.length === 0
      ? strings.noViolations
      : strings.violations([...new Set(view.violations.map(({ check }) => nameOfCheck(check)))]),
    ...(view.linearizabilityVerdict?.kind === 'notLinearizable' ? [NOT_LINEARIZABLE] : []),
  ].join(' ');
}
