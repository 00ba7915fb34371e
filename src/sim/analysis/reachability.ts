/**
 * Determines which servers can reach each other, for both the UI and the code that explains events. The two directions of a link
 * are independent: a request may arrive although its reply can't.
 */
import type { ServerId, Term } from '#raft/core/types.ts';

/** A view of the network, built either from the simulator's state or from the UI's state. */
export interface Connectivity {
  readonly servers: readonly {
    readonly id: ServerId;
    readonly status: 'up' | 'paused' | 'down';
    readonly currentTerm: Term;
  }[];
  readonly isCut: (from: ServerId, to: ServerId) => boolean;
  /** Whether `agreed` is a quorum in the configuration that `server` uses. */
  readonly isQuorum: (server: ServerId, agreed: readonly ServerId[]) => boolean;
}

/**
 * `reached` lists the running servers that a server can send to, including itself. `responding` lists those of them that can
 * reply.
 */
export interface Reachability {
  readonly reached: readonly ServerId[];
  readonly responding: readonly ServerId[];
}

/** Whether any running server can exchange messages with a quorum of its own configuration. */
export const hasConnectedQuorum = (network: Connectivity): boolean =>
  network.servers.some(
    ({ id, status }) => status === 'up' && network.isQuorum(id, reachabilityOf(network, id).responding),
  );

export function reachabilityOf({ servers, isCut }: Connectivity, id: ServerId): Reachability {
  const runningServers = servers.filter(({ status }) => status === 'up').map((server) => server.id);
  const reached = runningServers.filter((other) => other === id || !isCut(id, other));
  return { reached, responding: reached.filter((other) => other === id || !isCut(other, id)) };
}

/** Why a leader can't commit new entries; '' if it can. */
export type IsolationReason = 'cannotReachMajority' | 'cannotHearMajority' | 'majorityInLaterTerm' | '';

export function isolationReason(
  network: Connectivity,
  leader: { readonly id: ServerId; readonly currentTerm: Term },
): IsolationReason {
  const { reached, responding } = reachabilityOf(network, leader.id);
  if (!network.isQuorum(leader.id, reached)) return 'cannotReachMajority';
  if (!network.isQuorum(leader.id, responding)) return 'cannotHearMajority';
  const hasLaterTerm = (id: ServerId) =>
    network.servers.some((server) => server.id === id && server.currentTerm > leader.currentTerm);
  return network.isQuorum(
    leader.id,
    responding.filter((id) => !hasLaterTerm(id)),
  )
    ? ''
    : 'majorityInLaterTerm';
}

/** Whether so many servers have a later term that the leader can't commit again, even if every fault is repaired. */
export function isDeposed(
  { servers, isQuorum }: Connectivity,
  leader: { readonly id: ServerId; readonly currentTerm: Term },
): boolean {
  const possibleFollowers = servers.filter(({ currentTerm }) => currentTerm <= leader.currentTerm).map(({ id }) => id);
  return !isQuorum(leader.id, possibleFollowers);
}
