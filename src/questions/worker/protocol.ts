/** What the page asks of a worker that searches, and what it is answered: one reply to each request, in their order. */
import type { ClaimId } from '../../explorer/claims/index.ts';
import type { Index, MutantId, RoleName, ServerId, Term } from '../../raft/index.ts';
import type { EventRow, MessageSort, Moment, Run, RunCommand, Status } from '../../sim/index.ts';
import type { LogCell } from '../../sim/log-cell.ts';
import type { Bounds, Choice, Need, Played, Progress, Prospect, Question, Step } from '../types.ts';

/** Where a search begins. `off`: a rule that is switched off there, for the search alone. */
export type Start = { readonly off?: MutantId | undefined } & (
  | { readonly kind: 'moment'; readonly run: Run; readonly moment: Moment }
  | { readonly kind: 'small' }
  /** Where the lack of a rule shows; with `on`, the same cluster with all rules on. */
  | { readonly kind: 'rule'; readonly rule: MutantId; readonly on?: boolean }
  | { readonly kind: 'logs'; readonly logs: readonly (readonly Term[])[] }
  | { readonly kind: 'claim'; readonly claim: ClaimId }
);

export interface Query {
  readonly start: Start;
  readonly question: Question;
  readonly bounds: Bounds;
  /** Steps that are taken before the search begins. */
  readonly after?: readonly Choice[];
}

export interface Service {
  /** Without a question, for the one that the start comes with. */
  propose(start: Start, question: Question | null): Proposal;
  need(rule: MutantId): Need;
  /** Begins the one search of this worker, and answers with what it takes for granted. */
  open(query: Query): readonly string[];
  /** Goes on with it for so many wall milliseconds. */
  advance(budget: number): Advanced;
  prospects(start: Start): readonly Prospect[];
  play(start: Start, choices: readonly Choice[]): DrawnRun;
  levels(): readonly Level[];
  /** Takes the steps `after` by hand. */
  walk(query: Query): Position;
}

export interface Request<Name extends keyof Service = keyof Service> {
  readonly name: Name;
  readonly args: Parameters<Service[Name]>;
}
export type Reply<Value = unknown> =
  | { readonly ok: true; readonly value: Value }
  | { readonly ok: false; readonly problem: string };

export interface Proposal {
  readonly cluster: ClusterState;
  /** The rules that are off. */
  readonly unsafe: readonly MutantId[];
  readonly question: Question;
  readonly bounds: Bounds;
}

export interface Advanced {
  readonly progress: Progress;
  /** Wall milliseconds of searching since it was opened. */
  readonly took: number;
  readonly found: DrawnRun | null;
}

export interface Level {
  readonly rule: MutantId;
  readonly property: string;
  /** The steps of a shortest run that breaks it. */
  readonly par: number;
  readonly question: Question;
  readonly bounds: Bounds;
}

export interface Position {
  readonly run: DrawnRun;
  readonly isBroken: boolean;
  readonly next: readonly Step[];
}

/** Steps of a search with all that their picture shows. */
export interface DrawnRun extends Pick<Played, 'run' | 'start' | 'decisive'> {
  /** What `run` has more than the run of its start had at that moment. */
  readonly added: readonly RunCommand[];
  /** How its steps break a safety property; '' where they do not. */
  readonly broken: string;
  readonly before: ClusterState;
  readonly steps: readonly DrawnStep[];
}

export interface DrawnStep extends Step {
  readonly end: Moment;
  /** The events in which a rule acted or refused. */
  readonly rows: readonly EventRow[];
  /** What arrived at servers from servers: a request, then perhaps its answer. */
  readonly messages: readonly (MessageSort & { readonly term: Term })[];
  readonly after: ClusterState;
}

export interface ClusterState {
  /** S1 stands first. */
  readonly servers: readonly DrawnServer[];
  /** The length of the longest log. */
  readonly longest: Index;
}

/** Of longer logs the end is told. */
export const MOST_ENTRIES = 12;

export interface DrawnServer {
  readonly id: ServerId;
  readonly status: Status;
  readonly role: RoleName;
  readonly term: Term;
  /** What it has at the last indices of the longest log. */
  readonly entries: readonly LogCell[];
}
