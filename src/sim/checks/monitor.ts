/**
 * Runs the checks at the end of every event. Most events change nothing that a property speaks about; they cost a
 * comparison. The order matters: who leads and what the logs hold comes first, then what is thereby committed, then
 * what servers believe about it and do with it.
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

/** In the order in which they report the violations of one event. */
const HOOKS = Object.values({
  electionSafety,
  leaderAppendOnly,
  logMatching,
  leaderCompleteness,
  stateMachineSafety,
  commitRule,
  applyOrder,
} satisfies Record<CheckId, CheckHooks>);

const ELECTED = HOOKS.flatMap(({ elected }) => elected ?? []);
const LOG_CHANGED = HOOKS.flatMap(({ logChanged }) => logChanged ?? []);
const SNAPSHOT_CHANGED = HOOKS.flatMap(({ snapshotChanged }) => snapshotChanged ?? []);
const ROW_WRITTEN = HOOKS.flatMap(({ rowWritten }) => rowWritten ?? []);
const COMMIT_ADVANCED = HOOKS.flatMap(({ commitAdvanced }) => commitAdvanced ?? []);
const APPLIED = HOOKS.flatMap(({ applied }) => applied ?? []);

/** After so many violations nothing new is learnt from another one. */
const MAX_VIOLATIONS = 200;

/** The logs that servers start with, before the first event. */
export function checkStartingLogs(world: World, ghost: Ghost): void {
  for (const { id, server, durable } of world.nodes) {
    ghost.durable[id] = durable;
    const { log } = server.persistent;
    for (let index = 1; index <= lastIndex(log); index++) recordEntry(ghost, entryAt(log, index)!, id, NO_EVENT);
  }
}

/** A server tells `to` that their logs agree. Called when the answer leaves, so it is durable by now. */
export function noteAcknowledgement(
  ghost: Ghost,
  { id }: SimNode,
  to: ServerId,
  { term, matchIndex }: AppendEntriesResponse,
): void {
  const leader = leaderGhost(ghost, to, term);
  if (leader !== undefined && matchIndex > leader.seen[id]!) ghost.acknowledgements.push(to, term, matchIndex);
}

/**
 * Looks at what has happened at `node` since it was last looked at, or since its event began: at the end of the event, and
 * on the way where entries are about to go, or where who decides may change from step to step.
 */
export function checkServer(world: World, ghost: Ghost, node: SimNode): void {
  const before = ghost.watched ?? world.draft.before!;
  ghost.watched = node.server;
  checkChangeSince(world, ghost, node, before);
}

function checkChangeSince(world: World, ghost: Ghost, node: SimNode, before: Server): void {
  const after = node.server;
  const durableChanged = node.durable !== ghost.durable[node.id];
  const acknowledged = ghost.acknowledgements.length > 0;
  // During a membership change the server is watched before its effects run, so its applications arrive afterward.
  const applied = ghost.applications.length > 0;
  if (!durableChanged && !acknowledged && !applied && (before === after || isIrrelevantChange(before, after))) return;
  const change = changeOf(world, ghost, node.id, before, after);
  if (before !== after) {
    checkRole(change, world);
    checkLog(change);
    const snapshot = snapshotOf(after.persistent.log);
    // A restart may come back to an older one; that is no step of the protocol.
    if (snapshot !== null && snapshot !== before.persistent.log.base && world.draft.command?.name !== 'restart') {
      for (const look of SNAPSHOT_CHANGED) look(change, snapshot);
    }
  }
  // A leader that has led or followed in its term before begins with entries of that term.
  const roleChanged = before.volatile.role.name !== after.volatile.role.name;
  if (durableChanged || roleChanged) countOwnCopy(change, node);
  if (acknowledged) countAcknowledgements(change, node);
  if (before !== after) checkConfiguration(change, world);
  if (after.volatile.commitIndex > before.volatile.commitIndex) checkCommitIndex(change);
  if (applied) checkAppliedEntries(change);
}

