/** The description of an event, as plain data. */
import type { RuleReport } from '#raft/core/reports.ts';
import type { MessageId, SimEvent } from '#sim/state/types.ts';
import type { EventOutcome } from './outcome.ts';

/** A rule that fired in an event, as it is shown to the user. */
export interface DescribedReport extends RuleReport {
  /**
   * Set if the rule is disabled and correct Raft would have decided differently. `facts`, the values that the rule
   * looked at, then show the difference.
   */
  readonly isViolated?: true;
}

/** One line of the Events list, as plain data. */
export interface EventRow extends Pick<SimEvent, 'id' | 'at' | 'kind' | 'server' | 'cause' | 'marks'> {
  /** The id of the event's message, or `NO_MESSAGE`. */
  readonly message: MessageId;
  /** What the server or client did in the event, such as granting a vote. */
  readonly outcomes: readonly EventOutcome[];
  /** The rules that fired in the event. */
  readonly firedRules: readonly DescribedReport[];
  /** Set while a rule that is off makes the quorum smaller or larger than a majority. */
  readonly hasResizedQuorum?: true;
}
