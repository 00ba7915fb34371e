/** What is missing where something has not happened: a commitment, the news of it, a leader. */
import { type Entry, lastIndex, NOOP } from '../../raft/log.ts';
import { configurationOf, decidersIn } from '../../raft/configuration.ts';
import { hearsLeader } from '../../raft/loyalty.ts';
import type { Index, ServerId, Term } from '../../raft/types.ts';
import {
  conflictIn,
  hasStored,
  holdersOf,
  heldAt,
  isCommitted,
  isDoomed,
  isFromStartingLogs,
  isIn,
} from '../commitment.ts';
import { agreementAt, networkOf } from '../connectivity.ts';
import { deadlockOf } from '../deadlock.ts';
import type { History } from '../history/history.ts';
import type { Node } from '../node.ts';
import { isEnough } from '../../raft/quorum.ts';
import { reachOf } from '../reach.ts';
import { nodeOf, type World } from '../world.ts';
import { safetyOf } from './entry-safety.ts';
import { isEverywhere } from './everywhere.ts';
import { nothing, whyNoCopy, whyNotTold } from './missing.ts';
import { candidacyOf, isLedStill } from './missing-votes.ts';
import {
  agreementNow,
  decidersNow,
  isCut,
  keptFrom,
  leaderOf,
  leadersOf,
  progressOfLeader,
  roleOf,
  speaksTo,
} from './reach.ts';
import { whatCame, whatWasTold } from './sent.ts';
import type { Absence, MissingCopy, WhyMissing } from './types.ts';

/** What `server` waits for with an entry; null when it knows that the entry is committed. */
export function absenceOfCommitment(history: History, server: ServerId, index: Index, term: Term): Absence | null {
  const { world } = history;
  const node = nodeOf(world, server);
  const isIt = (one: Entry | undefined) => one?.term === term;
  const own = heldAt(world, node.server.persistent.log, index);
  if (index <= node.server.persistent.log.base.index && (own === undefined || isIt(own)))
    return packed(world, node, index);
  if (isIt(own) && node.server.volatile.commitIndex >= index) return null;
  const log = [node, ...world.nodes]
    .flatMap((one) => [one.server.persistent.log, one.durable.log])
    .find((one) => isIt(heldAt(world, one, index)));
  // Nobody has it any more.
  if (log === undefined) return notCommitted(history, leaderOf(world), { index, term, prevTerm: 0, payload: NOOP });
  const entry = heldAt(world, log, index)!;
  if (isCommitted(world, entry)) return notKnown(history, node, entry);
  const other = conflictIn(world, log, index);
  if (other === index || isDoomed(world, log, index))
    return { kind: 'ousted', index, term, other, stays: world.astray };
  const absence = notCommitted(history, leaderOf(world), entry);
  if (!isFromStartingLogs(world, entry)) return absence;
  // The entry may have been sent before the run began.
  const missing = absence.missing.filter(({ because }) => because !== 'notSent');
  return { ...absence, missing, safety: safetyOf(world, index, term) };
}

/** Why a server cannot send an entry; null where it can. */
export function absenceOfSending(world: World, server: ServerId, index: Index): Absence | null {
  const node = nodeOf(world, server);
  return index <= node.server.persistent.log.base.index ? packed(world, node, index) : null;
}

/** SN-3: a snapshot stands for the entry, so whoever lacks it is sent that. */
function packed(world: World, node: Node, index: Index): Absence {
  const { log } = node.server.persistent;
  const entry = heldAt(world, log, index);
  const lacks = ({ status, durable, server }: Node) => {
    const other = status === 'down' ? durable.log : server.persistent.log;
    return entry === undefined ? lastIndex(other) < index : !isIn(world, other, entry);
  };
  const leads = node.status === 'up' && roleOf(node) !== null;
  return {
    kind: 'packed',
    server: node.id,
    index,
    last: log.base.index,
    leads,
    missing: leads ? world.nodes.filter(lacks).map((other) => whyNoCopy(world, node, other, index)) : [],
  };
}

/** LT-1: what a transfer of leadership waits for; null where the server hands over to nobody. */
export function absenceOfCommands(world: World, node: Node): Absence | null {
  const leader = roleOf(node);
  const to = leader?.extras.transferee ?? 0;
  if (leader === null || to === 0) return null;
  const last = lastIndex(node.server.persistent.log);
  const isLevel = leader.matchIndex[to] === last;
  return {
    kind: 'handsOver',
    leader: node.id,
    to,
    at: world.manual ? Infinity : node.election.deadline,
    missing: isLevel ? null : whyNoCopy(world, node, nodeOf(world, to), last),
  };
}

