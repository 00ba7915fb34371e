/** The rows of the Steps list. */
import { STEP_MECHANICS } from '#sim/commands/step.ts';
import { summarizeMessage } from '#sim/network/message-kind.ts';
import type { RunCommand } from '#sim/state/types.ts';
import { decodeStep } from '#sim/steps/definitions.ts';
import { expandStep } from '#sim/steps/expand.ts';
import { commandTitle } from '#sim/steps/titles.ts';
import { MS, timeText } from '#sim/util/time.ts';
import type { History } from '../record/history.ts';
import type { Moment } from '../record/moment.ts';
import { eventsBetween, worldAt } from '../record/replay.ts';
import { isSkipped, listActions, type RecordedAction } from './actions.ts';
import { momentAfterAction } from '../record/action-extent.ts';
import { type StepSummary, summarizeAction } from './summary.ts';

export interface StepRow {
  /** Only a step has an id. The other rows are commands, and the time for which the run was live before a step. */
  readonly id: number | null;
  /** The name of the step or the command, or 'live'. */
  readonly name: string;
  readonly title: string;
  readonly end: Moment;
  /** Null if the row was not played, or is 'live'. */
  readonly summary: StepSummary | null;
  readonly isSkipped: boolean;
  /** Why the first of the skipped steps doesn't work; otherwise ''. */
  readonly problem: string;
  /** Set for a command that a note can stand for, such as one delivery under the manual clock. */
  readonly isDetail: boolean;
}

/** Every step has a row, but only the latest commands outside of steps do. */
const MAX_COMMAND_ROWS = 300;

/** What an action did never changes, and an edit or a replay makes new commands. */
const rowCache = new WeakMap<RunCommand, readonly StepRow[]>();

export function listStepRows(history: History): readonly StepRow[] {
  const actions = listActions(history);
  const oldestShown = actions.filter(({ command }) => command.name !== 'step').at(-MAX_COMMAND_ROWS)?.first ?? 0;
  return actions.flatMap((action, i): readonly StepRow[] => {
    const { command, first, last, start, isClockManualAtStart } = action;
    if (command.name !== 'step' && first < oldestShown) return [];
    const lastCommand = history.end.run.commands[last]!;
    if (rowCache.has(lastCommand)) return rowCache.get(lastCommand)!;
    const previous = actions[i - 1];
    const row = rowOf(history, action, previous !== undefined && isSkipped(previous));
    const followsLiveTime = command.name === 'step' && !isClockManualAtStart && start.now > (previous?.command.at ?? 0);
    // The clock rounds down too.
    const title = `Run live until ${timeText(start.now - (start.now % MS))}`;
    const rows = followsLiveTime ? [{ ...PLAIN_ROW, name: 'live', title, end: start }, row] : [row];
    rowCache.set(lastCommand, rows);
    return rows;
  });
}

const PLAIN_ROW = { id: null, summary: null, isSkipped: false, problem: '', isDetail: false } as const;

function rowOf(history: History, action: RecordedAction, followsSkippedStep: boolean): StepRow {
  const { command, start } = action;
  const end = momentAfterAction(history, action);
  const events = eventsBetween(history, start, end);
  if (command.name !== 'step') {
    const { name } = command;
    const { envelope } = events[0]!;
    const title = commandTitle(command, envelope === null ? undefined : summarizeMessage(envelope));
    const isDetail = STEP_MECHANICS.has(name) || ['write', 'read', 'release', 'delay'].includes(name);
    return { ...PLAIN_ROW, name, title, end, summary: summarizeAction(events), isDetail };
  }
  const { id, title, action: encoded } = command.args;
  const step = decodeStep(encoded);
  const row = { ...PLAIN_ROW, id, name: step.name, title, end };
  if (!isSkipped(action)) return { ...row, summary: summarizeAction(events, () => worldAt(history, start)) };
  const attempt = followsSkippedStep ? null : expandStep(worldAt(history, start), step, id);
  return { ...row, isSkipped: true, problem: attempt?.ok === false ? attempt.problem : '' };
}
