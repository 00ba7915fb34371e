/**
 * Runs the safety checks at the end of every event and keeps the ghost state up to date. Most events change nothing
 * relevant and cost only a comparison. The order matters: first leadership and logs, then the entries that have become
 * committed as a result, then each server's commitIndex and applied entries.
 */
import { entryAt, lastIndex, type Log, sameEntry, snapshotOf, termAt } from '../../raft/core/log.ts';
import { agreedIndex } from '../../raft/core/quorum.ts';
import { configurationOf, majorityOf } from '../../raft/core/configuration.ts';
import type { AppendEntriesResponse } from '../../raft/core/messages.ts';
import type { Index, Server, ServerId } from '../../raft/core/types.ts';
import type { SimNode } from '../state/node.ts';
import { appendItem } from '../util/append-only-list.ts';
import { type CheckId, EventMark, NO_EVENT, type Violation } from '../state/types.ts';
import type { World } from '../state/world.ts';
import {
  beginLeadership,
  endLeadership,
  type Ghost,
  type LeaderGhost,
  leaderGhost,
  recordEntry,
  type CommittedRecord,
} from '../state/ghost.ts';
import { applyOrder } from './apply-order.ts';
import { commitRule } from './commit-rule.ts';
import { electionSafety } from './election-safety.ts';
import type { CheckHooks, ServerChange } from './hooks.ts';
import { leaderAppendOnly } from './leader-append-only.ts';
import { leaderCompleteness } from './leader-completeness.ts';
import { logMatching } from './log-matching.ts';
import { stateMachineSafety } from './state-machine-safety.ts';

/** The violations of one event are reported in this order. */
const HOOKS = Object.values({
  electionSafety,
  leaderAppendOnly,
  logMatching,
  leaderCompleteness,
  stateMachineSafety,
  commitRule,
  applyOrder,
} satisfies Record<CheckId, CheckHooks>);

const ELECTED_HOOKS = HOOKS.flatMap(({ elected }) => elected ?? []);
const LOG_CHANGED_HOOKS = HOOKS.flatMap(({ logChanged }) => logChanged ?? []);
const SNAPSHOT_CHANGED_HOOKS = HOOKS.flatMap(({ snapshotChanged }) => snapshotChanged ?? []);
const ENTRY_COMMITTED_HOOKS = HOOKS.flatMap(({ entryCommitted }) => entryCommitted ?? []);
const COMMIT_ADVANCED_HOOKS = HOOKS.flatMap(({ commitAdvanced }) => commitAdvanced ?? []);
const APPLIED_HOOKS = HOOKS.flatMap(({ applied }) => applied ?? []);

/** Further violations would add no information, so they are not recorded. */
const MAX_VIOLATIONS = 200;

/** Records the servers' starting logs in the ghost state. Call this before the first event. */
export function checkStartingLogs(world: World, ghost: Ghost): void {
  for (const { id, server, durable } of world.nodes) {
    ghost.durable[id] = durable;
    const { log } = server.persistent;
    for (let index = 1; index <= lastIndex(log); index++) recordEntry(ghost, entryAt(log, index)!, id, NO_EVENT);
  }
}

/**
 * Records a successful AppendEntries reply to the leader `to`. It is called when the reply is sent, so the entries are
 * durable.
 */
export function recordAcknowledgment(
  ghost: Ghost,
  { id }: SimNode,
  to: ServerId,
  { term, matchIndex }: AppendEntriesResponse,
): void {
  const leader = leaderGhost(ghost, to, term);
  // `seen` is the index up to which each server's acknowledgments have been examined.
  if (leader !== undefined && matchIndex > leader.seen[id]!) ghost.acknowledgements.push(to, term, matchIndex);
}

/**
 * Checks the changes at `node` since the last call in this event, or since the event began. It runs at the end of every
 * event, and also within an event before entries are compacted or when the configuration may change.
 */