/** It is committed, and the server has not heard so. */
function notKnown(history: History, node: Node, entry: Entry): Absence {
  const { world } = history;
  const { index, term } = entry;
  // One that is deposed and knows still tells its followers.
  const leader = leadersOf(world).find((one) => tells(world, one, node, entry)) ?? leaderOf(world);
  const about = { kind: 'notKnown' as const, server: node.id, index, term, ...leading(leader), own: 0 };
  if (leader === null || !isIn(world, leader.server.persistent.log, entry)) {
    const lacking = decidersNow(world).filter((other) => other !== node && !hasStored(world, other, entry));
    const missing = [
      whatWasTold(history, node, index, term),
      ...lacking.map((one) => whatCame(history, one, index, term)),
    ];
    return { ...about, blocked: leader === null ? 'noLeader' : 'leaderLacksIt', missing };
  }
  if (leader.server.volatile.commitIndex >= index) {
    const blocked = tells(world, leader, node, entry) ? '' : 'unreached';
    return { ...about, blocked, missing: [whyNotTold(world, leader, node, index)] };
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
function tells(world: World, leader: Node, node: Node, entry: Entry): boolean {
  const { persistent, volatile } = leader.server;
  if (volatile.commitIndex < entry.index || !isIn(world, persistent.log, entry)) return false;
  return ['onItsWay', 'nextRound', 'mismatch', 'snapshotFirst'].includes(
    whyNotTold(world, leader, node, entry.index).because,
  );
}

function notCommitted(history: History, leader: Node | null, entry: Entry): Extract<Absence, { kind: 'notCommitted' }> {
  const { world } = history;
  const { index, term } = entry;
  const { agreed: copies, needed, group } = agreementNow(world, holdersOf(world, entry));
  const about = {
    ...{ kind: 'notCommitted' as const, index, term, copies, needed, ...(group && { group }) },
    ...leading(leader),
    everywhere: isEverywhere(world, index, term),
  };
  if (leader === null || !isIn(world, leader.server.persistent.log, entry)) {
    const missing = decidersNow(world)
      .filter((node) => !hasStored(world, node, entry))
      .map((node) => whatCame(history, node, index, term));
    return { ...about, blocked: leader === null ? 'noLeader' : 'leaderLacksIt', own: 0, missing };
  }
  const own = ownEntry(world, leader, index);
  const stuck = own !== 0 && mayConfirm(world, leader, own ?? index) ? '' : keptFrom(world, leader);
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

const leading = (leader: Node | null) => ({
  leader: leader?.id ?? 0,
  leaderTerm: leader?.server.persistent.currentTerm ?? 0,
});

/**
 * The entry of its own term with which a leader may commit what it has inherited at `index` (CM-1, §5.4.2); 0 while it
 * has none, null where it may count copies.
 */
function ownEntry(world: World, leader: Node, index: Index): Index | null {
  const progress = progressOfLeader(world, leader);
  if (progress.needs === 'ownEntry') return 0;
  return 'next' in progress && progress.next.index > index ? progress.next.index : null;
}

/** Whether enough servers have confirmed an entry or still may, though a new one would find no majority. */
function mayConfirm(world: World, leader: Node, index: Index): boolean {
  const never = missingCopies(world, leader, index).filter(({ because }) => NEVER.has(because));
  const others = world.nodes.filter(({ id }) => never.every(({ server }) => server !== id)).map(({ id }) => id);
  return leader.status === 'up' && isEnough(agreementAt(world, leader, others));
}
const NEVER: ReadonlySet<WhyMissing> = new Set(['down', 'paused', 'cut', 'unheard', 'newerTerm', 'lacksConfirmed']);

/** Of those whose copy would count, and that the leader has no acknowledgement of; and the learners, which never count. */
export function missingCopies(world: World, leader: Node, index: Index): MissingCopy[] {
  const { matchIndex } = roleOf(leader)!;
  const members = configurationOf(leader.server, world.options);
  return [
    ...decidersIn(members)
      .filter((id) => (matchIndex[id] ?? 0) < index)
      .map((id) => whyNoCopy(world, leader, nodeOf(world, id), index)),
    ...members.learners.map((server) => ({ server, ...nothing('learner' as const) })),
  ];
}

/** Why nobody leads a majority; null when somebody does. */
export function absenceOfLeader(world: World): Absence | null {
  const leader = leaderOf(world);
  return leader !== null && keptFrom(world, leader) === '' ? null : noLeader(world);
}

/** What the candidates wait for, and who comes next. `only`: the one that was asked about. */
export function noLeader(world: World, only?: Node): Absence {
  const { manual } = world;
  const network = networkOf(world);
  const up = world.nodes.filter(({ status }) => status === 'up');
  const trying = only === undefined ? world.nodes : [only];
  const candidates = trying.flatMap((node) => candidacyOf(world, node)).sort((a, b) => b.term - a.term);
  const leader = leaderOf(world);
  const stuck = leader !== null && keptFrom(world, leader) !== '' ? leader : null;
  const next = nextToTimeOut(world, up);
  const { agreed: running, needed, group } = agreementNow(world, idsOf(up), world.options.rules);
  const together = up.map((node) => agreementAt(world, node, reachOf(network, node.id).back));
  const deadlock = deadlockOf(world);
  return {
    kind: 'noLeader',
    ...{ needed, ...(group && { group }), ...(deadlock && { deadlock }) },
    ...leading(leader),
    up: running,
    most: Math.max(0, ...together.map(({ agreed }) => agreed)),
    candidates,
    loyal: idsOf(up.filter((node) => isLoyalTo(world, node, stuck))),
    checksQuorum: stuck !== null && isOvertaken(world, stuck) ? 'newerTerm' : checksQuorum(world),
    slow: candidates.length === 0 ? null : slowVotes(world),
    next: manual ? 0 : (next?.id ?? 0),
    at: manual ? Infinity : (next?.election.deadline ?? Infinity),
    manual,
  };
}

const idsOf = (nodes: readonly Node[]): readonly ServerId[] => nodes.map(({ id }) => id);

function checksQuorum({ options, unsafe }: World) {
  if (options.checkQuorum !== true) return 'off';
  return unsafe.includes('leadsUnheard') ? 'ruleOff' : 'on';
}

/** TM-1: somebody in a newer term can answer the leader, which ends its leadership. */
function isOvertaken(world: World, leader: Node): boolean {
  const { currentTerm } = leader.server.persistent;
  const { back } = reachOf(networkOf(world), leader.id);
  const isNewer = (id: ServerId) => nodeOf(world, id).server.persistent.currentTerm > currentTerm;
  return back.some(isNewer) && !world.unsafe.includes('ignoresTermOfReplies');
}

/** PV-2, CQ-3: it goes on hearing this leader, and wants no other. */
const isLoyalTo = (world: World, node: Node, leader: Node | null): boolean =>
  leader !== null &&
  node !== leader &&
  node.server.volatile.leaderId === leader.id &&
  hearsLeader(node.server) &&
  isLedStill(world, node);

/** EL-7: how long a candidate may wait for votes, both disks and both ways, where a timer may end before. */
function slowVotes({ dials, run, manual }: World) {
  const { latency, jitter, diskLatency, electionTimeoutMin: shortest, electionTimeoutMax, timerJitter } = dials;
  const write = diskLatency === 0 ? 0 : diskLatency + (run.options.writeJitter ?? 0);
  const round = (run.options.askWithin ?? write) + write + 2 * (latency + jitter);
  return manual || round <= shortest ? null : { round, shortest, longest: electionTimeoutMax + timerJitter };
}

/** Whoever hears a leader starts its timer anew before it ends. */
function nextToTimeOut(world: World, up: readonly Node[]): Node | null {
  const leaders = up.filter((node) => roleOf(node) !== null);
  const hears = ({ id, server }: Node) =>
    leaders.some((leader) => {
      return (
        speaksTo(world, leader, id) &&
        !isCut(world, leader.id, id) &&
        leader.server.persistent.currentTerm >= server.persistent.currentTerm
      );
    });
  const waiting = up.filter((node) => node.election.deadline !== Infinity && !hears(node));
  return (
    waiting.sort((a, b) => a.election.deadline - b.election.deadline || a.election.seq - b.election.seq)[0] ?? null
  );
}
