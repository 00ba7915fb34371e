/**
 * The broken steps behind a violation: events in which a server did what Raft as published would not have done, along
 * everything that happened before. A server that comes back with less than its disk had is one too (PS-6).
 */
import { isFault } from '../../../sim/commands/index.ts';
import { describeEvent } from '../../describe/event-row.ts';
import type { History } from '../../record/history.ts';
import { type EventId, NO_EVENT, type RunCommand, type SimEvent } from '../../../sim/state/types.ts';
import { eventOf } from '../lookup/events.ts';

/** How many events before the violation are looked at. */
const FAR_BACK = 5000;
/** The nearest broken steps say most. */
const MAX_STEPS = 3;

/** Newest first; none where all rules were on and no disk was lost. `roots`: the events that exclude each other. */
export function findRuleDeviations(history: History, roots: readonly EventId[]): SimEvent[] {
  if (!history.world.guaranteesVoid) return [];
  const found: SimEvent[] = [];
  const before = new Set(roots.filter((id) => id !== NO_EVENT));
  const newest = Math.max(...before);
  for (let id = newest; id >= Math.max(0, newest - FAR_BACK) && found.length < MAX_STEPS; id--) {
    if (!before.has(id)) continue;
    const event = eventOf(history, id);
    if (event === null) continue;
    before.add(event.cause).add(event.previous);
    if (isBroken(event)) found.push(event);
  }
  return found;
}

/** A rule that is switched off, or a disk that loses something. */
const isUnsafe = ({ name, args }: RunCommand): boolean => /^(setRule|restart)$/.test(name) && isFault(name, args);

/** What a published rule would have decided otherwise is told as such. */
const isBroken = (event: SimEvent): boolean =>
  (event.command !== null && event.refusal === null && isUnsafe(event.command)) ||
  describeEvent(event).fired.some(({ off }) => off);
