/** MC-7: the rounds in which future voters come level with the log, read from the events in which the rule fired. */
import type { Micros } from '../../../../sim/state/types.ts';
import type { EventRow } from '../../../../history/describe/types.ts';
import type { FiringsQuery } from '../../../store/index.ts';

/** The events in which a round of catching up began or ended. The limit covers the most rounds that a change can take. */
export const CATCH_UP_QUERY: FiringsQuery = { rule: 'MC-7', verdict: 'both', before: Infinity, limit: 20 };

export interface CatchUpRoundSummary {
  readonly number: number;
  /** The leader's last entry when the round began: it ends when they have that. */
  readonly upTo: number;
  /** NaN while it goes on. */
  readonly lasted: Micros;
}

export interface CatchUpSummary {
  readonly rounds: readonly CatchUpRoundSummary[];
  /** The event in which the leader gave up; null where it did not. */
  readonly givenUp: EventRow | null;
}

/** The last time that somebody had to catch up. `rows`: events in which MC-7 fired, newest first. */
export function lastCatchUp(rows: readonly EventRow[]): CatchUpSummary {
  const rounds: CatchUpRoundSummary[] = [];
  let end = Number.NaN;
  for (const row of rows) {
    const facts = factsOf(row);
    if (begins(facts)) {
      rounds.unshift({ number: facts['round']!, upTo: facts['upTo']!, lasted: end - row.at });
      if (facts['round'] === 1) break;
    }
    end = row.at;
  }
  const [newest] = rows;
  return { rounds, givenUp: newest && 'givenUp' in factsOf(newest) ? newest : null };
}

type Facts = Readonly<Record<string, number>>;
const factsOf = ({ fired }: EventRow): Facts => {
  const one = fired.find(({ rule }) => rule === CATCH_UP_QUERY.rule)!;
  return one.verdict === 'refused' ? (one.facts as Facts) : {};
};

/** A round begins where not all that is wanted is there; where there is nothing left to wait for, the rule acts. */
const begins = (facts: Facts): boolean => 'upTo' in facts;
