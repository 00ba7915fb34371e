/** Chooses the status lines for a server, and for a side of a partition. */
import type { LabelSlot } from '../../../geometry/stage/server-labels.ts';
import { pendingElection } from '../../../components/quorum/pending-decisions.ts';
import {
  formatClock,
  leaderCommitProgress,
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

/** Returns a server's main label. Being down, paused or a non-voter takes priority over the role. */
export function roleLabel(server: ServerState, cluster: StageCluster, lines: LabelSlot['lines']): string {
  if (server.status === 'down') return stageText.down;
  // A stalled server is paused, but its clock keeps running.
  if (server.status === 'paused') return server.stalled ? stageText.stalled : stageText.paused;
  const standing = membershipLabel(server, cluster);
  if (standing !== '') return standing;
  // A slot with only one line is also narrow.
  return lines === 1 && server.role === 'preCandidate' ? stageText.preVote : stageText.role[server.role];
}

/** Inputs for the status lines that don't come from the server's own state. */
export interface ServerStatusContext {
  /** The current time, used for leases. */
  readonly now?: number;
  /** The number of status lines that fit in the label slot. */
  readonly lines?: 1 | 2;
  /** How many servers have recently replied to this leader, or undefined without CheckQuorum. */
  readonly heard?: number | undefined;
  /** The candidates that this server ignores because of leader stickiness. */
  readonly ignores?: readonly number[];
  /** The label that this server's incoming snapshot already has on its link, if any. */
  readonly note?: { readonly isBrief: boolean } | undefined;
}

/** Alternative texts, longest first. The first that fits is shown. */
type Line = readonly string[];

/** Returns a server's main status line and a secondary line. Either may be empty. */
export function serverStatusLines(
  server: ServerState,
  cluster: StageCluster,
  context: ServerStatusContext = {},
): readonly [Line, Line] {
  const [line, secondLine] = roleLines(server, cluster, context);
  const [firstReadLine, secondReadLine] = readStatusLines(server, context.now ?? 0);
  if (!firstReadLine) return [line, secondLine];
  // `votes` is empty unless the server is a candidate or a pre-candidate.
  const isBusy = server.status !== 'up' || server.votes.length > 0;
  if (isBusy) return [line, firstReadLine];
  // The read status takes one line, so get the one-line form of the role's status.
  const [shortRoleLine] = roleLines(server, cluster, { ...context, lines: 1 });
  return secondReadLine || context.lines !== 2 ? [firstReadLine, secondReadLine ?? []] : [shortRoleLine, firstReadLine];
}

function roleLines(server: ServerState, cluster: StageCluster, context: ServerStatusContext): readonly [Line, Line] {
  // `since` is when the status last changed, and `inbox` counts the messages queued at a paused server.
  const { status, role, since, inbox, snapshotIndex } = server;
  if (status === 'down') return [stageText.crashedAt(`${formatClock(since)} s`), []];
  if (status === 'paused') return [stageText.pausedSince(`${formatClock(since)} s`, inbox), []];
  if (role === 'preCandidate') return [stageText.preVoteFor(server.currentTerm + 1), []];
  const standing = membershipLine(server, cluster);
  const { total, needed } = quorumAt(cluster, server.id);
  if (role === 'candidate') return [votesLine(server, cluster), standing];
  const logStart = snapshotIndex === 0 ? [] : stageText.logBegins(snapshotIndex + 1);
  const { ignores = [], heard } = context;
  if (role === 'follower') {
    const line = followerLine(server, cluster, context);
    const secondLine = ignores.length > 0 ? stageText.ignores(ignores) : logStart;
    if (standing.length === 0) return [line, secondLine];
    return [standing, tokenStyleOf(server) ? stageText.standing.notVoting : secondLine];
  }
  // The target of a leadership transfer, or 0 for none.
  const { transferee = 0 } = server;
  if (heard === undefined) {
    const line = transferee === 0 ? leaderLine(server, cluster) : stageText.transferring(transferee);
    // The group captions already show the counts for C_old and C_new.
    if (isJoint(cluster)) return [standing, isCommitting(server, cluster) ? stageText.needsBoth : []];
    return standing.length === 0 ? [line, logStart] : [standing, line];
  }
  // Each check restarts the count (CQ-2), so a low count is no problem if a majority can still reply.
  const isStillCounting = heard < needed && whyLeaderIsIsolated(cluster, server) === '';
  const countLine = isStillCounting ? stageText.newCount(heard, total) : stageText.quorumCount(heard, total, needed);
  if (transferee !== 0) return [stageText.transferring(transferee), countLine];
  if (isCommitting(server, cluster)) return [leaderLine(server, cluster), countLine];
  if (context.lines !== 2) return [countLine, []];
  return isStillCounting ? stageText.newCountLines(heard, total) : stageText.quorumCountLines(heard, total, needed);
}

/** Returns a candidate's vote count, separately for C_old and C_new during joint consensus. */
function votesLine(server: ServerState, cluster: StageCluster): Line {
  const { configuration, agreed } = pendingElection(cluster, server);
  if (configuration.outgoing.length === 0) return stageText.votes(agreed.length, quorumAt(cluster, server.id).needed);
  const [oldVotes, newVotes] = quorumRows(configuration, agreed).map((row) => row.agreed.length);
  return stageText.votesOfBoth(oldVotes!, newVotes!);
}

const isJoint = ({ members }: StageCluster): boolean => members.now.outgoing.length > 0;

/** Whether a leader that can reach a majority has an entry that it hasn't committed yet. */
const isCommitting = (server: ServerState, cluster: StageCluster): boolean =>
  whyLeaderIsIsolated(cluster, server) === '' && leaderCommitProgress(cluster, server).needs !== 'nothing';

function leaderLine(server: ServerState, cluster: StageCluster): Line {
  if (whyLeaderIsIsolated(cluster, server) !== '')
    return isOvertaken(server, cluster) ? stageText.staleAndIsolated : stageText.cannotCommit;
  const progress = leaderCommitProgress(cluster, server);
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

/**
 * Returns the snapshot that is being sent to a server and how many chunks have arrived, or undefined if there is none.
 */
export function snapshotInFlightTo(server: ServerState, cluster: Pick<StageCluster, 'servers' | 'network'>) {
  const { id, currentTerm, receiving, snapshotIndex } = server;
  const leader = cluster.servers.find((other) => other?.sending && other.currentTerm >= currentTerm);
  const transfer = leader?.sending?.find(({ to }) => to === id);
  if (!leader || !transfer || server.status === 'down' || isCut(cluster, leader.id, id)) return undefined;
  // `last` is the snapshot's last index, and `part` is the current chunk. Sizes are in characters.
  const { last, part, of: total, size } = transfer;
  const receivedChunks = receiving?.last === last ? Math.ceil(receiving.size / size) : 0;
  return { from: leader.id, last, part, total, arrived: snapshotIndex >= last ? total : receivedChunks };
}

function followerLine(server: ServerState, cluster: StageCluster, { note, lines }: ServerStatusContext): Line {
  const { leaderId, votedFor, currentTerm, id } = server;
  const leader = cluster.servers[leaderId];
  const snapshot = snapshotInFlightTo(server, cluster);
  if (snapshot) {
    const { last, part, total } = snapshot;
    if (note?.isBrief === false) return stageText.logEnds(server.lastIndex);
    // The chunks are already drawn next to the link, or on the second line.
    return note || lines === 2 ? stageText.getsSnapshot(last) : stageText.getsChunk(part, total);
  }
  const hearsLeader =
    leader?.role === 'leader' &&
    leader.status === 'up' &&
    leader.currentTerm === currentTerm &&
    !isCut(cluster, leaderId, id);
  if (hearsLeader) return stageText.following(leaderId);
  if (currentTerm < highestTerm(cluster)) return stageText.stillIn(currentTerm);
  if (leaderId !== 0) return stageText.lost(leaderId);
  return votedFor !== 0 && votedFor !== id ? stageText.votedFor(votedFor) : stageText.waitingForLeader;
}

/**
 * Whether some server has a higher term. That doesn't depose the leader by itself, because candidates on a minority
 * side keep increasing their terms.
 */
function isOvertaken(leader: ServerState, cluster: StageCluster): boolean {
  return leader.currentTerm < highestTerm(cluster);
}

function highestTerm({ servers }: StageCluster): number {
  return Math.max(0, ...servers.slice(1).map(({ currentTerm }) => currentTerm));
}

/** Describes whether one side of a partition can elect a leader and commit. */
export function partitionSideLine(side: readonly number[], cluster: StageCluster): string {
  const runningServers = side.map((id) => cluster.servers[id]!).filter(({ status }) => status === 'up');
  const leader = runningServers
    .filter(({ role }) => role === 'leader')
    .sort((a, b) => b.currentTerm - a.currentTerm)[0];
  // Each server uses its own configuration, which may differ from the newest leader's.
  if (leader && whyLeaderIsIsolated(cluster, leader) === '') return stageText.side.leads(leader.id);
  if (shortfallOf(quorumStatusForCluster(cluster, side)) > 0) {
    if (leader) return stageText.side.stillLeads(leader.id);
    return runningServers.some((server) => canWin(cluster, server)) ? stageText.side.canElect : stageText.side.cannot;
  }
  const runningQuorum = quorumStatusForCluster(
    cluster,
    runningServers.map(({ id }) => id),
  );
  const shortfall = shortfallOf(runningQuorum);
  if (shortfall > 0) return stageText.side.needs(shortfall);
  if (leader && !isOvertaken(leader, cluster)) return stageText.side.stillLeads(leader.id);
  const lacksQuorum = ({ id }: ServerState) =>
    shortfallOf(quorumStatusForServer(cluster, id, serverReachability(cluster, id).responding)) > 0;
  if (runningServers.every(lacksQuorum)) return stageText.side.cannot;
  return runningQuorum.agreed === runningQuorum.needed && side.length > 3
    ? stageText.side.canElectIfAll(runningQuorum.needed)
    : stageText.side.canElect;
}

const shortfallOf = ({ agreed, needed }: ReturnType<typeof quorumStatusForCluster>): number =>
  Math.max(0, needed - agreed);
