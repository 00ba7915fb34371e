import { expect, test } from 'vitest';
import { type Branches, shownHistory } from '../branches/branch.ts';
import { MAX_BRANCHES, TOO_MANY_BRANCHES } from '../branches/issue-command.ts';
import { seek, serializeBranches, undo } from '../index.ts';
import { currentMoment } from '../record/navigation.ts';
import { eventsFrom } from '../record/replay.ts';
import { crash, elect, manualRun, playSteps, restart, transcriptOf, WRITE } from '../testing/steps.ts';
import { takeStep } from './edit.ts';
import { listStepRows } from './rows.ts';
import { takeStepAtPresent } from './step-at-present.ts';

/** S3 has just become a candidate, in the middle of the step that elects it. */
function rewindIntoElection() {
  const branches = playSteps(manualRun(3), [elect(3), WRITE]);
  const history = shownHistory(branches);
  const timeout = [...eventsFrom(history, 0)].find(({ command }) => command?.name === 'timeout')!;
  seek(history, { events: timeout.id + 1, now: timeout.at });
  return branches;
}
const termsOf = (branches: Branches) =>
  shownHistory(branches).world.nodes.map(({ server }) => server.persistent.currentTerm);
const TIME_OUT_S2 = { step: { name: 'timeout', args: { server: 2 } }, minId: 1 };

test('a step in the middle of an election happens there, on a new branch that one Undo removes', () => {
  const branches = rewindIntoElection();
  const [present, transcript] = [currentMoment(shownHistory(branches)), transcriptOf(branches)];
  expect(takeStepAtPresent(branches, TIME_OUT_S2)).toEqual({ ok: true });
  expect([termsOf(branches), branches.list.length]).toEqual([[0, 1, 1], 2]);
  undo(branches);
  expect([currentMoment(shownHistory(branches)), transcriptOf(branches)]).toEqual([present, transcript]);
  expect(branches.list).toHaveLength(1);
});

test('in Step by step, the same step follows the whole election', () => {
  const branches = rewindIntoElection();
  takeStep(branches, TIME_OUT_S2);
  expect([termsOf(branches), branches.list.length]).toEqual([[1, 2, 1], 1]);
});

test('a step between two steps leaves the later ones on their branch', () => {
  const branches = playSteps(manualRun(3), [elect(3), WRITE]);
  seek(shownHistory(branches), listStepRows(shownHistory(branches))[0]!.end);
  takeStepAtPresent(branches, { step: crash(1), minId: 1 });
  expect(branches.list.map(({ history }) => listStepRows(history).map(({ name }) => name))).toEqual([
    ['elect', 'write'],
    ['elect', 'crash'],
  ]);
});

test('a step at the end extends the branch', () => {
  const branches = playSteps(manualRun(3), [elect(3)]);
  takeStepAtPresent(branches, { step: crash(1), minId: 1 });
  expect([transcriptOf(branches).length, branches.list.length]).toEqual([2, 1]);
});

test('an impossible step leaves no branch', () => {
  const branches = rewindIntoElection();
  const before = serializeBranches(branches);
  expect(takeStepAtPresent(branches, { step: restart(1), minId: 1 }).ok).toBe(false);
  expect(serializeBranches(branches)).toEqual(before);
});

test('no step starts a branch beyond the limit', () => {
  const branches = rewindIntoElection();
  const present = currentMoment(shownHistory(branches));
  for (let count = 1; count < MAX_BRANCHES; count++) {
    takeStepAtPresent(branches, TIME_OUT_S2);
    seek(shownHistory(branches), present);
  }
  expect(takeStepAtPresent(branches, TIME_OUT_S2)).toEqual({ ok: false, problem: TOO_MANY_BRANCHES });
});
