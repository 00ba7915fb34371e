/** The words of a search: a cluster without time, how far to go, and what to look for. */
import type { Index, Input, Log, Options, Persistent, ReadWay, Server, ServerId, Term } from '../raft/index.ts';
import type { Choice, Flight } from './choice.ts';
import type { Shape } from './shape.ts';

/** A server with what the world knows of it. Its disk writes at once. */
export interface Node {
  readonly server: Server;
  readonly down: boolean;
  /** Only where a broken rule has let the server start with less than its disk holds, until it writes again. */
  readonly disk?: Persistent | undefined;
  /** What it has sent in its present role and term, and no heartbeat repeats: each of these may still arrive. */
  readonly outbox: readonly Flight[];
}

/** One state of the search. */
export interface Cluster<Ghost = unknown> {
  /** S1 stands first. */
  readonly nodes: readonly Node[];
  readonly servers: readonly Server[];
  /** Empty unless messages overlap. */
  readonly flights: readonly Flight[];
  readonly ghost: Ghost;
}

/** One input at one server. Within a search, the same event is the same object. */
export interface Event {
  readonly id: number;
  readonly input: Input | { readonly type: 'crash' };
  readonly before: Node;
  readonly after: Node;
  /** To the request that arrives in it. */
  readonly answer: { readonly flight: Flight } | null;
}

/** One choice, its events, and the cluster before and after it. */
export interface Taken<Ghost = unknown> {
  readonly before: Cluster<Ghost>;
  readonly choice: Choice;
  readonly events: readonly Event[];
  readonly after: Cluster<Ghost>;
}

/** Keeps the ghost: what a question must remember of a run, and no server does. The less that is, the fewer states. */
export interface Observer<Ghost> {
  readonly first: Ghost;
  /** Events with the same gist do the same to every ghost; null for one that changes none. Its `id` is always a safe gist. */
  gistOf(event: Event): string | number | null;
  /** Pure: it is asked once for each ghost and gist. */
  after(ghost: Ghost, event: Event): Ghost;
  /** Ghosts of one shape count as one. */
  describe(shape: Shape, ghost: Ghost): void;
}

/** How far a search goes, counted from its start. */
export interface Bounds {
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
export interface Model<Ghost> {
  readonly options: Options;
  readonly bounds: Bounds;
  readonly nodes: readonly Node[];
  readonly observer: Observer<Ghost>;
  /** In flight at the start, within `bounds.flights`. */
  readonly flights?: readonly Flight[];
  /** Sent before the start. Each may arrive at any time, and again: so they take no room in a state. */
  readonly earlier?: readonly Flight[];
  /** So many of the last nodes do not exist until a change of the members names them. */
  readonly newcomers?: number;
  /** Servers that the question tells apart. Runs that differ in the names of the others count once. */
  readonly named?: readonly ServerId[];
  /** A term may get two leaders, so an entry must say who made it. */
  readonly signsEntries?: boolean;
  /** The question sees who is down. To all others, a server that is down is one that is not chosen. */
  readonly seesCrashes?: boolean;
  /** The question sees messages arrive, even those that change nothing. */
  readonly seesMessages?: boolean;
  /** How a client reads. */
  readonly way?: ReadWay;
  /** The question sees what clients are told, so leaders keep who waits. */
  readonly seesClients?: boolean;
  /** The state machine after entry `index`, for a snapshot. */
  readonly stateAt?: (log: Log, index: Index) => string;
  /** Steps that no run may take. */
  avoids?(taken: Taken<Ghost>): boolean;
}

/** What is looked for. `reached` is asked once of each state; `is` of each step, which is some ten times as often. */
export interface Goal<Ghost> {
  reached?(cluster: Cluster<Ghost>): boolean;
  /** Of each event of a step: cheaper than `is`, where one server is enough to tell. */
  happens?(event: Event): boolean;
  is?(taken: Taken<Ghost>): boolean;
}
