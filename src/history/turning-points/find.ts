import { currentSplitVote } from '#sim/analysis/split-vote.ts';
import { actionFrom, momentAfterAction } from '../record/action-extent.ts';
import type { History } from '../record/history.ts';
import { type Moment, RUN_START } from '../record/moment.ts';
import { endMoment } from '../record/navigation.ts';
import { worldAt } from '../record/replay.ts';
import { foldOccurrences } from './fold.ts';
import { occurrencesBefore } from './scan.ts';
import type { TurningPoint } from './types.ts';

/**
 * Returns all turning points between two moments, from steps and Live alike, oldest first. No two have the same moment. The
 * result doesn't depend on the history's present, or on anything after `end`.
 */
export function findTurningPoints(
  history: History,
  start: Moment = RUN_START,
  end: Moment = endMoment(history),
): readonly TurningPoint[] {
  const occurrences = occurrencesBefore(history, end.events).filter(({ moment }) => moment.events > start.events);
  const points = foldOccurrences(occurrences, history.checkpoints[0]!.settings.heartbeatInterval);
  // The user saw a step's result, so the step's last turning point has that picture.
  return points.map((point, i) => {
    const { step } = point.parts.at(-1)!;
    if (step === null) return point;
    const moment = momentAfterAction(history, actionFrom(history, step));
    const limit = Math.min(end.events, (points[i + 1]?.moment.events ?? Infinity) - 1);
    if (moment.events > limit || moment.events < point.moment.events) return point;
    const { kind, term } = point.main;
    return kind === 'split' && currentSplitVote(worldAt(history, moment))?.term !== term ? point : { ...point, moment };
  });
}
