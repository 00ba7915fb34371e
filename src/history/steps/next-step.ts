/** Carries out one press of Next. */
import type { World } from '#sim/state/world.ts';
import { lateDelivery, type NextStep, nextStep } from '#sim/steps/next-step.ts';
import { type Branches, shownHistory } from '../branches/branch.ts';
import type { History } from '../record/history.ts';
import { worldAt } from '../record/replay.ts';
import { type EditResult, insertionPoint, takeStep } from './edit.ts';

const NO_NEXT_STEP = 'Next has no step that would change anything. Select a server to act on it.';

const worldOfNewStep = (history: History): World => worldAt(history, insertionPoint(history));

export const nextStepIn = (history: History): NextStep | null => nextStep(worldOfNewStep(history));

export function takeNextStep(branches: Branches, minId: number): EditResult {
  const next = nextStepIn(shownHistory(branches));
  if (next === null) return { ok: false, problem: NO_NEXT_STEP };
  for (let count = 0; ; count++) {
    const late = next.followsLateVotes && lateDelivery(worldOfNewStep(shownHistory(branches)));
    const result = takeStep(branches, { step: late ?? next.step, minId });
    // If the list fills up on the way, the run has changed, so it is the following press that fails.
    if (!result.ok) return count > 0 ? { ok: true } : result;
    if (!late) return result;
  }
}
