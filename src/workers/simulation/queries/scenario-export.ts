/** The branch that is shown as the text of a scenario file. Loaded when it is asked for. */
import { recordScenario, type RunPosition } from '../../../formats/scenario/file/recorder.ts';
import { writeScenario } from '../../../formats/scenario/file/writer.ts';
import { endMoment, type History, type Moment, worldAt } from '../../../history/index.ts';
import type { SimulationParams } from '../protocol.ts';

export function exportScenario(history: History, params: SimulationParams<'exportScenario'>): string {
  const notes = params.notes.map(({ moment, ...text }) => ({ ...positionOf(history, moment), ...text }));
  const { run, nextCommand } = history.end;
  // Of a line that is held, what is still to come is not told.
  const done = history.closed ? { ...run, commands: run.commands.slice(0, nextCommand) } : run;
  return writeScenario(
    recordScenario({ run: done, end: positionOf(history, endMoment(history)), title: params.title, notes }),
  );
}

/** The moment by its time: events taken at that very instant. */
function positionOf(history: History, moment: Moment): RunPosition {
  const { now, takenNow } = worldAt(history, moment);
  return { at: now, after: takenNow };
}
