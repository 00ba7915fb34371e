/** The types of the package's public API that differ from the internal types of the same name. */
import type * as sessions from '../clients/sessions.ts';
import type * as reports from '../core/reports.ts';
import type * as core from '../core/types.ts';
import type { Rules } from './rule-table.ts';

/**
 * The `silence` timer lasts the minimum election timeout. It tells a follower that it has not heard from the leader
 * recently, so that it may grant votes again under PreVote or leader stickiness. A leader uses it to time a round of
 * catching up a new server.
 */
export type TimerKind = 'election' | 'heartbeat' | 'silence';

export type Input =
  | Exclude<core.Input, { type: 'timeout' | 'read' }>
  | { readonly type: 'timeout'; readonly timer: TimerKind }
  /**
   * `way` is the read mode. The read waits until the server has applied `seen`, the highest index that the client has
   * seen, so that a client never reads older data than before (monotonic reads, §6.4.1 of the Raft dissertation).
   */
  | {
      readonly type: 'read';
      readonly request: core.RequestId;
      readonly way: core.ReadMode;
      readonly seen?: core.Index;
    };

export type Effect =
  | Exclude<core.Effect, { type: 'setTimer' | 'clearTimer' }>
  | { readonly type: 'setTimer'; readonly timer: TimerKind }
  | { readonly type: 'clearTimer'; readonly timer: TimerKind };

export interface Options extends Omit<core.Options, 'ruleOverrides'> {
  /** @deprecated Use `configurationAtApply`. */
  readonly membersAtApply?: boolean;
  /** The protocol's decisions. Each one can be replaced individually. */
  readonly rules: Rules;
}

export interface RuleReport extends Omit<reports.RuleReport, 'verdict'> {
  /** Whether the rule took effect, or rejected or delayed something. */
  readonly verdict: 'acted' | 'refused';
}

/** The result of one input: the new state, the effects to perform, and a report for each rule that was involved. */
export interface Step {
  readonly server: core.Server;
  readonly effects: readonly Effect[];
  readonly fired: readonly RuleReport[];
}

/** The result of applying one log entry to the client sessions. */
export interface SessionStep extends Omit<sessions.SessionStep, 'reports'> {
  readonly fired: readonly RuleReport[];
}
