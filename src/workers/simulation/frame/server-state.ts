/** A server of the world as the page sees it. While it is down the page sees what its disk has kept (PS-4). */
import {
  type Configuration,
  type Follower,
  lastIndex,
  lastTerm,
  type Leader,
  type Log,
  NOBODY,
  type Options,
  type Role,
  type Sending,
  type ServerId,
  snapshotOf,
  termAt,
} from '../../../raft/index.ts';
import { memberStatusIn, restoreStateMachine, type SimNode } from '../../../sim/index.ts';
import type { KeyValues, SnapshotTransferState, ServerState } from './types.ts';

const NONE: readonly number[] = [];

/** `checkQuorum`: of the options that all servers follow; `members`: who counts as one, for whoever sees all servers. */
export function serverState(
  node: SimNode,
  { checkQuorum }: Options,
  members: Configuration,
  revision: number,
  store: KeyValues,
): ServerState {
  const { server, durable, machine, status } = node;
  const down = status === 'down';
  const { currentTerm, votedFor, log } = persistentStateOf(node);
  const { volatile } = server;
  const role: Role = down ? { name: 'follower' } : volatile.role;
  const standing = memberStatusIn(members, node.id);
  return {
    id: node.id,
    revision,
    status,
    since: node.since,
    role: role.name,
    ...(standing !== 'voter' && { standing }),
    currentTerm,
    votedFor,
    leaderId: down ? 0 : volatile.leaderId,
    // Kept while down: the page draws hollow what the crash took.
    commitIndex: volatile.commitIndex,
    lastApplied: volatile.lastApplied,
    lastIndex: lastIndex(log),
    lastTerm: lastTerm(log),
    snapshotIndex: log.base.index,
    votes: 'votes' in role ? role.votes : NONE,
    nextIndex: role.name === 'leader' ? role.nextIndex : NONE,
    matchIndex: role.name === 'leader' ? role.matchIndex : NONE,
    ...(role.name === 'leader' && ofLeader(role, node.id, checkQuorum === true)),
    ...(role.name === 'follower' && ofFollower(role)),
    durable: {
      currentTerm: durable.currentTerm,
      votedFor: durable.votedFor,
      lastIndex: lastIndex(durable.log),
      sameTo: sameTo(log, durable.log),
    },
    writesUnderWay: node.writes.length,
    inbox: node.inbox.length,
    store,
    storeSize: machine.keys.length,
  };
}

/** Beyond Figure 2 most servers have nothing to tell, and in large clusters nothing is what a frame has room for. */
function ofLeader(leader: Leader, id: ServerId, checks: boolean): Partial<ServerState> {
  const { transferee, sending } = leader.extras;
  return {
    ...(checks && { heard: heardBy(leader, id) }),
    ...(transferee !== NOBODY && { transferee }),
    ...(sending.length > 0 && { sending: sending.map(sendingState) }),
  };
}

function ofFollower({ hearsLeader, receiving }: Follower): Partial<ServerState> {
  return {
    ...(hearsLeader === true && { hearsLeader }),
    ...(receiving && { receiving: { last: receiving.lastIncludedIndex, size: receiving.data.length } }),
  };
}

/** CQ-2: the leader counts itself. */
function heardBy({ matchIndex, extras }: Leader, id: ServerId): readonly ServerId[] {
  return matchIndex.flatMap((_, server) => (server === id || extras.heard.includes(server) ? [server] : []));
}

function sendingState({ to, snapshot, offset, size }: Sending): SnapshotTransferState {
  const of = Math.max(1, Math.ceil(snapshot.data.length / size));
  return { to, last: snapshot.index, part: offset / size + 1, of, size };
}

/** What a frame has no room to tell of all servers. */
export function inspectedSnapshot(node: SimNode): Pick<ServerState, 'snapshot'> {
  const snapshot = snapshotOf(persistentStateOf(node).log);
  if (snapshot === null) return {};
  return {
    snapshot: { term: snapshot.term, members: snapshot.lastConfig, keys: restoreStateMachine(snapshot).keys.length },
  };
}

/** Last index up to which two versions of one server's log agree: where they do, they agree in all before it. */
function sameTo(log: Log, other: Log): number {
  let index = Math.min(lastIndex(log), lastIndex(other));
  while (index > 0 && termAt(log, index) !== termAt(other, index)) index--;
  return index;
}

export function persistentStateOf({ status, durable, server }: SimNode) {
  return status === 'down' ? durable : server.persistent;
}

/** What of a node the page can see; two nodes that agree in all of it look the same. */
export function serverDependencies(node: SimNode, options: Options, members: Configuration): readonly unknown[] {
  const { server, durable, machine, status, since, writes, inbox } = node;
  return [
    server,
    durable,
    machine,
    status,
    since,
    writes.length,
    inbox.length,
    node.clock,
    node.stalled,
    options,
    memberStatusIn(members, node.id),
  ];
}
