/** The branch that is shown as the text of a scenario file. Loaded when it is asked for. */
import { recordScenario, type RunPosition } from '../../../formats/scenario/file/recorder.ts';
import { writeScenario } from '../../../formats/scenario/file/writer.ts';
import { endMoment, type History, type Moment, worldAt } from '../../../history/index.ts';
import type { SimulationRequest, SimulationResponse } from '../frame/types.ts';

export function exportScenario(
  history: History,
  request: Extract<SimulationRequest, { type: 'record' }>,
): SimulationResponse {
  const { n, title } = request;
  const notes = request.notes.map(({ moment, ...said }) => ({ ...spotOf(history, moment), ...said }));
  const { run, nextCommand } = history.end;
  // Of a line that is held, what is still to come is not told.
  const done = history.closed ? { ...run, commands: run.commands.slice(0, nextCommand) } : run;
  return {
    type: 'recorded',
    n,
    text: writeScenario(recordScenario({ run: done, end: spotOf(history, endMoment(history)), title, notes })),
  };
}

/** The moment by its time: events taken at that very instant. */
function spotOf(history: History, moment: Moment): RunPosition {
  const { now, takenNow } = worldAt(history, moment);
  return { at: now, after: takenNow };
}
