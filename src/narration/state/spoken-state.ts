/** The state of the cluster, read aloud on request; loaded with the first one. */
import { formatList, plural } from '../../sim/util/english.ts';
import type { ServerId, Term } from '../../raft/core/types.ts';
import type { QuorumStatus } from '../../sim/analysis/quorum-status.ts';
import { checkName } from '../../sim/checks/index.ts';
import { NOT_LINEARIZABLE } from '../linearizability/conflict-headline.ts';
import { formatClock } from '../core/numbers.ts';
import { type RichText, plainText, say } from '../core/parts.ts';
import { STATE_TEXT } from './state-text.ts';
import { whyLeaderIsIsolated } from './cluster-status.ts';
import { quorumStatusForServer, type ClusterView, type ServerView, serversOf, votersFor } from './cluster-view.ts';

/** JC-1: the configuration whose votes or replies are counted. Screen readers can't pronounce C_old. */
const ofGroup = (group: QuorumStatus['group']): string => (group === undefined ? '' : ` in the ${group} configuration`);

const votesOf = ({ agreed, needed, group }: QuorumStatus, noun: 'vote' | 'pre-vote'): string =>
  `${STATE_TEXT.votesNeeded({ agreed, needed }, noun)}${ofGroup(group)}`;

export const SPOKEN_TEXT = {
  servers: STATE_TEXT.servers,
  time: (seconds: string, playing: boolean): string =>
    `The simulation is ${playing ? 'playing' : 'paused'} at ${seconds} seconds.`,
  branch: (number: number, name: string): string => `Branch ${number}: ${name}.`,
  knownUpTo: (seconds: string): string => `The run is recorded up to ${seconds} seconds.`,
  byHand: 'The clock is manual, so you choose each event.',
  highestTerm: (term: Term): string => `The highest term is ${term}.`,
  candidate: (id: ServerId, votes: QuorumStatus): string => `S${id} is a candidate and has ${votesOf(votes, 'vote')}.`,
  asksFirst: (id: ServerId, votes: QuorumStatus): string =>
    `S${id} is a pre-candidate and has ${votesOf(votes, 'pre-vote')}.`,
  heard: (id: ServerId, { agreed, of, needed, group }: QuorumStatus): string =>
    `S${id} has recently heard from ${agreed} of ${of} ${plural(of, 'voter', 'voters')}${ofGroup(group)} and needs ${needed} for a quorum.`,
  handsOver: (id: ServerId, to: ServerId): string => `S${id} is transferring leadership to S${to}.`,
  sends: (id: ServerId, to: ServerId, part: number, of: number): string =>
    `S${id} is sending snapshot chunk ${part} of ${of} to S${to}.`,
  leader: (id: ServerId, term: Term, stale: boolean, but: '' | 'is paused' | 'can’t commit new entries'): string =>
    `S${id} is ${stale ? 'still acting as' : 'the'} leader of term ${term}${but && ` but ${but}`}.`,
  noLeader: 'There is no leader.',
  down: (ids: RichText, one: boolean): RichText => say`${ids} ${one ? 'is' : 'are'} down.`,
  paused: (ids: RichText, one: boolean): RichText => say`${ids} ${one ? 'is' : 'are'} paused.`,
  partition: (sides: readonly RichText[]): RichText =>
    say`The network is partitioned into ${sides.length} groups: ${sides.flatMap((side, i) => (i === 0 ? side : ['; ', ...side]))}.`,
  cuts: (count: number): string => `${count} ${plural(count, 'one-way link is', 'one-way links are')} cut.`,
  inFlight: (count: number): string =>
    count === 0 ? 'No messages are in flight.' : `${count} ${plural(count, 'message is', 'messages are')} in flight.`,
  safe: 'All safety properties hold.',
  unsafe: (properties: readonly string[]): string => `The run violates ${formatList(properties, 'and')}.`,
};
export type SpokenMessages = typeof SPOKEN_TEXT;

/** The state of the cluster in a few sentences. */
export function speakState(view: ClusterView, words: SpokenMessages = SPOKEN_TEXT): string {
  const all = serversOf(view);
  const highest = Math.max(0, ...all.map(({ currentTerm }) => currentTerm));
  const leaders = all.filter(({ status, role }) => status !== 'down' && role === 'leader');
  const candidates = all.filter(({ status, role }) => status === 'up' && role === 'candidate');
  const asking = all.filter(({ status, role }) => status === 'up' && role === 'preCandidate');
  const idsOf = (status: ServerView['status']) => all.filter((server) => server.status === status).map(({ id }) => id);
  const [down, paused] = [idsOf('down'), idsOf('paused')];
  const { sides, cuts } = view.network;
  const { branch, behind = 0 } = view;
  const votesFor = (server: ServerView) => quorumStatusForServer(view, server.id, votersFor(server));
  const inFlight = view.messages.length + view.messagesLeftOut;

  return [
    words.time(formatClock(view.clock), view.playing),
    ...(branch === undefined ? [] : [words.branch(branch.number, branch.name)]),
    ...(behind > 0 ? [words.knownUpTo(formatClock(view.clock + behind))] : []),
    ...(view.manual === true ? [words.byHand] : []),
    words.highestTerm(highest),
    ...candidates.map((server) => words.candidate(server.id, votesFor(server))),
    ...asking.map((server) => words.asksFirst(server.id, votesFor(server))),
    ...leaders.flatMap((server) => {
      const { id, status, currentTerm, heard, transferee = 0, sending = [] } = server;
      const but =
        status === 'paused' ? 'is paused' : whyLeaderIsIsolated(view, server) === '' ? '' : 'can’t commit new entries';
      return [
        words.leader(id, currentTerm, currentTerm < highest, but),
        ...(heard ? [words.heard(id, quorumStatusForServer(view, id, heard))] : []),
        ...(transferee === 0 ? [] : [words.handsOver(id, transferee)]),
        ...sending.map(({ to, part, of }) => words.sends(id, to, part, of)),
      ];
    }),
    ...(leaders.length === 0 && candidates.length === 0 ? [words.noLeader] : []),
    ...(down.length > 0 ? [plainText(words.down(words.servers(down), down.length === 1))] : []),
    ...(paused.length > 0 ? [plainText(words.paused(words.servers(paused), paused.length === 1))] : []),
    ...(sides.length > 1 ? [plainText(words.partition(sides.map(words.servers)))] : []),
    ...(sides.length < 2 && cuts.length > 0 ? [words.cuts(cuts.length)] : []),
    words.inFlight(inFlight),
    view.violations.length === 0
      ? words.safe
      : words.unsafe([...new Set(view.violations.map(({ check }) => checkName(check)))]),
    ...(view.verdict?.kind === 'notLinearizable' ? [NOT_LINEARIZABLE] : []),
  ].join(' ');
}
