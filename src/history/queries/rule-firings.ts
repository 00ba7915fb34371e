/** How often each rule was tested, and where, up to the present. */
import type { RuleId } from '../../raft/catalog/index.ts';
import type { EventId, SimEvent } from '../../sim/state/types.ts';
import type { EventRow } from '../describe/types.ts';
import { listRowsNewestFirst } from './event-list.ts';
import type { History } from '../record/history.ts';
import { segmentEvents, segmentOf } from '../record/replay.ts';
import { talliedFirings } from '../record/tally.ts';

/** How often a rule was tested and what came of it, up to the present. */
export interface RuleCount {
  readonly rule: RuleId;
  readonly acted: number;
  readonly refused: number;
}

export interface RuleFiringsQuery {
  readonly rule: RuleId;
  readonly verdict: 'acted' | 'refused' | 'both';
  /** Only events older than this one. */
  readonly before: EventId;
  readonly limit: number;
}

/** Every rule that has been tested, in no particular order. */
export function countRuleFirings(history: History): RuleCount[] {
  const { world, tallies, ruleNumbers, segmentSize } = history;
  const number = segmentOf(history, world.events);
  const tally = tallies[number]!;
  const counts = new Map<RuleId, { rule: RuleId; acted: number; refused: number }>();
  const countFor = (rule: RuleId) => {
    const count = counts.get(rule) ?? { rule, acted: 0, refused: 0 };
    counts.set(rule, count);
    return count;
  };
  for (const [rule, at] of ruleNumbers) {
    const count = countFor(rule);
    count.acted = talliedFirings(tally, at, 'acted');
    count.refused = talliedFirings(tally, at, 'refused');
  }
  const rest = world.events % segmentSize;
  const events = rest === 0 ? [] : segmentEvents(history, number);
  for (let i = 0; i < rest; i++) for (const { rule, verdict } of events[i]!.fired) countFor(rule)[verdict]++;
  return [...counts.values()].filter(({ acted, refused }) => acted + refused > 0);
}

/** Events in which a rule gave this verdict, newest first. */
export function listRuleFirings(history: History, { rule, verdict, before, limit }: RuleFiringsQuery): EventRow[] {
  const { tallies, ruleNumbers } = history;
  const at = ruleNumbers.get(rule);
  const upTo = (boundary: number, of: 'acted' | 'refused') =>
    at === undefined || (verdict !== 'both' && verdict !== of) ? 0 : talliedFirings(tallies[boundary]!, at, of);
  const count = (boundary: number) => upTo(boundary, 'acted') + upTo(boundary, 'refused');
  const matches = ({ fired }: SimEvent) =>
    fired.some((one) => one.rule === rule && (verdict === 'both' || one.verdict === verdict));
  return listRowsNewestFirst(
    history,
    { before, after: -1, limit },
    (number) => count(number + 1) > count(number),
    matches,
  );
}