export function checkServer(world: World, ghost: Ghost, node: SimNode): void {
  const before = ghost.lastCheckedState ?? world.draft.before!;
  ghost.lastCheckedState = node.server;
  checkChangeSince(world, ghost, node, before);
}

function checkChangeSince(world: World, ghost: Ghost, node: SimNode, before: Server): void {
  const after = node.server;
  const durableChanged = node.durable !== ghost.durable[node.id];
  const hasAcknowledgments = ghost.acknowledgements.length > 0;
  // During a membership change, the server is checked before its effects run, so it applies entries after that check.
  const hasAppliedEntries = ghost.applications.length > 0;
  if (
    !durableChanged &&
    !hasAcknowledgments &&
    !hasAppliedEntries &&
    (before === after || isIrrelevantChange(before, after))
  )
    return;
  const change = changeOf(world, ghost, node.id, before, after);
  if (before !== after) {
    checkRole(change, world);
    checkLog(change);
    const snapshot = snapshotOf(after.persistent.log);
    // A restart may reload an older snapshot, which is not a step of the protocol.
    if (snapshot !== null && snapshot !== before.persistent.log.base && world.draft.command?.name !== 'restart') {
      for (const hook of SNAPSHOT_CHANGED_HOOKS) hook(change, snapshot);
    }
  }
  // A server that was already a leader or follower in this term may be elected with entries of the term in its log.
  const roleChanged = before.volatile.role.name !== after.volatile.role.name;
  if (durableChanged || roleChanged) countOwnCopy(change, node);
  if (hasAcknowledgments) countAcknowledgments(change, node);
  if (before !== after) checkConfiguration(change, world);
  if (after.volatile.commitIndex > before.volatile.commitIndex) checkCommitIndex(change);
  if (hasAppliedEntries) checkAppliedEntries(change);
}

/** Whether the change affects only state that no check depends on, such as a leader's matchIndex. */
function isIrrelevantChange({ persistent, volatile }: Server, after: Server): boolean {
  return (
    persistent === after.persistent &&
    volatile.role.name === after.volatile.role.name &&
    volatile.commitIndex === after.volatile.commitIndex &&
    volatile.lastApplied === after.volatile.lastApplied
  );
}

function changeOf(world: World, ghost: Ghost, server: number, before: Server, after: Server): ServerChange {
  const event = world.events;
  return {
    ghost,
    server,
    before,
    after,
    event,
    report: (check, details) => {
      addViolation(world, { check, event, ...details });
    },
  };
}

function addViolation(world: World, violation: Violation): void {
  const { items, length } = world.violations;
  const { check, index, term, servers } = violation;
  const isDuplicate = items.some(
    (other, i) =>
      i < length &&
      other.check === check &&
      other.index === index &&
      other.term === term &&
      other.servers[0] === servers[0] &&
      other.servers[1] === servers[1],
  );
  if (isDuplicate || length === MAX_VIOLATIONS) return;
  world.violations = appendItem(world.violations, violation);
  world.draft.marks |= EventMark.violation;
}

function checkRole(change: ServerChange, world: World): void {
  const { ghost, before, after, server, event } = change;
  const termLedBefore = before.volatile.role.name === 'leader' ? before.persistent.currentTerm : 0;
  const termLedAfter = after.volatile.role.name === 'leader' ? after.persistent.currentTerm : 0;
  if (termLedBefore === termLedAfter) return;
  if (termLedBefore !== 0) {
    const leader = leaderGhost(ghost, server, termLedBefore);
    if (leader !== undefined) endLeadership(ghost, leader);
  }
  if (termLedAfter === 0) return;
  for (const hook of ELECTED_HOOKS) hook(change);
  beginLeadership(ghost, after, configurationOf(after, world.options), event);
}

