/**
 * Who can talk to whom, judged here for the page and for explanations alike. The two ways of a link are two facts: what a
 * server says may arrive while the answer cannot.
 */
import type { ServerId, Term } from '../../raft/core/types.ts';

/** What is looked at, in a world or in what a page knows of one. */
export interface Connectivity {
  readonly servers: readonly {
    readonly id: ServerId;
    readonly status: 'up' | 'paused' | 'down';
    readonly currentTerm: Term;
  }[];
  readonly isCut: (from: ServerId, to: ServerId) => boolean;
  /** Whether the server can decide something when these agree, by the members that it goes by. */
  readonly isEnough: (server: ServerId, agreed: readonly ServerId[]) => boolean;
}

/** Running servers, the one itself included: whom its messages reach, and of those whose answers reach it. */
export interface Reachability {
  readonly there: readonly ServerId[];
  readonly back: readonly ServerId[];
}

/** Whether any running server can exchange messages with a majority of its own configuration. */
export const hasMajority = (network: Connectivity): boolean =>
  network.servers.some(({ id, status }) => status === 'up' && network.isEnough(id, reachabilityOf(network, id).back));

export function reachabilityOf({ servers, isCut }: Connectivity, id: ServerId): Reachability {
  const up = servers.filter(({ status }) => status === 'up').map((server) => server.id);
  const there = up.filter((other) => other === id || !isCut(id, other));
  return { there, back: there.filter((other) => other === id || !isCut(other, id)) };
}

/**
 * What keeps a leader from committing new entries: its messages reach too few, too few answers reach it, or too few are
 * still in its term. '' when nothing does.
 */
export type IsolationReason = 'unreached' | 'unheard' | 'overtaken' | '';

export function isolationReason(
  network: Connectivity,
  leader: { readonly id: ServerId; readonly currentTerm: Term },
): IsolationReason {
  const { there, back } = reachabilityOf(network, leader.id);
  if (!network.isEnough(leader.id, there)) return 'unreached';
  if (!network.isEnough(leader.id, back)) return 'unheard';
  const isNewer = (id: ServerId) =>
    network.servers.some((server) => server.id === id && server.currentTerm > leader.currentTerm);
  return network.isEnough(
    leader.id,
    back.filter((id) => !isNewer(id)),
  )
    ? ''
    : 'overtaken';
}
