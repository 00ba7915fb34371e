/** What the narration of a state reads of the state: any frame that has these fields will do. */
import {
  type Configuration,
  type Index,
  NOBODY,
  type RoleName,
  type ServerId,
  type Term,
  type WaitingRead,
} from '../../raft/core/types.ts';
import type { CatchUpBlocker } from '../../raft/membership/catch-up.ts';
import type { ChangeBlocker } from '../../raft/membership/changes.ts';
import { type MutantId, rulesWith } from '../../raft/mutants/index.ts';
import { type QuorumStatus, quorumStatusOf } from '../../sim/analysis/quorum-status.ts';
import type { ClientVerdict } from '../../history/client-verdict.ts';
import type { OptionValues } from '../../sim/settings/options.ts';
import type { MessageId, MessageKind, Micros, Violation } from '../../sim/state/types.ts';

export interface ServerView {
  readonly id: ServerId;
  readonly status: 'up' | 'down' | 'paused';
  /** Time of the last change of status. */
  readonly since: Micros;
  readonly role: RoleName;
  readonly currentTerm: Term;
  readonly votedFor: ServerId;
  readonly commitIndex: Index;
  readonly lastIndex: Index;
  readonly lastTerm: Term;
  /** Its own snapshot covers all up to here; left out, it has none. */
  readonly snapshotIndex?: Index;
  /** By server id, slot 0 unused: 0 none, 1 granted, 2 refused; empty unless candidate or pre-candidate. */
  readonly votes: readonly number[];
  /** Of a leader that counts them: who has answered lately. */
  readonly heard?: readonly ServerId[] | null;
  /** To whom a leader is handing over; 0 for nobody. */
  readonly transferee?: ServerId;
  /** The snapshots that a leader sends. */
  readonly sending?: readonly SnapshotView[];
  /** Of a follower: it has heard its leader lately, so it wants no other. */
  readonly hearsLeader?: boolean;
  /** How many reads wait here, and for what the oldest does. */
  readonly reads?: Pick<WaitingRead, 'waitsFor' | 'readIndex'> & { readonly count: number };
  /** When its last lease ends, in true time. */
  readonly lease?: { readonly ends: Micros };
  /** Of a clock that drifts, in per cent of the right speed. */
  readonly clockRate?: number;
  /** It is paused, but its clock runs on. */
  readonly stalled?: true;
  /** Up to which index its disk holds the very log that it has. */
  readonly durable: { readonly sameTo: Index };
}

interface SnapshotView {
  readonly to: ServerId;
  /** It covers all entries up to here. */
  readonly last: Index;
  readonly part: number;
  readonly of: number;
}

export interface MessageView {
  readonly id: MessageId;
  readonly from: ServerId;
  readonly to: ServerId;
  readonly kind: MessageKind;
  readonly term: Term;
  readonly deliverAt: Micros;
  readonly count: number;
  readonly fate: 'arrive' | 'lose' | 'held';
  /** The client at the end that is 0, and what it asks for unless that is a write. */
  readonly client?: number;
  readonly asks?: 'read' | 'session';
}

export interface LogView {
  readonly first: Index;
  readonly last: Index;
  readonly entries: readonly { readonly index: Index; readonly term: Term }[];
  /** By server id: for each index of the window the position in `entries`, -1 where the log has none. */
  readonly rows: readonly ArrayLike<number>[];
}

/** Who decides: every server goes by the latest change in its own log (MC-2). */
export interface MembershipView {
  /** Whom the leader of the newest term goes by. */
  readonly now: Configuration;
  /** By server id: which of `known` it goes by. */
  readonly goesBy: readonly number[];
  /** `index`: the entry that says so; 0 for what the run began with. */
  readonly known: readonly { readonly index: Index; readonly configuration: Configuration }[];
  /** What the leader has been asked for, and is not through with. */
  readonly change?: ChangeView | null;
}
interface ChangeView {
  readonly leader: ServerId;
  readonly wanted: readonly Configuration[];
  readonly catchUp: { readonly servers: readonly ServerId[]; readonly round: number; readonly upTo: Index } | null;
  readonly waitsFor: ChangeBlocker | CatchUpBlocker | null;
}