function checkLog(change: ServerChange): void {
  const { ghost, before, after, server, event } = change;
  const { log } = after.persistent;
  if (log === before.persistent.log) return;
  const firstChangedIndex = firstDifference(before.persistent.log, log);
  for (const hook of LOG_CHANGED_HOOKS) hook(change, firstChangedIndex);
  for (let index = firstChangedIndex; index <= lastIndex(log); index++)
    recordEntry(ghost, entryAt(log, index)!, server, event);
  // `verified` is the index up to which the log is known to match `ledger`, the list of committed entries.
  if (firstChangedIndex <= ghost.verified[server]!) ghost.verified[server] = firstChangedIndex - 1;
  if (after.volatile.role.name !== 'leader') return;
  const leader = leaderGhost(ghost, server, after.persistent.currentTerm);
  if (leader !== undefined) leader.log = log;
}

/**
 * Returns the first index at which two versions of a server's log differ. Logs that share their array differ only in
 * length. Compacting entries is not a difference, but entries that reappear after a restart are.
 */
function firstDifference(before: Log, after: Log): Index {
  if (before.entries === after.entries) return after.base.index + Math.min(before.length, after.length) + 1;
  if (after.base.index < before.base.index) return after.base.index + 1;
  const lastSharedIndex = Math.min(lastIndex(before), lastIndex(after));
  let index = after.base.index + 1;
  while (index <= lastSharedIndex && entryAt(before, index) === entryAt(after, index)) index++;
  return index;
}

/** The leader's own replica counts as soon as it is on disk (PS-3). */
function countOwnCopy(change: ServerChange, { id, durable }: SimNode): void {
  change.ghost.durable[id] = durable;
  const leader = leaderGhost(change.ghost, id, durable.currentTerm);
  if (leader !== undefined) countCopy(change, leader, id, 0, lastIndex(durable.log), durable.log);
}

function countAcknowledgments(change: ServerChange, { id, durable }: SimNode): void {
  const { ghost } = change;
  // Each acknowledgment is three numbers: the leader, its term and matchIndex.
  for (let i = 0; i < ghost.acknowledgements.length; i += 3) {
    const leader = leaderGhost(ghost, ghost.acknowledgements[i]!, ghost.acknowledgements[i + 1]!)!;
    const acknowledgedIndex = Math.min(ghost.acknowledgements[i + 2]!, lastIndex(durable.log));
    const seen = leader.seen[id]!;
    leader.seen[id] = Math.max(seen, acknowledgedIndex);
    countCopy(change, leader, id, seen, acknowledgedIndex, durable.log);
  }
  ghost.acknowledgements = [];
}

/**
 * Counts an acknowledgment from `server` for the leader's entries up to `index`. Entries up to `seen` were examined
 * earlier. `durable` is the log on the server's disk.
 */
function countCopy(
  change: ServerChange,
  leader: LeaderGhost,
  server: ServerId,
  seen: Index,
  index: Index,
  durable: Log,
): void {
  const { acked } = leader;
  const known = Math.max(seen, acked[server]!);
  const lastReplica = lastCopy(leader, durable, known, index);
  if (lastReplica === known) return;
  acked[server] = lastReplica;
  commitMajorityEntries(change, leader);
}

/**
 * Recounts replicas when the leader's configuration changes (MC-2), because a smaller quorum may now suffice. This
 * includes a leader that has just stepped down after committing its own removal (MC-9).
 */
function checkConfiguration(change: ServerChange, { options, draft }: World): void {
  const { ghost, server, before, after } = change;
  const { currentTerm } = after.persistent;
  const wasLeader = before.volatile.role.name === 'leader' && before.persistent.currentTerm === currentTerm;
  const wasLeaderWithoutRestart = wasLeader && draft.command?.name !== 'restart';
  if (after.volatile.role.name !== 'leader' && !wasLeaderWithoutRestart) return;
  const leader = leaderGhost(ghost, server, currentTerm);
  const configuration = configurationOf(after, options);
  if (leader === undefined || leader.configuration === configuration) return;
  leader.configuration = configuration;
  commitMajorityEntries(change, leader);
}

