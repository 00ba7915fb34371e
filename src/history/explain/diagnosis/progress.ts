/** What is missing where something has not happened: a commitment, the news of it, a leader. */
import { type Entry, lastIndex, NOOP } from '../../../raft/core/log.ts';
import { configurationOf, allVotersIn } from '../../../raft/core/configuration.ts';
import { hasRecentLeaderContact } from '../../../raft/roles/leader-stickiness.ts';
import type { Index, ServerId, Term } from '../../../raft/core/types.ts';
import {
  committedConflictIn,
  hasStored,
  holdersOf,
  entryHeldAt,
  isCommitted,
  willBeOverwritten,
  isFromStartingLogs,
  isInLog,
} from '../../../sim/analysis/commitment.ts';
import { quorumStatusAt, connectivityOf } from '../../../sim/analysis/connectivity.ts';
import { findElectionDeadlock } from '../../../sim/analysis/election-deadlock.ts';
import type { History } from '../../record/history.ts';
import type { SimNode } from '../../../sim/state/node.ts';
import { hasQuorum } from '../../../raft/core/quorum.ts';
import { reachabilityOf } from '../../../sim/analysis/reachability.ts';
import { isCut, nodeOf, type World } from '../../../sim/state/world.ts';
import { entrySafetyOf } from './entry-safety.ts';
import { isOnEveryServer } from './full-replication.ts';
import { indefiniteWait, diagnoseMissingCopy, whyCommitUnknown } from './missing-acks.ts';
import { candidacyOf, stillHearsLeader } from './missing-votes.ts';
import {
  clusterQuorumStatus,
  clusterVoters,
  whyLeaderIsStuck,
  leaderOf,
  leadersOf,
  progressOfLeader,
  leaderStateOf,
  replicatesTo,
} from '../lookup/leaders.ts';
import { whyEntryNeverArrived, whyCommitNeverArrived } from './past-messages.ts';
import type { Diagnosis, MissingCopy, MissingCopyReason } from '../types.ts';

/** What `server` waits for with an entry; null when it knows that the entry is committed. */
export function diagnoseCommit(history: History, server: ServerId, index: Index, term: Term): Diagnosis | null {
  const { world } = history;
  const node = nodeOf(world, server);
  const isIt = (one: Entry | undefined) => one?.term === term;
  const own = entryHeldAt(world, node.server.persistent.log, index);
  if (index <= node.server.persistent.log.base.index && (own === undefined || isIt(own)))
    return packed(world, node, index);
  if (isIt(own) && node.server.volatile.commitIndex >= index) return null;
  const log = [node, ...world.nodes]
    .flatMap((one) => [one.server.persistent.log, one.durable.log])
    .find((one) => isIt(entryHeldAt(world, one, index)));
  // Nobody has it any more.
  if (log === undefined) return notCommitted(history, leaderOf(world), { index, term, prevTerm: 0, payload: NOOP });
  const entry = entryHeldAt(world, log, index)!;
  if (isCommitted(world, entry)) return commitUnknown(history, node, entry);
  const other = committedConflictIn(world, log, index);
  if (other === index || willBeOverwritten(world, log, index))
    return { kind: 'superseded', index, term, other, stays: world.guaranteesVoid };
  const absence = notCommitted(history, leaderOf(world), entry);
  if (!isFromStartingLogs(world, entry)) return absence;
  // The entry may have been sent before the run began.
  const missing = absence.missing.filter(({ because }) => because !== 'notSent');
  return { ...absence, missing, safety: entrySafetyOf(world, index, term) };
}

/** Why a server cannot send an entry; null where it can. */
export function diagnoseUnsentEntry(world: World, server: ServerId, index: Index): Diagnosis | null {
  const node = nodeOf(world, server);
  return index <= node.server.persistent.log.base.index ? packed(world, node, index) : null;
}

/** SN-3: a snapshot stands for the entry, so whoever lacks it is sent that. */
function packed(world: World, node: SimNode, index: Index): Diagnosis {
  const { log } = node.server.persistent;
  const entry = entryHeldAt(world, log, index);
  const lacks = ({ status, durable, server }: SimNode) => {
    const other = status === 'down' ? durable.log : server.persistent.log;
    return entry === undefined ? lastIndex(other) < index : !isInLog(world, other, entry);
  };
  const leads = node.status === 'up' && leaderStateOf(node) !== null;
  return {
    kind: 'compacted',
    server: node.id,
    index,
    last: log.base.index,
    leads,
    missing: leads ? world.nodes.filter(lacks).map((other) => diagnoseMissingCopy(world, node, other, index)) : [],
  };
}

/** LT-1: what a transfer of leadership waits for; null where the server hands over to nobody. */
export function diagnoseTransfer(world: World, node: SimNode): Diagnosis | null {
  const leader = leaderStateOf(node);
  const to = leader?.extras.transferee ?? 0;
  if (leader === null || to === 0) return null;
  const last = lastIndex(node.server.persistent.log);
  const isLevel = leader.matchIndex[to] === last;
  return {
    kind: 'handsOver',
    leader: node.id,
    to,
    at: world.manual ? Infinity : node.election.deadline,
    missing: isLevel ? null : diagnoseMissingCopy(world, node, nodeOf(world, to), last),
  };
}

