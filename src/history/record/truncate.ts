/** Discards the end of a history, for example after a run-until search that found nothing. */
import { forkHistory } from './fork.ts';
import type { History } from './history.ts';
import { isBefore, type Moment } from './moment.ts';
import { endMoment } from './navigation.ts';

/**
 * Makes `moment` both the end and the present. Later commands stay pending, so advancing again gives the same events.
 * Returns false if nothing was recorded after `moment`.
 */
export function truncateHistory(history: History, moment: Moment): boolean {
  if (!isBefore(moment, endMoment(history))) return false;
  const { run } = history.end;
  Object.assign(history, forkHistory(history, moment));
  history.end.run = run;
  return true;
}
