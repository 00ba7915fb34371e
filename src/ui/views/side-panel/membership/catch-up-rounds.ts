/** Reconstructs the rounds in which new voters catch up with the leader's log (dissertation §4.2.1) from the events. */
import type { Micros } from '../../../../sim/state/types.ts';
import type { EventRow } from '../../../../history/describe/types.ts';
import type { FiringsQuery } from '../../../store/index.ts';

/**
 * Finds the newest events in which the catch-up rule (MC-7) either took effect or rejected the membership change, which
 * is whenever a round starts or ends. `limit` is enough events for the longest catch-up.
 */
export const CATCH_UP_QUERY: FiringsQuery = { rule: 'MC-7', verdict: 'both', before: Infinity, limit: 20 };

export interface CatchUpRoundSummary {
  readonly number: number;
  /** The leader's last index when the round started. The round ends when the new voters have that entry. */
  readonly targetIndex: number;
  /** The duration of the round, or NaN while it is in progress. */
  readonly duration: Micros;
}

export interface CatchUpSummary {
  readonly rounds: readonly CatchUpRoundSummary[];
  /** The event in which the leader aborted the change, or null if it didn't. */
  readonly abortEvent: EventRow | null;
}

/** Summarizes the most recent catch-up. `rows` are the events from `CATCH_UP_QUERY`, newest first. */
export function lastCatchUp(rows: readonly EventRow[]): CatchUpSummary {
  const rounds: CatchUpRoundSummary[] = [];
  let roundEndedAt = Number.NaN;
  for (const row of rows) {
    const facts = factsOf(row);
    if (startsRound(facts)) {
      rounds.unshift({ number: facts['round']!, targetIndex: facts['upTo']!, duration: roundEndedAt - row.at });
      if (facts['round'] === 1) break;
    }
    roundEndedAt = row.at;
  }
  const [newestEvent] = rows;
  // The rule reports `givenUp` when the leader aborts the change.
  return { rounds, abortEvent: newestEvent && 'givenUp' in factsOf(newestEvent) ? newestEvent : null };
}

type Facts = Readonly<Record<string, number>>;
/** Returns the values that the rule reported with a rejection, such as the round number. */
const factsOf = ({ firedRules }: EventRow): Facts => {
  const firing = firedRules.find(({ rule }) => rule === CATCH_UP_QUERY.rule)!;
  return firing.verdict === 'rejected' ? (firing.facts as Facts) : {};
};

/** The rule reports a new round as a rejection with an `upTo` fact, because the change has to keep waiting. */
const startsRound = (facts: Facts): boolean => 'upTo' in facts;
