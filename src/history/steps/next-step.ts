/** Carries out one press of Next. */
import { lateDelivery, type NextStep, nextStep } from '#sim/steps/next-step.ts';
import { type Branches, shownHistory } from '../branches/branch.ts';
import type { History } from '../record/history.ts';
import { worldAt } from '../record/replay.ts';
import { type EditResult, insertionPoint, takeStep, takeStepsTogether } from './edit.ts';

const NO_NEXT_STEP = 'Next has no step that would change anything. Select a server to act on it.';

export const nextStepIn = (history: History): NextStep | null => nextStep(worldAt(history, insertionPoint(history)));

export function takeNextStep(branches: Branches, minId: number): EditResult {
  const next = nextStepIn(shownHistory(branches));
  if (next === null) return { ok: false, problem: NO_NEXT_STEP };
  if (!next.followsLateVotes) return takeStep(branches, { step: next.step, minId });
  return takeStepsTogether(branches, { title: next.title, minId }, function* (world) {
    for (let late = lateDelivery(world()); late !== null; late = lateDelivery(world())) yield late;
    yield next.step;
  });
}
