/** What is told of the clients' history: its operations, and whether one order explains all their answers. */
import type { MutantId } from '../raft/mutants/index.ts';
import type { Index, ServerId } from '../raft/core/types.ts';
import type { OperationOutcome } from '../sim/state/operation.ts';
import type { ReadModeId } from '../sim/settings/read-modes.ts';
import type { EventId, Micros, RunCommand } from '../sim/state/types.ts';

/** An operation from its call to its end, as it stands at the present. */
export interface OperationBar {
  readonly id: number;
  readonly client: number;
  readonly op: 'set' | 'get' | 'delete' | 'increment';
  readonly key: string;
  /** What a `set` writes, and what the others were told; null for no value or no answer. */
  readonly value: string | null;
  readonly outcome: OperationOutcome;
  /** How often it was sent again; absent for never. */
  readonly retries?: number;
  /** CL-4: it ended because its session was gone. */
  readonly expired?: true;
  /** A read that missed what a client knew already. In the picture only after the conflict, which speaks for itself. */
  readonly stale?: true;
  readonly from: Micros;
  /** Infinity while the client waits. */
  readonly to: Micros;
  /** Its end; its call while the client waits. */
  readonly event: EventId;
  /** When it can have taken effect; absent if the order has no place for it. */
  readonly point?: Micros;
}

export type LinearizabilityResult =
  | { readonly kind: 'linearizable' }
  /** The checker's budget ran out on this key, and no other key has a conflict. */
  | { readonly kind: 'undecided'; readonly key: string }
  | { readonly kind: 'notLinearizable'; readonly conflict: LinearizabilityConflict };

/**
 * About the history up to the present. unchecked: one client only writes, and repeats nothing. checking: the checker is
 * not loaded yet. `clients`: how many take part in the line at any time; 0 if it is unchecked.
 */
export type ClientVerdict = { readonly clients: number } & (
  | LinearizabilityResult
  | { readonly kind: 'unchecked' | 'checking' }
);

export interface LinearizabilityConflict {
  /** The answer with which the history went wrong. */
  readonly event: EventId;
  /** Those that no order explains, by their answers; the last few of `size`. */
  readonly operations: readonly OperationBar[];
  readonly size: number;
  /** Whether it is proved that none of them can be left out. */
  readonly minimal: boolean;
  /** A write in the logs that the run began with belongs to it too. It has no client, and so no bar. */
  readonly withInitial: boolean;
  /** The stale read if there is one, else the last answer. */
  readonly wrong: OperationBar;
  /** The one that was answered before `wrong` was called, with a newer value. */
  readonly missed: OperationBar | null;
  /** The value of `missed`, as long as the key still has it. */
  readonly newer: string | null;
  /** Null if none was found, as where Raft itself has lost an entry. */
  readonly cause: AnomalyCause | null;
}

/** What happened in Raft. */
export type AnomalyCause = { readonly event: EventId; readonly at: Micros; readonly server: ServerId } & (
  | {
      readonly kind: 'stale';
      /** Its store ended at `applied`, and entry `missingIndex` had changed the key. */
      readonly applied: Index;
      readonly missingIndex: Index;
      /** If it took itself for the leader: who had been elected since. Else 0. */
      readonly successor: ServerId;
      readonly reason: AnomalyReason | null;
    }
  | {
      readonly kind: 'twice';
      readonly write: OperationBar;
      readonly entries: readonly [Index, Index];
      readonly reason: AnomalyReason;
    }
);

/** Why it could happen. */
export type AnomalyReason =
  | { readonly kind: 'way'; readonly way: ReadModeId }
  | { readonly kind: 'rule'; readonly rule: MutantId }
  /** `command` broke what a lease assumes. */
  | { readonly kind: 'lease'; readonly command: RunCommand | null }
  | { readonly kind: 'noSession' };

export interface CheckedTimeRange {
  readonly from: Micros;
  readonly to: Micros;
}

/** The end of the order that explains the answers up to the present. */
export interface LinearizationTail {
  readonly last: readonly OperationBar[];
  readonly length: number;
  /** The oldest of those that wait and have no place in it. */
  readonly waiting: readonly OperationBar[];
  /** The first wrong answer, if the line is known to have one after the present. */
  readonly nextViolation: EventId | null;
}

/** One line with each way of reading, up to `until`. */
export interface ReadModeComparison {
  readonly until: Micros;
  /** The read that is compared; null where it does not come about with every way. */
  readonly read: OperationBar | null;
  readonly ways: readonly ReadModeOutcome[];
}

export interface ReadModeOutcome {
  readonly way: ReadModeId;
  /** The line that is shown reads so throughout. */
  readonly isShown: boolean;
  /** What becomes of the read that is compared. */
  readonly read: OperationBar | null;
  readonly reads: number;
  readonly answered: number;
  readonly stale: number;
  /** The median, from call to answer; null without any. */
  readonly wait: Micros | null;
  readonly verdict: LinearizabilityResult['kind'];
}
