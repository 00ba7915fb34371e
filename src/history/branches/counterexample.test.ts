import { expect, test } from 'vitest';
import { MS } from '../../sim/util/time.ts';
import {
  issueOnBranch,
  advance,
  canUndo,
  createBranches,
  createHistory,
  endMoment,
  serializeBranches,
  MAX_BRANCHES,
  shownHistory,
  redo,
  seek,
  undo,
} from '../index.ts';
import { defaultRun, stateHash } from '../../sim/index.ts';
import { openCounterexample } from './counterexample.ts';
import { restoreBranches } from './restore.ts';

const COMMANDS = [
  { name: 'setClock', args: { clock: 'manual' } },
  { name: 'crash', args: { server: 1 } },
  { name: 'restart', args: { server: 1 } },
] as const;

function running() {
  const history = createHistory(defaultRun(1, 3));
  advance(history, 400 * MS);
  return createBranches(history);
}

const byHand = running();
for (const { name, args } of COMMANDS) issueOnBranch(byHand, name, args);
const { commands } = shownHistory(byHand).end.run;
const end = endMoment(shownHistory(byHand));

test('the commands lie ahead in a new branch, and end as if they had been done one by one', () => {
  const branches = running();
  const { events } = shownHistory(branches).world;
  openCounterexample(branches, commands, end);
  expect([branches.shown, shownHistory(branches).world.events]).toEqual([2, events]);
  expect(stateHash(shownHistory(branches).end)).toBe(stateHash(shownHistory(byHand).end));
  const restored = restoreBranches(defaultRun(1, 3), serializeBranches(branches), () => false)!;
  expect(stateHash(shownHistory(restored.branches).end)).toBe(stateHash(shownHistory(byHand).end));
});

test('one undo takes all of it back, and one redo brings it again', () => {
  const branches = running();
  const before = stateHash(shownHistory(branches).world);
  openCounterexample(branches, commands, end);
  seek(shownHistory(branches), endMoment(shownHistory(branches)));
  expect(canUndo(branches)).toEqual({ kind: 'replay', turnedOn: null });
  undo(branches);
  expect([branches.list.length, stateHash(shownHistory(branches).world)]).toEqual([1, before]);
  redo(branches);
  expect(shownHistory(branches).world.nextCommand).toBe(COMMANDS.length);
});

test('it is refused where no branch fits', () => {
  const branches = running();
  for (let i = 1; i < MAX_BRANCHES; i++) openCounterexample(branches, commands, end);
  expect(openCounterexample(branches, commands, end)).toBe(false);
  expect(branches.list).toHaveLength(MAX_BRANCHES);
});
