/** The engine's types: a cluster without time, how far to search, and what to look for. */
import type { Index, Input, Log, Options, Persistent, ReadMode, Server, ServerId, Term } from '../../raft/index.ts';
import type { ModelChoice, ModelMessage } from './choice.ts';
import type { HashShape } from './shape.ts';

/** A server with what the world knows of it. Its disk writes at once. */
export interface ModelNode {
  readonly server: Server;
  readonly down: boolean;
  /** Only where a broken rule has let the server start with less than its disk holds, until it writes again. */
  readonly disk?: Persistent | undefined;
  /** What it has sent in its present role and term, and no heartbeat repeats: each of these may still arrive. */
  readonly outbox: readonly ModelMessage[];
}

/** One state of the search. */
export interface ModelCluster<Ghost = unknown> {
  /** S1 stands first. */
  readonly nodes: readonly ModelNode[];
  readonly servers: readonly Server[];
  /** Empty unless messages overlap. */
  readonly flights: readonly ModelMessage[];
  readonly ghost: Ghost;
}

/** One input at one server. Within a search, the same event is the same object. */
export interface ModelEvent {
  readonly id: number;
  readonly input: Input | { readonly type: 'crash' };
  readonly before: ModelNode;
  readonly after: ModelNode;
  /** To the request that arrives in it. */
  readonly response: { readonly flight: ModelMessage } | null;
}

/** One choice, its events, and the cluster before and after it. */
export interface ModelStep<Ghost = unknown> {
  readonly before: ModelCluster<Ghost>;
  readonly choice: ModelChoice;
  readonly events: readonly ModelEvent[];
  readonly after: ModelCluster<Ghost>;
}

/** Keeps the ghost: what a question must remember of a run, and no server does. The less that is, the fewer states. */
export interface GhostObserver<Ghost> {
  readonly initial: Ghost;
  /** Events with the same key do the same to every ghost; null for one that changes none. Its `id` is always a safe key. */
  eventKey(event: ModelEvent): string | number | null;
  /** Pure: it is asked once for each ghost and event key. */
  after(ghost: Ghost, event: ModelEvent): Ghost;
  /** Ghosts of one shape count as one. */
  describe(shape: HashShape, ghost: Ghost): void;
}

/** How far a search goes, counted from its start. */
export interface ModelBounds {
  /** The highest term that anybody may begin. */
  readonly term: Term;
  /** These four have no end unless said. `entries`: the longest log that a client's write may bring about. */
  readonly steps?: number;
  readonly entries?: number;
  readonly writes?: number;
  readonly crashes?: number;
  /** These are 0 unless said. `flights`: how many messages may be in flight while other things happen. */
  readonly flights?: number;
  readonly snapshots?: number;
  readonly changes?: number;
  readonly transfers?: number;
  /** 1 at most: it takes no more to see an old value. */
  readonly reads?: number;
  /** The only servers that take part: the others are down, or cut off. */
  readonly among?: readonly ServerId[];
}

/** Which runs there are. */
export interface RaftModel<Ghost> {
  readonly options: Options;
  readonly bounds: ModelBounds;
  readonly nodes: readonly ModelNode[];
  readonly observer: GhostObserver<Ghost>;
  /** In flight at the start, within `bounds.flights`. */
  readonly flights?: readonly ModelMessage[];
  /** Sent before the start. Each may arrive at any time, and again: so they take no room in a state. */
  readonly earlier?: readonly ModelMessage[];
  /** So many of the last nodes do not exist until a change of the members names them. */
  readonly newServers?: number;
  /** Servers that the question tells apart. Runs that differ in the names of the others count once. */
  readonly named?: readonly ServerId[];
  /** A term may get two leaders, so an entry must say who made it. */
  readonly signsEntries?: boolean;
  /** The question sees who is down. To all others, a server that is down is one that is not chosen. */
  readonly seesCrashes?: boolean;
  /** The question sees messages arrive, even those that change nothing. */
  readonly seesMessages?: boolean;
  /** How a client reads. */
  readonly readMode?: ReadMode;
  /** The question sees what clients are told, so leaders keep who waits. */
  readonly seesClients?: boolean;
  /** The state machine after entry `index`, for a snapshot. */
  readonly stateAt?: (log: Log, index: Index) => string;
  /** Steps that no run may take. */
  avoids?(taken: ModelStep<Ghost>): boolean;
}

/** What is looked for. `matchesState` runs once per state, and `matchesStep` once per step, about ten times as often. */
export interface SearchGoal<Ghost> {
  matchesState?(cluster: ModelCluster<Ghost>): boolean;
  /** Of each event of a step: cheaper than `matchesStep`, where one server is enough to tell. */
  matchesEvent?(event: ModelEvent): boolean;
  matchesStep?(taken: ModelStep<Ghost>): boolean;
}