function commitMajorityEntries(change: ServerChange, leader: LeaderGhost): void {
  const { term, log, committed } = leader;
  const majorityAckedIndex = majorityIndex(leader);
  if (majorityAckedIndex <= committed) return;
  leader.committed = majorityAckedIndex;
  for (let i = change.ghost.ledger.length + 1; i <= majorityAckedIndex; i++) {
    const entry = entryAt(log, i);
    if (entry === undefined) return;
    recordCommitted(change, { entry, committedIn: term, event: change.event, claimed: false });
  }
}

/**
 * Returns the highest index that a majority has acknowledged. Joint consensus needs both majorities (JC-1), even with a
 * broken rule.
 */
function majorityIndex({ configuration, acked, committed }: LeaderGhost): Index {
  const { voters, outgoing } = configuration;
  const newMajorityIndex = majorityIndexIn(acked, voters, committed);
  return outgoing.length === 0
    ? newMajorityIndex
    : Math.min(newMajorityIndex, majorityIndexIn(acked, outgoing, committed));
}

const majorityIndexIn = (acked: Int32Array, group: readonly ServerId[], committed: Index): Index =>
  agreedIndex(acked as unknown as readonly number[], group, majorityOf(group), committed);

/**
 * Returns the last index in (`known`, `index`] at which `durable` has the leader's own entry from its current term, or
 * `known` if there is none. Terms never decrease along a log, so an older term ends the search. An entry from another
 * leader of the same term doesn't count. Compacted entries are already committed, so they are skipped.
 */
function lastCopy({ term, log }: LeaderGhost, durable: Log, known: Index, index: Index): Index {
  const compactedIndex = Math.max(log.base.index, durable.base.index);
  for (let i = index; i > Math.max(known, compactedIndex) && termAt(durable, i) >= term; i--) {
    const entry = entryAt(log, i);
    if (entry?.term === term && sameEntry(entry, entryAt(durable, i)!)) return i;
  }
  return known;
}

function recordCommitted(change: ServerChange, record: CommittedRecord): void {
  const { ghost } = change;
  for (const hook of ENTRY_COMMITTED_HOOKS) hook(change, ghost.ledger.length + 1, record);
  ghost.ledger = appendItem(ghost.ledger, record);
}

/**
 * Checks a commitIndex that has advanced. Entries that it covers without being committed are recorded as `claimed`.
 */
function checkCommitIndex(change: ServerChange): void {
  const { ghost, server, after, event } = change;
  const { log, currentTerm } = after.persistent;
  const { commitIndex } = after.volatile;
  for (const hook of COMMIT_ADVANCED_HOOKS) hook(change);
  for (let index = ghost.ledger.length + 1; index <= commitIndex; index++) {
    const entry = entryAt(log, index);
    if (entry === undefined) break;
    recordCommitted(change, { entry, committedIn: currentTerm, event, claimed: true });
  }
  let verifiedIndex = Math.max(ghost.verified[server]!, log.base.index);
  while (verifiedIndex < commitIndex && isVerified(ghost, log, verifiedIndex + 1)) verifiedIndex++;
  ghost.verified[server] = verifiedIndex;
}

function isVerified({ ledger }: Ghost, log: Log, index: Index): boolean {
  const entry = entryAt(log, index);
  return entry !== undefined && index <= ledger.length && sameEntry(entry, ledger.items[index - 1]!.entry);
}

function checkAppliedEntries(change: ServerChange): void {
  const { ghost, server, event } = change;
  for (const { entry, content, expected } of ghost.applications) {
    for (const hook of APPLIED_HOOKS) hook(change, entry, expected);
    if (entry.index === ghost.applied.length + 1) {
      ghost.applied = appendItem(ghost.applied, { entry, content, server, event });
    }
  }
  ghost.applications = [];
}
