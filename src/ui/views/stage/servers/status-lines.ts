/** What matters now about one server, or about one side of a partition, in one line. */
import type { LabelSlot } from '../../../geometry/stage/server-labels.ts';
import { pendingElection } from '../../../components/quorum/pending-decisions.ts';
import {
  formatClock,
  progressOfLeader,
  quorumRows,
  serverReachability,
  whyLeaderIsIsolated,
} from '../../../../narration/index.ts';
import { canWin } from '../../../../narration/state/cluster-status.ts';
import { quorumStatusForServer, quorumStatusForCluster, isCut } from '../../../../narration/state/cluster-view.ts';
import type { ServerState, State } from '../../../store/index.ts';
import { readStatusLines } from './read-status-lines.ts';
import { tokenStyleOf, quorumAt, membershipLine, membershipLabel } from './membership-status.ts';
import { stageText } from '../text.ts';

export type StageCluster = Pick<State, 'servers' | 'size' | 'members' | 'network' | 'logs' | 'unsafe'>;

/** The role as a word; a server that is down or paused is that before anything else. */
export function roleLabel(server: ServerState, cluster: StageCluster, lines: LabelSlot['lines']): string {
  if (server.status === 'down') return stageText.down;
  if (server.status === 'paused') return server.stalled ? stageText.stalled : stageText.paused;
  const standing = membershipLabel(server, cluster);
  if (standing !== '') return standing;
  // Where there is but one line it is short, too.
  return lines === 1 && server.role === 'preCandidate' ? stageText.preVote : stageText.role[server.role];
}

/** What the stage knows of a server beside its own state. */
export interface ServerStatusContext {
  /** The present, for a lease. */
  readonly now?: number;
  /** Lines for which its slot has room. */
  readonly lines?: 1 | 2;
  /** How many have answered this leader lately; undefined: nobody is counted. */
  readonly heard?: number | undefined;
  /** Candidates that this loyal server does not answer. */
  readonly ignores?: readonly number[];
  /** What is told of the snapshot that it gets beside its link already: all, or its parts alone. */
  readonly note?: { readonly isBrief: boolean } | undefined;
}

/** A list of texts, the longest first: the one that fits is shown. */
type Line = readonly string[];

/** What matters most, and below it, where there is room, something more; [] for nothing. */
export function serverStatusLines(
  server: ServerState,
  cluster: StageCluster,
  around: ServerStatusContext = {},
): readonly [Line, Line] {
  const [line, more] = roleLines(server, cluster, around);
  const [first, second] = readStatusLines(server, around.now ?? 0);
  if (!first) return [line, more];
  const isBusy = server.status !== 'up' || server.votes.length > 0;
  if (isBusy) return [line, first];
  // A leader that counts answers needs both lines for that, or the short form.
  const [short] = roleLines(server, cluster, { ...around, lines: 1 });
  return second || around.lines !== 2 ? [first, second ?? []] : [short, first];
}

function roleLines(server: ServerState, cluster: StageCluster, around: ServerStatusContext): readonly [Line, Line] {
  const { status, role, since, inbox, snapshotIndex } = server;
  if (status === 'down') return [stageText.crashedAt(`${formatClock(since)} s`), []];
  if (status === 'paused') return [stageText.pausedSince(`${formatClock(since)} s`, inbox), []];
  if (role === 'preCandidate') return [stageText.preVoteFor(server.currentTerm + 1), []];
  const standing = membershipLine(server, cluster);
  const { of, needed } = quorumAt(cluster, server.id);
  if (role === 'candidate') return [votesLine(server, cluster), standing];
  const begins = snapshotIndex === 0 ? [] : stageText.logBegins(snapshotIndex + 1);
  const { ignores = [], heard } = around;
  if (role === 'follower') {
    const line = followerLine(server, cluster, around);
    const more = ignores.length > 0 ? stageText.ignores(ignores) : begins;
    if (standing.length === 0) return [line, more];
    return [standing, tokenStyleOf(server) ? stageText.standing.notVoting : more];
  }
  const { transferee = 0 } = server;
  if (heard === undefined) {
    const line = transferee === 0 ? leaderLine(server, cluster) : stageText.transferring(transferee);
    // The counts of both groups stand in the corners.
    if (isJoint(cluster)) return [standing, isCommitting(server, cluster) ? stageText.needsBoth : []];
    return standing.length === 0 ? [line, begins] : [standing, line];
  }
  // Each check begins a new count (CQ-2): a leader that a majority can answer has not lost it.
  const isYoung = heard < needed && whyLeaderIsIsolated(cluster, server) === '';
  const counted = isYoung ? stageText.newCount(heard, of) : stageText.quorumCount(heard, of, needed);
  if (transferee !== 0) return [stageText.transferring(transferee), counted];
  if (isCommitting(server, cluster)) return [leaderLine(server, cluster), counted];
  if (around.lines !== 2) return [counted, []];
  return isYoung ? stageText.newCountLines(heard, of) : stageText.quorumCountLines(heard, of, needed);
}

/** EL-3; while old and new members must both agree, the votes of each. */
function votesLine(server: ServerState, cluster: StageCluster): Line {
  const { configuration, agreed } = pendingElection(cluster, server);
  if (configuration.outgoing.length === 0) return stageText.votes(agreed.length, quorumAt(cluster, server.id).needed);
  const [before, after] = quorumRows(configuration, agreed).map((row) => row.agreed.length);
  return stageText.votesOfBoth(before!, after!);
}

