/**
 * Holds a run at a moment, so that the user can't see the outcome of a lesson question before answering it. Each
 * affected branch is replaced by a copy that ends at the hold, so no request can reveal later events. This module is
 * loaded on demand.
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

/**
 * Sets or removes the hold. If the hold is beyond the recorded part of the branch, the branch is simulated up to it.
 */
export function setHold(session: SimulationSession, at: Moment | null, exhausted: () => boolean): MoveResult {
  if (at !== null && !isMoment(at)) return problem('badRequest', INVALID_MOMENT);
  const before = endMoment(currentHistory(session));
  session.hold?.lift();
  session.hold = null;
  if (at !== null) {
    simulateTo(currentHistory(session), at, exhausted);
    session.hold = createHold(session, at);
    session.hold.apply();
  }
  const after = endMoment(currentHistory(session));
  // The set of visible events has changed.
  if (after.events !== before.events || after.now !== before.now) startNewEpoch(session);
  return { news: 'key' };
}

const isMoment = ({ events, now }: Moment): boolean =>
  [events, now].every((number) => Number.isSafeInteger(number) && number >= 0);
const INVALID_MOMENT =
  'The point at which playback stops must have an event count and a time in microseconds, both 0 or more.';

function simulateTo(history: History, { events, now }: Moment, exhausted: () => boolean): void {
  const at = { events, now: Math.min(now, latestReachableTime(history)) };
  if (!isBefore(endMoment(history), at)) return;
  const here = currentMoment(history);
  seek(history, endMoment(history));
  catchUp(history, at, exhausted);
  seek(history, here);
}

/**
 * Returns a copy of a history that ends at `at`. It keeps all commands, because the page stores them as part of the
 * run.
 */
function truncatedCopy(history: History, at: Moment): History {
  const visible = forkHistory(history, at);
  visible.end.run = history.end.run;
  visible.closed = true;
  return visible;
}

function createHold(session: SimulationSession, at: Moment): BranchHold {
  const { branches: all } = session;
  /** The visible part of every held branch. Those branches are identical up to the hold. */
  const visible = truncatedCopy(currentHistory(session), at);
  const moment = endMoment(visible);
  const isHeld = (history: History) => firstDivergentEvent(history, visible) > moment.events;

  return {
    all,
    lift() {
      if (currentHistory(session) === visible) seek(shownBranch(all).history, currentMoment(visible));
      session.branches = all;
    },
    apply() {
      const shown = shownBranch(all);
      const { history } = shown;
      if (isHeld(history)) {
        const here = currentMoment(history);
        if (isBefore(moment, shown.fork)) all.shown = owningBranch(all, shown, moment).id;
        seek(visible, here);
        if (isBefore(moment, here)) startNewEpoch(session);
      }
      // Hide the branches that fork from a held branch after the hold.
      const list = all.list.flatMap((branch) => {
        if (!isHeld(branch.history)) return [branch];
        return isBefore(moment, branch.fork) ? [] : [{ ...branch, history: visible }];
      });
      session.branches = { ...all, list };
    },
  };
}
