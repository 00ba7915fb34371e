/** Why a leader does not have an acknowledgement, in the true state of the world. */
import { lastIndex, termAt } from '../../../raft/core/log.ts';
import { roundsOf } from '../../../raft/replication/heartbeat-rounds.ts';
import type { Index, Persistent, Term } from '../../../raft/core/types.ts';
import type { Envelope } from '../../../sim/state/envelope.ts';
import { messagesInFlight, messagesWaiting } from '../../../sim/network/network.ts';
import type { DiskWrite, SimNode } from '../../../sim/state/node.ts';
import type { Micros } from '../../../sim/state/types.ts';
import { isCut, type World } from '../../../sim/state/world.ts';
import { leaderStateOf } from '../lookup/leaders.ts';
import { logMatchesAt } from '../lookup/events.ts';
import type { MissingCopy, MissingCopyReason } from '../types.ts';

export interface WaitReason<Because extends string = MissingCopyReason> {
  readonly because: Because;
  readonly at: Micros;
}

/** Why `leader` has not heard that `node` holds its entry `index`. */
export const diagnoseMissingCopy = (world: World, leader: SimNode, node: SimNode, index: Index): MissingCopy => ({
  server: node.id,
  ...whyNotAcknowledged(world, leader, node, index),
});

function whyNotAcknowledged(world: World, leader: SimNode, node: SimNode, index: Index): WaitReason {
  if (node.id === leader.id) return diskWriteWait(world, node, index) ?? indefiniteWait('notSent');
  const { currentTerm, log } = leader.server.persistent;
  const acknowledges = (body: Envelope['body']) =>
    (body.type === 'AppendEntriesResponse' && body.term === currentTerm && body.success && body.matchIndex >= index) ||
    (body.type === 'InstallSnapshotResponse' &&
      body.term === currentTerm &&
      body.installed &&
      body.lastIncludedIndex >= index);
  const obstacle = whyNotHeard(world, leader, node, acknowledges);
  if (obstacle !== null) return obstacle;
  const isThere = logMatchesAt(node.server.persistent.log, index, termAt(log, index));
  const written = isThere ? diskWriteWait(world, node, index) : null;
  if (written !== null) return written;
  const request = nextArrivalTime(world, leader, node, (envelope) => {
    return reaches(envelope, currentTerm, index) && fits(node, envelope);
  });
  if (request !== null) return { because: 'onItsWay', at: request };
  const differs = whyDiffering(leader, node);
  if (differs !== null) return differs;
  const hasLeft = leaderStateOf(leader)!.sentIndex[node.id]! >= index && leader.held.every(({ to }) => to !== node.id);
  return indefiniteWait(hasLeft ? 'lost' : 'notSent');
}

/** RI-3: why `leader` has no answer of `node` to this round of heartbeats, or a later one. */
export function whyNoHeartbeatResponse(world: World, leader: SimNode, node: SimNode, round: number): WaitReason {
  const { currentTerm, log } = leader.server.persistent;
  const counts = (body: Envelope['body']) => 'round' in body && body.term === currentTerm && body.round >= round;
  const obstacle = whyNotHeard(world, leader, node, counts);
  if (obstacle !== null) return obstacle;
  const request = nextArrivalTime(world, leader, node, ({ body }) => counts(body));
  if (request !== null) return { because: 'onItsWay', at: request };
  if (leaderStateOf(leader)!.nextIndex[node.id]! <= log.base.index) return indefiniteWait('snapshotFirst');
  return indefiniteWait(roundsOf(leader.server).round < round ? 'laterRound' : 'lost');
}

/** Such an answer is coming, or none can; null where that depends on what the leader sends. */
function whyNotHeard(
  world: World,
  leader: SimNode,
  node: SimNode,
  counts: (body: Envelope['body']) => boolean,
): WaitReason | null {
  // What it has said counts, whatever has become of it since.
  const answer = nextArrivalTime(world, node, leader, ({ body }) => counts(body));
  if (answer !== null) return { because: 'answerOnItsWay', at: answer };
  const isHeard = !isCut(world, node.id, leader.id);
  const answerWaits = node.held.find(({ to, message }) => to === leader.id && message !== null && counts(message));
  if (node.status === 'up' && isHeard && answerWaits !== undefined)
    return writtenBy(world, node, ({ write }) => write >= answerWaits.after);
  const unreached = whyUnreached(world, leader, node);
  if (unreached !== null) return unreached;
  if (node.server.persistent.currentTerm > leader.server.persistent.currentTerm) return indefiniteWait('newerTerm');
  return isHeard ? null : indefiniteWait('unheard');
}

