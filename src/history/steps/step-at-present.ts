/** Takes a presenter's step at the moment on the screen. As with a command, an earlier moment starts a new branch. */
import { expandStep } from '#sim/steps/expand.ts';
import { type Branches, openBranch, shownHistory } from '../branches/branch.ts';
import { interruptStep, MAX_BRANCHES, TOO_MANY_BRANCHES } from '../branches/issue-command.ts';
import { forkHistory } from '../record/fork.ts';
import type { History } from '../record/history.ts';
import { currentMoment, isAtEnd } from '../record/navigation.ts';
import { type EditResult, type NewStep, nextStepId, recordExpansion, takeStep, whyNoMoreSteps } from './edit.ts';

/** Returns a copy that ends at the present, even in the middle of a step. */
export function forkAtPresent(source: History): History {
  const history = forkHistory(source);
  interruptStep(history);
  return history;
}

export function takeStepAtPresent(branches: Branches, newStep: NewStep): EditResult {
  const source = shownHistory(branches);
  if (isAtEnd(source)) return takeStep(branches, newStep);
  const history = forkAtPresent(source);
  const problem = branches.list.length >= MAX_BRANCHES ? TOO_MANY_BRANCHES : whyNoMoreSteps(history);
  if (problem !== '') return { ok: false, problem };
  const id = nextStepId(branches, newStep.minId);
  const expansion = expandStep(history.world, newStep.step, id);
  if (!expansion.ok) return expansion;
  branches.lastStepId = id;
  recordExpansion(history, expansion);
  openBranch(branches, { fork: currentMoment(source), firstCommand: expansion.commands[0]!, history });
  return { ok: true };
}
