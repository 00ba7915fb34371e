/** Discards the end of a recorded run, for example after "Run until" has searched ahead and found nothing. */
import { forkHistory } from './fork.ts';
import type { History } from './history.ts';
import { isBefore, type Moment } from './moment.ts';
import { endMoment } from './navigation.ts';

/**
 * Makes `moment` both the end and the point that the user is viewing. Later commands stay pending, so advancing again
 * gives the same events. Returns false if nothing was recorded after `moment`.
 */
export function truncateHistory(history: History, moment: Moment): boolean {
  if (!isBefore(moment, endMoment(history))) return false;
  const { run } = history.end;
  Object.assign(history, forkHistory(history, moment));
  history.end.run = run;
  return true;
}
