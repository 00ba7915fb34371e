/** Checks that the last run that the user changed is stored, and is on the screen or offered whenever the Playground is. */
import type { RunActivity, RunOutline } from './run-activity.ts';

/** Time passing adds no command, but Play may add one that starts the clock. */
const continues = (run: RunOutline | null, work: RunOutline): boolean =>
  run?.seed === work.seed && work.times.every((time, i) => run.times[i] === time);

export interface KeptRunCheck {
  /** The run that must be kept from now on, or null if the walk doesn't know it. */
  readonly work: RunOutline | null;
  readonly fault?: string;
}

interface Screen extends RunActivity {
  readonly isPresenting: boolean;
}

/** `work` is the result of the check after the previous step. */
export function checkKeptRun(work: RunOutline | null, before: Screen | null, after: Screen): KeptRunCheck {
  const showsOwnRun = (screen: Screen | null): boolean =>
    screen !== null && (screen.isInPlayground || screen.isPresenting);
  const { runAfterAction, storedRun, openRun } = after;
  if (runAfterAction && showsOwnRun(after)) {
    const mustBeKept = after.isInPlayground && !after.isPresenting && !after.isRunLent && !after.hasEdit;
    if (continues(storedRun, runAfterAction) && !(after.isRunLent && work)) return { work: runAfterAction };
    if (mustBeKept && showsOwnRun(before) && continues(openRun, runAfterAction))
      return { work, fault: 'The user’s action is not stored.' };
  }
  if (work === null) return { work };
  if (!continues(storedRun, work)) {
    // An edit changes the run in ways that the walk doesn't follow.
    const isEdited = showsOwnRun(after) && (after.hasEdit || storedRun?.seed === work.seed);
    return isEdited || after.hasDiscarded
      ? { work: null }
      : { work, fault: 'The last run that the user changed is no longer stored.' };
  }
  const isFound = continues(openRun, work) || after.isOfferShown || after.isOfferDeclined;
  return after.isInPlayground && !after.isPresenting && !isFound
    ? { work, fault: 'The last run that the user changed is neither on the screen nor offered.' }
    : { work };
}
