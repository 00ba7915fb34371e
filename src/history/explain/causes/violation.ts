/** Finds the events behind a safety violation: the conflicting event, rule deviations and double votes. */
import type { History } from '../../record/history.ts';
import { toArray } from '../../../sim/util/append-only-list.ts';
import { EventMark, type SimEvent, type Violation } from '../../../sim/state/types.ts';
import { findRuleDeviations } from './rule-deviations.ts';
import { voteGrantEvent, voteEventsOf } from './deciding-events.ts';
import { eventOf } from '../lookup/events.ts';

/** A violation can involve many events, so only the most important ones are kept. */
const MAX_EVENTS = 6;

/** Returns the events in order of importance. */
export function findViolationCauses(history: History, event: SimEvent): SimEvent[] {
  if ((event.marks & EventMark.violation) === 0) return [];
  const violations = toArray(history.end.violations).filter((violation) => violation.event === event.id);
  const against = violations.map((violation) => eventOf(history, violation.against));
  const roots = violations.flatMap(({ event: id, against: other }) => [id, other]);
  const found = [
    ...findRuleDeviations(history, roots),
    ...violations.flatMap((v) => doubleVotes(history, v)),
    ...against,
  ];
  const earlier = found.filter((other): other is SimEvent => other !== null && other.id < event.id);
  return [...new Map(earlier.map((other) => [other.id, other])).values()].slice(0, MAX_EVENTS);
}

/** For an Election Safety violation, returns both votes of every server that voted in both elections. */
function doubleVotes(history: History, { check, event, against }: Violation): SimEvent[] {
  const elections = [eventOf(history, against), eventOf(history, event)];
  if (check !== 'electionSafety' || elections.includes(null)) return [];
  const [first, second] = elections.map((elected) => allVotes(history, elected!));
  return second!.flatMap((vote) => {
    const other = first!.find(({ server }) => server === vote.server);
    return other === undefined ? [] : [vote, other];
  });
}

/** Returns the events of all votes that an election counted, except the winner's own. */
function allVotes(history: History, elected: SimEvent): SimEvent[] {
  const { envelope } = elected;
  const deciding = envelope === null ? null : eventOf(history, voteGrantEvent(history, envelope.sentBy));
  return [...(deciding === null ? [] : [deciding]), ...voteEventsOf(history, elected)];
}