/** It is committed, and the server has not heard so. */
function commitUnknown(history: History, node: SimNode, entry: Entry): Diagnosis {
  const { world } = history;
  const { index, term } = entry;
  // One that is deposed and knows still tells its followers.
  const leader = leadersOf(world).find((one) => tells(world, one, node, entry)) ?? leaderOf(world);
  const about = { kind: 'commitUnknown' as const, server: node.id, index, term, ...leading(leader), own: 0 };
  if (leader === null || !isInLog(world, leader.server.persistent.log, entry)) {
    const lacking = clusterVoters(world).filter((other) => other !== node && !hasStored(world, other, entry));
    const missing = [
      whyCommitNeverArrived(history, node, index, term),
      ...lacking.map((one) => whyEntryNeverArrived(history, one, index, term)),
    ];
    return { ...about, blocked: leader === null ? 'noLeader' : 'leaderLacksIt', missing };
  }
  if (leader.server.volatile.commitIndex >= index) {
    const blocked = tells(world, leader, node, entry) ? '' : 'unreached';
    return { ...about, blocked, missing: [whyCommitUnknown(world, leader, node, index)] };
  }
  const own = ownEntry(world, leader, index);
  return {
    ...about,
    blocked: own === null ? 'answers' : 'olderTerm',
    own: own ?? 0,
    missing: own === 0 ? [] : missingCopies(world, leader, own ?? index),
  };
}

/** Whether a leader knows that the entry is committed, and the server is about to hear so. */
function tells(world: World, leader: SimNode, node: SimNode, entry: Entry): boolean {
  const { persistent, volatile } = leader.server;
  if (volatile.commitIndex < entry.index || !isInLog(world, persistent.log, entry)) return false;
  return ['onItsWay', 'nextRound', 'mismatch', 'snapshotFirst'].includes(
    whyCommitUnknown(world, leader, node, entry.index).because,
  );
}

function notCommitted(
  history: History,
  leader: SimNode | null,
  entry: Entry,
): Extract<Diagnosis, { kind: 'notCommitted' }> {
  const { world } = history;
  const { index, term } = entry;
  const { agreed: copies, needed, group } = clusterQuorumStatus(world, holdersOf(world, entry));
  const about = {
    ...{ kind: 'notCommitted' as const, index, term, copies, needed, ...(group && { group }) },
    ...leading(leader),
    everywhere: isOnEveryServer(world, index, term),
  };
  if (leader === null || !isInLog(world, leader.server.persistent.log, entry)) {
    const missing = clusterVoters(world)
      .filter((node) => !hasStored(world, node, entry))
      .map((node) => whyEntryNeverArrived(history, node, index, term));
    return { ...about, blocked: leader === null ? 'noLeader' : 'leaderLacksIt', own: 0, missing };
  }
  const own = ownEntry(world, leader, index);
  const stuck = own !== 0 && mayConfirm(world, leader, own ?? index) ? '' : whyLeaderIsStuck(world, leader);
  const isRuleOff = term < about.leaderTerm && world.unsafe.includes('commitsByCount');
  // Copies of it are not what is missing where there are enough of them.
  const counted = copies < needed ? index : isRuleOff ? 0 : (own ?? index);
  return {
    ...about,
    blocked: stuck !== '' ? stuck : isRuleOff ? 'ruleOff' : own === null ? '' : 'olderTerm',
    own: own ?? 0,
    missing: counted === 0 ? [] : missingCopies(world, leader, counted),
  };
}

const leading = (leader: SimNode | null) => ({
  leader: leader?.id ?? 0,
  leaderTerm: leader?.server.persistent.currentTerm ?? 0,
});

/**
 * The entry of its own term with which a leader may commit what it has inherited at `index` (CM-1, §5.4.2); 0 while it
 * has none, null where it may count copies.
 */
function ownEntry(world: World, leader: SimNode, index: Index): Index | null {
  const progress = progressOfLeader(world, leader);
  if (progress.needs === 'ownEntry') return 0;
  return 'next' in progress && progress.next.index > index ? progress.next.index : null;
}

/** Whether enough servers have confirmed an entry or still may, though a new one would find no majority. */
function mayConfirm(world: World, leader: SimNode, index: Index): boolean {
  const never = missingCopies(world, leader, index).filter(({ because }) => NEVER.has(because));
  const others = world.nodes.filter(({ id }) => never.every(({ server }) => server !== id)).map(({ id }) => id);
  return leader.status === 'up' && hasQuorum(quorumStatusAt(world, leader, others));
}
const NEVER: ReadonlySet<MissingCopyReason> = new Set([
  'down',
  'paused',
  'cut',
  'unheard',
  'newerTerm',
  'lacksConfirmed',
]);

