/** Lists what happened in a run, for a story that has no captions: the user's actions, and the events between them. */
import { MESSAGE_FAULTS, STEP_MECHANICS } from '#sim/commands/step.ts';
import { EventMark, type SimEvent } from '#sim/state/types.ts';
import { momentAfterAction } from '../record/action-extent.ts';
import type { History } from '../record/history.ts';
import type { Moment } from '../record/moment.ts';
import { endMoment } from '../record/navigation.ts';
import { eventsBetween, worldAt } from '../record/replay.ts';
import { isSkipped, listActions } from './actions.ts';
import { MAX_STORY_EVENTS } from './story-limit.ts';
import { type StepSummary, summarizeAction, summarizeEvents } from './summary.ts';

export interface StoryRow {
  readonly end: Moment;
  readonly summary: StepSummary;
  /** The `EventMark` flags of all its events. */
  readonly marks: number;
}

const { roleChange, commit, append, truncate, client, violation } = EventMark;
const NOTABLE_MARKS = roleChange | commit | append | truncate | client | violation;

/** A row of events also ends at each of the `breaks`, which are numbers of events. Returns null if the run is too long. */
export function listStoryRows(history: History, breaks: readonly number[] = []): readonly StoryRow[] | null {
  if (history.end.events > MAX_STORY_EVENTS) return null;
  const rows: StoryRow[] = [];
  let position: Moment = { events: history.end.run.options.servers, now: 0 };
  for (const action of listActions(history)) {
    const { command, start } = action;
    const isTold =
      command.name === 'timeout' || (!action.isClockManualAtStart && MESSAGE_FAULTS.includes(command.name));
    if (isSkipped(action) || (STEP_MECHANICS.has(command.name) && !isTold)) continue;
    rows.push(...rowsOfEvents(eventsBetween(history, position, start), breaks));
    position = momentAfterAction(history, action);
    const events = eventsBetween(history, start, position);
    rows.push(
      rowOf(
        events,
        position,
        summarizeAction(events, () => worldAt(history, start)),
      ),
    );
  }
  return [...rows, ...rowsOfEvents(eventsBetween(history, position, endMoment(history)), breaks)];
}

/** The number of events after each step, by the step's id. */
export const stepEndsOf = (history: History): Readonly<Record<number, number>> =>
  Object.fromEntries(
    listActions(history).flatMap((action) =>
      action.command.name === 'step' ? [[action.command.args.id, momentAfterAction(history, action).events]] : [],
    ),
  );

const rowOf = (events: readonly SimEvent[], end: Moment, summary: StepSummary): StoryRow => ({
  end,
  summary,
  marks: events.reduce((marks, event) => marks | event.marks, 0),
});

const endsRow = ({ before, after, marks }: SimEvent): boolean =>
  (marks & violation) !== 0 || (after?.volatile.role.name === 'leader' && before?.volatile.role.name !== 'leader');

/** Each row is one election or one change of the logs, so that a picture can follow it. */
function rowsOfEvents(events: readonly SimEvent[], breaks: readonly number[]): readonly StoryRow[] {
  const parts: SimEvent[][] = [[]];
  for (const event of events) {
    const hasAppended = (): boolean => parts.at(-1)!.some(({ marks }) => marks & (append | commit));
    if ((event.marks & (truncate | roleChange)) !== 0 && hasAppended()) parts.push([]);
    parts.at(-1)!.push(event);
    if (endsRow(event) || breaks.includes(event.id + 1)) parts.push([]);
  }
  return parts.flatMap((part) => {
    const lastIndex = part.findLastIndex(({ marks }) => marks & NOTABLE_MARKS);
    const last = part[lastIndex];
    if (last === undefined) return [];
    const told = part.slice(0, lastIndex + 1);
    return rowOf(told, { events: last.id + 1, now: last.at }, summarizeEvents(told));
  });
}
