/** The model checker's queries and results. Everything but `ModelCheck` is plain data that a worker can send. */
import type { ModelChoice } from './engine/choice.ts';
import type { ClaimId } from './claims/index.ts';
import type { Index, RuleId, ServerId, Term } from '../raft/index.ts';
import type { ReadModeId } from '../sim/settings/read-modes.ts';
import type { NamedCondition } from '../sim/conditions/parse.ts';
import type { Moment } from '../history/index.ts';
import type { CheckId, EventId, Run, RunCommand } from '../sim/index.ts';

export type { ModelChoice };

export type ModelCheckQuery = QueryGoal & {
  /** Only runs in which this condition does not come true count. */
  readonly without?: NamedCondition;
  /** These servers crash before the first step and stay down. */
  readonly down?: readonly ServerId[];
};

/** A query about one specific entry. Another entry at the same index does not answer it. */
export interface EntryQuery {
  readonly kind: 'entryLost' | 'entryOverwritten' | 'entryCommitted' | 'entryApplied';
  readonly index: Index;
  /** Identifies the entry where the logs differ at `index`. */
  readonly term?: Term;
  /** The server that overwrites, commits (as leader) or applies the entry. Not used by `entryLost`. */
  readonly server?: ServerId;
}

/** The server wins an election after the start. */
export interface ElectionQuery {
  readonly kind: 'wins';
  readonly server: ServerId;
  /** The term that it wins. */
  readonly term?: Term;
  /** No other server wins an election first. */
  readonly next?: true;
  /** When it wins, its log lacks the entry that is now at this index. */
  readonly lacking?: Index;
  /** Identifies that entry where the logs differ. */
  readonly lackingTerm?: Term;
}

export interface VoteQuery {
  readonly kind: 'votes';
  readonly server: ServerId;
  readonly candidate: ServerId;
  readonly term?: Term;
}

export type QueryGoal =
  | EntryQuery
  /** The same for any entry that is committed, now or later. */
  | { readonly kind: 'committedLost' | 'committedOverwritten' }
  | ElectionQuery
  | VoteQuery
  | { readonly kind: 'breaks'; readonly property: CheckId | 'any' }
  /** A read misses a write that was answered before the read began. It goes the clients' usual way unless said. */
  | { readonly kind: 'staleRead'; readonly way?: ReadModeId }
  /** A condition of "Run until". */
  | { readonly kind: 'condition'; readonly condition: NamedCondition }
  /** All of an `expect` of a scenario file holds at once; with `not`, some of it fails. */
  | { readonly kind: 'expect'; readonly expect: Readonly<Record<string, unknown>>; readonly not?: boolean }
  /** The logs have these terms, S1 first. */
  | { readonly kind: 'logs'; readonly logs: readonly (readonly Term[])[] }
  /** What proves a claim of our texts that says "can", or would refute one that says "never". */
  | { readonly kind: 'claim'; readonly claim: ClaimId };

/** How far a search goes, counted from its start. `steps`, `writes` and `crashes` may be Infinity. */
export interface ModelCheckBounds {
  readonly steps: number;
  /** The highest term that anybody may begin. */
  readonly term: Term;
  readonly writes: number;
  readonly crashes: number;
  /** The grain. 0: one message at a time. More: messages overlap, and so many are in flight while other things happen. */
  readonly flights: number;
  readonly snapshots: number;
  /** Changes of the members, each by one or two voters. */
  readonly changes: number;
  readonly transfers: number;
  readonly reads: number;
}

/** A query with its own start: the moment after the last command of `run`. */
export interface ModelCheckProblem {
  readonly run: Run;
  readonly query: ModelCheckQuery;
  readonly bounds: ModelCheckBounds;
}

export interface ModelCheck {
  /** The query with its open details filled in from the start, such as the term of an entry. */
  readonly query: ModelCheckQuery;
  /** Facts about the start that the reader needs to interpret any answer, a sentence or two each. */
  readonly notes: readonly string[];
  /** What it takes for granted about its start, a sentence each. They belong beside every "no". */
  readonly assumptions: readonly string[];
  /** Goes on from so many more states. To stop, call it no more; to go on, call it again. */
  advance(states: number): ModelCheckProgress;
}

export interface ModelCheckProgress {
  /** Different states seen. */
  readonly states: number;
  /** All runs of up to so many steps are checked. */
  readonly depth: number;
  /** How much of the next step is checked, from 0 to 1. */
  readonly depthFraction: number;
  /** Null while it can go on. */
  readonly result: ModelCheckResult | null;
}

export type ModelCheckResult =
  /** Without steps where it is so already. Only a run to given logs may be other than a `shortest` one. */
  | { readonly kind: 'found'; readonly witness: WitnessRun; readonly shortest: boolean }
  /** `exhausted`: more steps would reach no new state. */
  | { readonly kind: 'none'; readonly exhausted: boolean }
  /** It has seen as many states as it may keep. */
  | { readonly kind: 'unfinished' };

/** Steps of a search, played in the simulator under the manual clock. */
export interface WitnessRun {
  /** From time 0: the commands before the start, then `prepare`, then those of the steps. */
  readonly run: Run;
  /** Takes the clock, heals links, resumes servers, lets disks finish, and drops what never arrives. */
  readonly prepare: readonly RunCommand[];
  /** After `prepare`. */
  readonly start: Moment;
  readonly steps: readonly WitnessStep[];
  /** Where a rule that is off first matters; else the last election, else the last step. `step` counts from 0. */
  readonly decisive: { readonly step: number; readonly event: EventId; readonly rule: RuleId | null } | null;
}

export interface DescribedStep {
  readonly choice: ModelChoice;
  /** What happens, without a full stop: "S1 votes for S2, so S2 leads term 5". */
  readonly description: string;
}

export interface WitnessStep extends DescribedStep {
  readonly commands: readonly RunCommand[];
  readonly end: Moment;
}

/** Where somebody stands who takes the steps of a search by hand. */
export interface ManualWalk {
  readonly witness: WitnessRun;
  /** The last step shows what was asked. */
  readonly reachesGoal: boolean;
  /** Every step within the bounds that changes something. */
  readonly next: readonly DescribedStep[];
}

/** One thing that can be different within two steps. */
export interface NextOutcome {
  /** "S2 leads term 3". */
  readonly change: string;
  readonly about: 'leader' | 'commit' | 'log' | 'vote' | 'role' | 'term';
  readonly server: ServerId;
  /** How many runs of one or two steps bring it about. */
  readonly runs: number;
  /** A shortest of them. */
  readonly steps: readonly DescribedStep[];
}

/** What shows that a rule is needed. */
export type RuleNecessity =
  /** The search finds a run of `steps` steps that breaks `property`. `from` names its start. */
  | {
      readonly kind: 'search';
      readonly problem: ModelCheckProblem;
      readonly property: string;
      readonly steps: number;
      readonly from: string;
    }
  /**
   * `progress`: no safety property needs it. `beyond`: one does, in runs that the search lacks. A `scenario` of the
   * library shows it, or else a test in `file`.
   */
  | {
      readonly kind: 'progress' | 'beyond';
      readonly why: string;
      readonly scenario: string | null;
      readonly file?: string;
    };