/** Of those whose copy would count, and that the leader has no acknowledgement of; and the learners, which never count. */
export function missingCopies(world: World, leader: SimNode, index: Index): MissingCopy[] {
  const { matchIndex } = leaderStateOf(leader)!;
  const members = configurationOf(leader.server, world.options);
  return [
    ...allVotersIn(members)
      .filter((id) => (matchIndex[id] ?? 0) < index)
      .map((id) => diagnoseMissingCopy(world, leader, nodeOf(world, id), index)),
    ...members.learners.map((server) => ({ server, ...indefiniteWait('learner' as const) })),
  ];
}

/** Why nobody leads a majority; null when somebody does. */
export function diagnoseLeadership(world: World): Diagnosis | null {
  const leader = leaderOf(world);
  return leader !== null && whyLeaderIsStuck(world, leader) === '' ? null : diagnoseElection(world);
}

/** What the candidates wait for, and who comes next. `only`: the one that was asked about. */
export function diagnoseElection(world: World, only?: SimNode): Diagnosis {
  const { manual } = world;
  const network = connectivityOf(world);
  const up = world.nodes.filter(({ status }) => status === 'up');
  const trying = only === undefined ? world.nodes : [only];
  const candidates = trying.flatMap((node) => candidacyOf(world, node)).sort((a, b) => b.term - a.term);
  const leader = leaderOf(world);
  const stuck = leader !== null && whyLeaderIsStuck(world, leader) !== '' ? leader : null;
  const next = nextToTimeOut(world, up);
  const { agreed: running, needed, group } = clusterQuorumStatus(world, idsOf(up), world.options.rules);
  const together = up.map((node) => quorumStatusAt(world, node, reachabilityOf(network, node.id).back));
  const deadlock = findElectionDeadlock(world);
  return {
    kind: 'noLeader',
    ...{ needed, ...(group && { group }), ...(deadlock && { deadlock }) },
    ...leading(leader),
    up: running,
    most: Math.max(0, ...together.map(({ agreed }) => agreed)),
    candidates,
    stickyVoters: idsOf(up.filter((node) => sticksToLeader(world, node, stuck))),
    checksQuorum: stuck !== null && isOvertaken(world, stuck) ? 'newerTerm' : checksQuorum(world),
    slow: candidates.length === 0 ? null : slowVotes(world),
    next: manual ? 0 : (next?.id ?? 0),
    at: manual ? Infinity : (next?.election.deadline ?? Infinity),
    manual,
  };
}

const idsOf = (nodes: readonly SimNode[]): readonly ServerId[] => nodes.map(({ id }) => id);

function checksQuorum({ options, unsafe }: World) {
  if (options.checkQuorum !== true) return 'off';
  return unsafe.includes('leadsUnheard') ? 'ruleOff' : 'on';
}

/** TM-1: somebody in a newer term can answer the leader, which ends its leadership. */
function isOvertaken(world: World, leader: SimNode): boolean {
  const { currentTerm } = leader.server.persistent;
  const { back } = reachabilityOf(connectivityOf(world), leader.id);
  const isNewer = (id: ServerId) => nodeOf(world, id).server.persistent.currentTerm > currentTerm;
  return back.some(isNewer) && !world.unsafe.includes('ignoresTermOfReplies');
}

/** PV-2, CQ-3: it goes on hearing this leader, and wants no other. */
const sticksToLeader = (world: World, node: SimNode, leader: SimNode | null): boolean =>
  leader !== null &&
  node !== leader &&
  node.server.volatile.leaderId === leader.id &&
  hasRecentLeaderContact(node.server) &&
  stillHearsLeader(world, node);

/** EL-7: how long a candidate may wait for votes, both disks and both ways, where a timer may end before. */
function slowVotes({ dials, run, manual }: World) {
  const { latency, jitter, diskLatency, electionTimeoutMin: shortest, electionTimeoutMax, timerJitter } = dials;
  const write = diskLatency === 0 ? 0 : diskLatency + (run.options.writeJitter ?? 0);
  const round = (run.options.askWithin ?? write) + write + 2 * (latency + jitter);
  return manual || round <= shortest ? null : { round, shortest, longest: electionTimeoutMax + timerJitter };
}

/** Whoever hears a leader starts its timer anew before it ends. */
function nextToTimeOut(world: World, up: readonly SimNode[]): SimNode | null {
  const leaders = up.filter((node) => leaderStateOf(node) !== null);
  const hears = ({ id, server }: SimNode) =>
    leaders.some((leader) => {
      return (
        replicatesTo(world, leader, id) &&
        !isCut(world, leader.id, id) &&
        leader.server.persistent.currentTerm >= server.persistent.currentTerm
      );
    });
  const waiting = up.filter((node) => node.election.deadline !== Infinity && !hears(node));
  return (
    waiting.sort((a, b) => a.election.deadline - b.election.deadline || a.election.seq - b.election.seq)[0] ?? null
  );
}