/** What changed is a server's own book-keeping, such as a leader's matchIndex: no property speaks about it. */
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
    report: (check, found) => {
      addViolation(world, { check, event, ...found });
    },
  };
}

function addViolation(world: World, violation: Violation): void {
  const { items, length } = world.violations;
  const { check, index, term, servers } = violation;
  const known = items.some(
    (other, i) =>
      i < length &&
      other.check === check &&
      other.index === index &&
      other.term === term &&
      other.servers[0] === servers[0] &&
      other.servers[1] === servers[1],
  );
  if (known || length === MAX_VIOLATIONS) return;
  world.violations = appendItem(world.violations, violation);
  world.draft.marks |= EventMark.violation;
}

function checkRole(change: ServerChange, world: World): void {
  const { ghost, before, after, server, event } = change;
  const was = before.volatile.role.name === 'leader' ? before.persistent.currentTerm : 0;
  const is = after.volatile.role.name === 'leader' ? after.persistent.currentTerm : 0;
  if (was === is) return;
  if (was !== 0) {
    const leader = leaderGhost(ghost, server, was);
    if (leader !== undefined) endLeadership(ghost, leader);
  }
  if (is === 0) return;
  for (const look of ELECTED) look(change);
  beginLeadership(ghost, after, configurationOf(after, world.options), event);
}

function checkLog(change: ServerChange): void {
  const { ghost, before, after, server, event } = change;
  const { log } = after.persistent;
  if (log === before.persistent.log) return;
  const from = firstDifference(before.persistent.log, log);
  for (const look of LOG_CHANGED) look(change, from);
  for (let index = from; index <= lastIndex(log); index++) recordEntry(ghost, entryAt(log, index)!, server, event);
  if (from <= ghost.verified[server]!) ghost.verified[server] = from - 1;
  if (after.volatile.role.name !== 'leader') return;
  const leader = leaderGhost(ghost, server, after.persistent.currentTerm);
  if (leader !== undefined) leader.log = log;
}

/**
 * The first index at which two logs of a server differ. Those that share their array differ only behind an end; what the
 * new one covers with a snapshot is no difference, but what was covered and is there again (a restart) is news.
 */
function firstDifference(before: Log, after: Log): Index {
  if (before.entries === after.entries) return after.base.index + Math.min(before.length, after.length) + 1;
  if (after.base.index < before.base.index) return after.base.index + 1;
  const last = Math.min(lastIndex(before), lastIndex(after));
  let index = after.base.index + 1;
  while (index <= last && entryAt(before, index) === entryAt(after, index)) index++;
  return index;
}

/** The leader's own copy counts from the moment its disk has it (PS-3). */
function countOwnCopy(change: ServerChange, { id, durable }: SimNode): void {
  change.ghost.durable[id] = durable;
  const leader = leaderGhost(change.ghost, id, durable.currentTerm);
  if (leader !== undefined) countCopy(change, leader, id, 0, lastIndex(durable.log), durable.log);
}

function countAcknowledgements(change: ServerChange, { id, durable }: SimNode): void {
  const { ghost } = change;
  for (let i = 0; i < ghost.acknowledgements.length; i += 3) {
    const leader = leaderGhost(ghost, ghost.acknowledgements[i]!, ghost.acknowledgements[i + 1]!)!;
    const reached = Math.min(ghost.acknowledgements[i + 2]!, lastIndex(durable.log));
    const seen = leader.seen[id]!;
    leader.seen[id] = Math.max(seen, reached);
    countCopy(change, leader, id, seen, reached, durable.log);
  }
  ghost.acknowledgements = [];
}

/**
 * `server` has acknowledged the leader's entries up to `index`, of which those up to `seen` have been looked at before,
 * and `durable` says what of that is on its disk.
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
  const own = lastCopy(leader, durable, known, index);
  if (own === known) return;
  acked[server] = own;
  commitAgreed(change, leader);
}

/**
 * MC-2: who decides for a leader may change with its log, and fewer may be needed than before. One that has just resigned
 * because it is no member any more may have committed by that (MC-9).
 */