/** Why `node` has not heard from `leader`, which knows it, that its entry `index` is committed. */
export function whyCommitUnknown(world: World, leader: SimNode, node: SimNode, index: Index): MissingCopy {
  if (leader.status !== 'up') return { server: leader.id, ...indefiniteWait(leader.status) };
  return { server: node.id, ...whyNoNews(world, leader, node, index) };
}

function whyNoNews(world: World, leader: SimNode, node: SimNode, index: Index): WaitReason {
  const unreached = whyUnreached(world, leader, node);
  if (unreached !== null) return unreached;
  const { currentTerm } = leader.server.persistent;
  if (node.server.persistent.currentTerm > currentTerm) return indefiniteWait('newerTerm');
  const news = nextArrivalTime(world, leader, node, (envelope) => {
    const { body } = envelope;
    const tells = body.type === 'AppendEntriesRequest' && body.leaderCommit >= index;
    return tells && reaches(envelope, currentTerm, index) && fits(node, envelope);
  });
  if (news !== null) return { because: 'onItsWay', at: news };
  const differs = whyDiffering(leader, node);
  if (differs !== null) return isCut(world, node.id, leader.id) ? indefiniteWait('unheard') : differs;
  return { because: 'nextRound', at: world.manual ? Infinity : leader.heartbeat.deadline };
}

export const indefiniteWait = <Because extends string>(because: Because): WaitReason<Because> => ({
  because,
  at: Infinity,
});

/** Why nothing that is sent gets there, whatever it is. */
function whyUnreached(world: World, sender: SimNode, node: SimNode): WaitReason | null {
  if (node.status !== 'up') return indefiniteWait(node.status);
  return isCut(world, sender.id, node.id) ? indefiniteWait('cut') : null;
}

/** The disk is still writing what the server has at `index` of its log, or for 0 its term and vote. */
export function diskWriteWait(world: World, node: SimNode, index: Index): WaitReason<'writing'> | null {
  const { currentTerm, votedFor, log } = node.server.persistent;
  const has = (disk: Persistent) =>
    index === 0
      ? disk.currentTerm === currentTerm && disk.votedFor === votedFor
      : termAt(disk.log, index) === termAt(log, index);
  if (has(node.durable) || !node.writes.some(({ persistent }) => has(persistent))) return null;
  return writtenBy(world, node, ({ persistent }) => has(persistent));
}

/** Until the first such write is over; one that waits to be heard of by its server is. */
function writtenBy(
  { manual, now }: World,
  { writes }: SimNode,
  is: (write: DiskWrite) => boolean,
): WaitReason<'writing'> {
  const write = writes.find(is);
  return { because: 'writing', at: manual ? Infinity : (write?.dueAt ?? now) };
}

/** When the first such message arrives; null when none will. One that is doomed is lost already. `from` null: anybody's. */
export function nextArrivalTime(
  world: World,
  from: SimNode | null,
  to: SimNode,
  is: (envelope: Envelope) => boolean,
): Micros | null {
  const flying = messagesInFlight(world).filter(({ fate }) => fate !== 'lose');
  const waits = to.status === 'paused' ? Infinity : world.now;
  const times = [
    ...flying.map((envelope) => ({ envelope, at: envelope.deliverAt })),
    ...messagesWaiting(world, to).map((envelope) => ({ envelope, at: waits })),
  ];
  const found = times.filter(({ envelope }) => {
    return (from === null || envelope.from === from.id) && envelope.to === to.id && is(envelope);
  });
  return found.length === 0 ? null : Math.min(...found.map(({ at }) => at));
}

/** Whoever accepts it agrees with the leader up to `index`, with or without new entries (AE-7). */
function reaches({ body }: Envelope, currentTerm: Term, index: Index): boolean {
  if (body.type !== 'AppendEntriesRequest' || body.term !== currentTerm) return false;
  return body.prevLogIndex + body.entries.length >= index;
}

function fits({ server }: SimNode, { body }: Envelope): boolean {
  return (
    body.type === 'AppendEntriesRequest' && logMatchesAt(server.persistent.log, body.prevLogIndex, body.prevLogTerm)
  );
}

/** AE-2: whether the server refuses what the leader sends it next. No leader steps back behind what was confirmed. */
function whyDiffering(leader: SimNode, node: SimNode): WaitReason | null {
  const { nextIndex, matchIndex } = leaderStateOf(leader)!;
  const index = nextIndex[node.id]! - 1;
  const own = node.server.persistent.log;
  const { log } = leader.server.persistent;
  if (index < log.base.index) return indefiniteWait('snapshotFirst');
  if (index <= lastIndex(own) && logMatchesAt(own, index, termAt(log, index))) return null;
  return indefiniteWait(index > matchIndex[node.id]! ? 'mismatch' : 'lacksConfirmed');
}
