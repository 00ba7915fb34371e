/**
 * Chooses the key events that tell the story of a time range, if an animation has no time for all of them. An event's
 * outcomes are the things that happened in it.
 */
import type { EventOutcome } from '#history/describe/outcome.ts';
import type { EventRow } from '#history/describe/types.ts';
import { COMMANDS_FORCING_NORMAL_EVENTS } from './event-sentence.ts';
import { EventMark } from '#sim/state/types.ts';

export interface KeyEvent {
  readonly row: EventRow;
  readonly headline: string;
}

const hasOutcome =
  (what: EventOutcome['what']) =>
  ({ outcomes }: EventRow): boolean =>
    outcomes.some((outcome) => outcome.what === what);
const hasMark =
  (mark: number) =>
  ({ marks }: EventRow): boolean =>
    (marks & mark) !== 0;

const isViolation = hasMark(EventMark.violation);
const hasNewLeader = hasOutcome('becomesLeader');
const isFault = hasMark(EventMark.fault);
const isUserAction = ({ outcomes }: EventRow): boolean =>
  outcomes.some((outcome) => outcome.what === 'userCommand' && !COMMANDS_FORCING_NORMAL_EVENTS.has(outcome.name));

/** The importance of each kind of event. An event gets the weight of the first row that matches it. */
const WEIGHT_BY_KIND: readonly (readonly [matches: (row: EventRow) => boolean, weight: number])[] = [
  [isViolation, 10],
  [hasNewLeader, 9],
  [isFault, 8],
  [hasMark(EventMark.configurationChange), 7],
  [hasOutcome('installsSnapshot'), 7],
  [hasOutcome('compacts'), 6],
  [hasOutcome('appendsCommand'), 6],
  [hasOutcome('deletesEntries'), 6],
  [hasOutcome('clientGetsReadResult'), 6],
  [hasOutcome('commits'), 5],
  [hasOutcome('clientFinishesWrite'), 3],
  [hasMark(EventMark.client), 2],
  [isUserAction, 5],
  [hasMark(EventMark.roleChange), 4],
  [hasOutcome('storesEntries'), 3],
  [() => true, 2],
];

/**
 * Returns at most `limit` events, in their order. An event counts for less each time that its kind repeats, until a
 * fault or a new leader changes the situation. A tie goes to the later event, which is closer to the outcome.
 */
export function selectKeyEvents(events: readonly KeyEvent[], limit: number): readonly KeyEvent[] {
  const counts = new Map<number | string, number>();
  const ranked = events.map((event) => {
    const { row, headline } = event;
    if (isFault(row) || hasNewLeader(row)) counts.clear();
    const kind = WEIGHT_BY_KIND.findIndex(([matches]) => matches(row));
    const repetitionKey = isViolation(row) ? headline : kind;
    const count = (counts.get(repetitionKey) ?? 0) + 1;
    counts.set(repetitionKey, count);
    const [, weight] = WEIGHT_BY_KIND[kind]!;
    return { event, importance: weight / count };
  });
  const selected = ranked.toSorted((a, b) => a.importance - b.importance).slice(-limit);
  return selected.map(({ event }) => event).sort((a, b) => a.row.id - b.row.id);
}
