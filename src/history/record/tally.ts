/**
 * What is counted of the events of a run, so that nobody has to scan a million of them: a row of numbers at every
 * boundary between two segments. The rows are cumulative, so the difference of two tells what lies between.
 */
import type { RuleId } from '../../raft/catalog/index.ts';
import type { ServerId } from '../../raft/core/types.ts';
import { CLIENT, KEY_EVENT_MARKS, EventMark, type SimEvent } from '../../sim/state/types.ts';
import { type EventFilter, FAULT_MARKS } from './event-filter.ts';
import { endsMessage } from '../../sim/network/message-end.ts';

const FILTERS = ['all', 'key', 'faults', 'refused'] as const satisfies readonly EventFilter[];

/** Both lists may grow from one boundary to the next: servers are added, rules are met for the first time. */
export interface Tally {
  /**
   * By server, and first for all together: events since the start for each filter, then the marks of the segment that ends
   * here joined by "or".
   */
  readonly servers: Int32Array;
  /** By rule, in the order in which the run first saw them: how often it acted and how often it refused. */
  readonly rules: Int32Array;
}
export type RuleNumbers = Map<RuleId, number>;

const WIDTH = FILTERS.length + 1;
const JOINED = FILTERS.length;

export const emptyTally = (): Tally => ({ servers: new Int32Array(WIDTH), rules: new Int32Array() });

/** The tally after `events`, which follow the one after which `before` was taken. `servers`: how many there are by now. */
export function extendTally(before: Tally, events: readonly SimEvent[], servers: number, numbers: RuleNumbers): Tally {
  for (const { fired } of events) {
    for (const { rule } of fired) if (!numbers.has(rule)) numbers.set(rule, numbers.size);
  }
  const counts = new Int32Array(WIDTH * (servers + 1));
  counts.set(before.servers);
  for (let server = 0; server <= servers; server++) counts[WIDTH * server + JOINED] = 0;
  const rules = new Int32Array(2 * numbers.size);
  rules.set(before.rules);
  for (const event of events) {
    const { marks, fired } = event;
    const { envelope } = event;
    count(counts, 0, marks);
    if (event.server !== CLIENT) count(counts, event.server, marks);
    else if (envelope !== null && endsMessage(event)) {
      if (envelope.from !== CLIENT) count(counts, envelope.from, marks);
      if (envelope.to !== CLIENT && envelope.to !== envelope.from) count(counts, envelope.to, marks);
    }
    for (const { rule, verdict } of fired) rules[2 * numbers.get(rule)! + (verdict === 'acted' ? 0 : 1)]!++;
  }
  return { servers: counts, rules };
}

function count(counts: Int32Array, server: ServerId, marks: number): void {
  const at = WIDTH * server;
  counts[at]!++;
  if (marks === 0) return;
  if ((marks & KEY_EVENT_MARKS) !== 0) counts[at + 1]!++;
  if ((marks & FAULT_MARKS) !== 0) counts[at + 2]!++;
  if ((marks & EventMark.refusal) !== 0) counts[at + 3]!++;
  counts[at + JOINED]! |= marks;
}

/** Events since the start that pass `filter`; `server` 0 for all. */
export const talliedEvents = ({ servers }: Tally, filter: EventFilter, server: ServerId): number =>
  servers[WIDTH * server + FILTERS.indexOf(filter)] ?? 0;

/** The marks that the events of the segment before hold; `server` 0 for all. */
export const talliedMarks = ({ servers }: Tally, server: ServerId): number => servers[WIDTH * server + JOINED] ?? 0;

/** How often rule number `rule` gave this verdict since the start. */
export const talliedFirings = ({ rules }: Tally, rule: number, verdict: 'acted' | 'refused'): number =>
  rules[2 * rule + (verdict === 'acted' ? 0 : 1)] ?? 0;