const isJoint = ({ members }: StageCluster): boolean => members.now.outgoing.length > 0;

/** There is an entry for which copies or answers still come. */
const isCommitting = (server: ServerState, cluster: StageCluster): boolean =>
  whyLeaderIsIsolated(cluster, server) === '' && progressOfLeader(cluster, server).needs !== 'nothing';

function leaderLine(server: ServerState, cluster: StageCluster): Line {
  if (whyLeaderIsIsolated(cluster, server) !== '')
    return isOvertaken(server, cluster) ? stageText.staleAndIsolated : stageText.cannotCommit;
  const progress = progressOfLeader(cluster, server);
  switch (progress.needs) {
    case 'nothing':
      return server.commitIndex === 0 ? stageText.nothingCommitted : stageText.committed(server.commitIndex);
    case 'unknown':
      return stageText.uncommitted(server.lastIndex - server.commitIndex);
    case 'ownEntry':
      return stageText.needsOwnEntry;
    case 'copies':
      return stageText.replicas(progress.next.index, progress.next.agreed, progress.next.needed);
    case 'answers':
      return stageText.awaitsReplies(progress.next.index);
  }
}

/** The snapshot that is on its way to a server, and how many of its parts have arrived. */
export function snapshotInFlightTo(server: ServerState, cluster: Pick<StageCluster, 'servers' | 'network'>) {
  const { id, currentTerm, receiving, snapshotIndex } = server;
  const leader = cluster.servers.find((one) => one?.sending && one.currentTerm >= currentTerm);
  const sent = leader?.sending?.find(({ to }) => to === id);
  if (!leader || !sent || server.status === 'down' || isCut(cluster, leader.id, id)) return undefined;
  const { last, part, of, size } = sent;
  const got = receiving?.last === last ? Math.ceil(receiving.size / size) : 0;
  return { from: leader.id, last, part, of, arrived: snapshotIndex >= last ? of : got };
}

function followerLine(server: ServerState, cluster: StageCluster, { note, lines }: ServerStatusContext): Line {
  const { leaderId, votedFor, currentTerm, id } = server;
  const leader = cluster.servers[leaderId];
  const snapshot = snapshotInFlightTo(server, cluster);
  if (snapshot) {
    const { last, part, of } = snapshot;
    if (note?.isBrief === false) return stageText.logEnds(server.lastIndex);
    // Its parts stand beside the link, or below where there is room for two lines.
    return note || lines === 2 ? stageText.getsSnapshot(last) : stageText.getsChunk(part, of);
  }
  const hears =
    leader?.role === 'leader' &&
    leader.status === 'up' &&
    leader.currentTerm === currentTerm &&
    !isCut(cluster, leaderId, id);
  if (hears) return stageText.following(leaderId);
  if (currentTerm < highestTerm(cluster)) return stageText.stillIn(currentTerm);
  if (leaderId !== 0) return stageText.lost(leaderId);
  return votedFor !== 0 && votedFor !== id ? stageText.votedFor(votedFor) : stageText.waits;
}

/** A newer term runs somewhere. That alone ends nothing: candidates on a minority side count their terms up for ever. */
function isOvertaken(leader: ServerState, cluster: StageCluster): boolean {
  return leader.currentTerm < highestTerm(cluster);
}

function highestTerm({ servers }: StageCluster): number {
  return Math.max(0, ...servers.slice(1).map(({ currentTerm }) => currentTerm));
}

/** What one side of a partition can do now. */
export function partitionSideLine(side: readonly number[], cluster: StageCluster): string {
  const running = side.map((id) => cluster.servers[id]!).filter(({ status }) => status === 'up');
  const leader = running.filter(({ role }) => role === 'leader').sort((a, b) => b.currentTerm - a.currentTerm)[0];
  // Each server counts by its own configuration, which may differ from the one that the newest leader uses.
  if (leader && whyLeaderIsIsolated(cluster, leader) === '') return stageText.side.leads(leader.id);
  if (lackingIn(quorumStatusForCluster(cluster, side)) > 0) {
    if (leader) return stageText.side.stillLeads(leader.id);
    return running.some((server) => canWin(cluster, server)) ? stageText.side.canElect : stageText.side.cannot;
  }
  const here = quorumStatusForCluster(
    cluster,
    running.map(({ id }) => id),
  );
  const lacking = lackingIn(here);
  if (lacking > 0) return stageText.side.needs(lacking);
  if (leader && !isOvertaken(leader, cluster)) return stageText.side.stillLeads(leader.id);
  const isAlone = ({ id }: ServerState) =>
    lackingIn(quorumStatusForServer(cluster, id, serverReachability(cluster, id).responding)) > 0;
  if (running.every(isAlone)) return stageText.side.cannot;
  return here.agreed === here.needed && side.length > 3
    ? stageText.side.canElectIfAll(here.needed)
    : stageText.side.canElect;
}

const lackingIn = ({ agreed, needed }: ReturnType<typeof quorumStatusForCluster>): number =>
  Math.max(0, needed - agreed);