function checkConfiguration(change: ServerChange, { options, draft }: World): void {
  const { ghost, server, before, after } = change;
  const { currentTerm } = after.persistent;
  const led = before.volatile.role.name === 'leader' && before.persistent.currentTerm === currentTerm;
  const resigns = led && draft.command?.name !== 'restart';
  if (after.volatile.role.name !== 'leader' && !resigns) return;
  const leader = leaderGhost(ghost, server, currentTerm);
  const configuration = configurationOf(after, options);
  if (leader === undefined || leader.configuration === configuration) return;
  leader.configuration = configuration;
  commitAgreed(change, leader);
}

function commitAgreed(change: ServerChange, leader: LeaderGhost): void {
  const { term, log, committed } = leader;
  const agreed = majorityIndex(leader);
  if (agreed <= committed) return;
  leader.committed = agreed;
  for (let i = change.ghost.ledger.length + 1; i <= agreed; i++) {
    const entry = entryAt(log, i);
    if (entry === undefined) return;
    writeRow(change, { entry, committedIn: term, event: change.event, claimed: false });
  }
}

/** JC-1: while the members change, the old and the new ones need a majority each, whatever rule is off. */
function majorityIndex({ configuration, acked, committed }: LeaderGhost): Index {
  const { voters, outgoing } = configuration;
  const byNew = majorityIndexIn(acked, voters, committed);
  return outgoing.length === 0 ? byNew : Math.min(byNew, majorityIndexIn(acked, outgoing, committed));
}

const majorityIndexIn = (acked: Int32Array, group: readonly ServerId[], committed: Index): Index =>
  agreedIndex(acked as unknown as readonly number[], group, majorityOf(group), committed);

/**
 * The last entry of the leader's own term that `durable` holds as the leader does, from `index` back to `known`; mostly
 * the first one looked at. Terms never fall along a log, so an older one ends the search. Where a term has two leaders,
 * the entry of the other is no copy. What a snapshot covers is committed, so copies of it matter no more.
 */
function lastCopy({ term, log }: LeaderGhost, durable: Log, known: Index, index: Index): Index {
  const covered = Math.max(log.base.index, durable.base.index);
  for (let i = index; i > Math.max(known, covered) && termAt(durable, i) >= term; i--) {
    const entry = entryAt(log, i);
    if (entry?.term === term && sameEntry(entry, entryAt(durable, i)!)) return i;
  }
  return known;
}

function writeRow(change: ServerChange, row: CommittedRecord): void {
  const { ghost } = change;
  for (const look of ROW_WRITTEN) look(change, ghost.ledger.length + 1, row);
  ghost.ledger = appendItem(ghost.ledger, row);
}

/** What has no row by now is believed without cause: it gets a row that says so. */
function checkCommitIndex(change: ServerChange): void {
  const { ghost, server, after, event } = change;
  const { log, currentTerm } = after.persistent;
  const { commitIndex } = after.volatile;
  for (const look of COMMIT_ADVANCED) look(change);
  for (let index = ghost.ledger.length + 1; index <= commitIndex; index++) {
    const entry = entryAt(log, index);
    if (entry === undefined) break;
    writeRow(change, { entry, committedIn: currentTerm, event, claimed: true });
  }
  let verified = Math.max(ghost.verified[server]!, log.base.index);
  while (verified < commitIndex && isVerified(ghost, log, verified + 1)) verified++;
  ghost.verified[server] = verified;
}

function isVerified({ ledger }: Ghost, log: Log, index: Index): boolean {
  const entry = entryAt(log, index);
  return entry !== undefined && index <= ledger.length && sameEntry(entry, ledger.items[index - 1]!.entry);
}

function checkAppliedEntries(change: ServerChange): void {
  const { ghost, server, event } = change;
  for (const { entry, content, expected } of ghost.applications) {
    for (const look of APPLIED) look(change, entry, expected);
    if (entry.index === ghost.applied.length + 1) {
      ghost.applied = appendItem(ghost.applied, { entry, content, server, event });
    }
  }
  ghost.applications = [];
}
