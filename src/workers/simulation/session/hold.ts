/**
 * Holds lines of the run at a moment: where a question is asked, nobody may know what comes of it. In the place of each
 * line that has that future there stands as much of it as may be known, so whatever is asked is answered from that
 * alone. Loaded when the first line is held.
 */
import { owningBranch, shownBranch } from '../../../history/branches/branch.ts';
import { catchUp } from '../../../history/record/catch-up.ts';
import { forkHistory } from '../../../history/record/fork.ts';
import type { History } from '../../../history/record/history.ts';
import { isBefore, type Moment } from '../../../history/record/moment.ts';
import { endMoment, currentMoment, seek } from '../../../history/record/navigation.ts';
import { firstDivergentEvent } from '../../../history/record/divergence.ts';
import {
  type MoveResult,
  type BranchHold,
  currentHistory,
  problem,
  type SimulationSession,
  startNewEpoch,
} from './session.ts';
import { latestReachableTime } from './stop-conditions.ts';

/** Where the line is not known as far as that, it is lived on to there. */
export function setHold(session: SimulationSession, at: Moment | null, exhausted: () => boolean): MoveResult {
  if (at !== null && !isMoment(at)) return problem('badRequest', NO_MOMENT);
  const before = endMoment(currentHistory(session));
  session.hold?.lift();
  session.hold = null;
  if (at !== null) {
    simulateTo(currentHistory(session), at, exhausted);
    session.hold = createHold(session, at);
    session.hold.apply();
  }
  const after = endMoment(currentHistory(session));
  // Of the events that are known others may be told than before.
  if (after.events !== before.events || after.now !== before.now) startNewEpoch(session);
  return { news: 'key' };
}

const isMoment = ({ events, now }: Moment): boolean =>
  [events, now].every((number) => Number.isSafeInteger(number) && number >= 0);
const NO_MOMENT = 'The hold position must have an event count and a time in microseconds, both 0 or more.';

function simulateTo(history: History, { events, now }: Moment, exhausted: () => boolean): void {
  const at = { events, now: Math.min(now, latestReachableTime(history)) };
  if (!isBefore(endMoment(history), at)) return;
  const here = currentMoment(history);
  seek(history, endMoment(history));
  catchUp(history, at, exhausted);
  seek(history, here);
}

/** What a line is up to a moment. Its commands stay, since the page keeps them as those of the run. */
function closed(history: History, at: Moment): History {
  const known = forkHistory(history, at);
  known.end.run = history.end.run;
  known.closed = true;
  return known;
}

function createHold(session: SimulationSession, at: Moment): BranchHold {
  const { branches: all } = session;
  /** What may be known of every line that has the future that is held: up to there they are the same. */
  const known = closed(currentHistory(session), at);
  const moment = endMoment(known);
  const isHeld = (history: History) => firstDivergentEvent(history, known) > moment.events;

  return {
    all,
    lift() {
      if (currentHistory(session) === known) seek(shownBranch(all).history, currentMoment(known));
      session.branches = all;
    },
    apply() {
      const shown = shownBranch(all);
      const { history } = shown;
      if (isHeld(history)) {
        const here = currentMoment(history);
        if (isBefore(moment, shown.fork)) all.shown = owningBranch(all, shown, moment).id;
        seek(known, here);
        if (isBefore(moment, here)) startNewEpoch(session);
      }
      // What parts from a line that is held, and later, is not known to be there.
      const list = all.list.flatMap((branch) => {
        if (!isHeld(branch.history)) return [branch];
        return isBefore(moment, branch.fork) ? [] : [{ ...branch, history: known }];
      });
      session.branches = { ...all, list };
    },
  };
}