export interface ClusterView {
  readonly size: number;
  /** Left out: all servers are members, and always were. */
  readonly members?: MembershipView;
  /** By id; slot 0 is not looked at. */
  readonly servers: readonly ServerView[];
  readonly messages: readonly MessageView[];
  /** More messages are in flight than are listed. */
  readonly messagesLeftOut: number;
  readonly network: {
    readonly cuts: readonly (readonly [ServerId, ServerId])[];
    readonly sides: readonly (readonly ServerId[])[];
    /** What servers follow beyond Figure 2; left out, nothing. */
    readonly options?: Partial<OptionValues>;
  };
  readonly logs: LogView;
  readonly violations: readonly Violation[];
  readonly verdict?: ClientVerdict;
  /** Rules that are off; left out, servers follow Raft as published. */
  readonly unsafe?: readonly MutantId[];
  readonly clock: Micros;
  readonly playing: boolean;
  /** Nothing happens unless chosen; `choices`: how many things can happen next, where that is known. */
  readonly manual?: boolean;
  readonly choices?: number | undefined;
  /** How much of the future is known already: the state stands so far before the end of what is known. */
  readonly behind?: Micros;
  /** The branch that is shown and how many there are; left out while the run has no branches. */
  readonly branch?: { readonly number: number; readonly of: number; readonly name: string } | undefined;
}

/** Whom a server goes by. */
export function configurationKnownTo(
  { members, size }: Pick<ClusterView, 'members' | 'size'>,
  id: ServerId,
): KnownMembers {
  const known = members?.known[members.goesBy[id] ?? -1];
  return known ?? { index: 0, configuration: members?.now ?? everybody(size) };
}
type KnownMembers = MembershipView['known'][number];

const everybody = (size: number): Configuration => ({
  voters: Array.from({ length: size }, (_, i) => i + 1),
  outgoing: [],
  learners: [],
});

/**
 * The votes and copies that servers ask for: a majority of the members, or what they take for enough where that rule is off
 * (EL-3). While old and new members both decide, of the new ones: see `quorumStatusForServer`.
 */
export const quorumOf = ({ size, members, unsafe = [] }: Pick<ClusterView, 'size' | 'members' | 'unsafe'>): number =>
  rulesWith(unsafe).quorum((members?.now ?? everybody(size)).voters);

/** How far these servers are enough to decide something with server `id`, by the members that it goes by. */
export const quorumStatusForServer = (
  view: Pick<ClusterView, 'size' | 'members' | 'unsafe'>,
  id: ServerId,
  agreed: readonly ServerId[],
): QuorumStatus =>
  quorumStatusOf(rulesWith(view.unsafe ?? []), configurationKnownTo(view, id).configuration, id, agreed);
/** The same for the cluster as a whole. */
export const quorumStatusForCluster = (
  { members, size, unsafe = [] }: Pick<ClusterView, 'size' | 'members' | 'unsafe'>,
  agreed: readonly ServerId[],
): QuorumStatus => quorumStatusOf(rulesWith(unsafe), members?.now ?? everybody(size), NOBODY, agreed);

/** Whether one of `rules` is off, and what they guarantee must not be claimed. */
export const isRuleOff = ({ unsafe = [] }: Pick<ClusterView, 'unsafe'>, ...rules: readonly MutantId[]): boolean =>
  rules.some((rule) => unsafe.includes(rule));
export const serversOf = (view: Pick<ClusterView, 'size' | 'servers'>): readonly ServerView[] =>
  view.servers.slice(1, view.size + 1);
/** Who has voted for it, or would. */
export const votersFor = ({ votes }: ServerView): readonly ServerId[] =>
  votes.flatMap((vote, id) => (vote === 1 ? [id] : []));

export const isCut = (view: Pick<ClusterView, 'network'>, from: ServerId, to: ServerId): boolean =>
  view.network.cuts.some(([a, b]) => a === from && b === to);

/** The side of the partition that `id` is on, -1 when there is no partition. */
export const sideOf = (view: ClusterView, id: ServerId): number =>
  view.network.sides.findIndex((side) => side.includes(id));
