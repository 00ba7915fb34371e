import { expect, test } from 'vitest';
import {
  actNow,
  advance,
  canUndo,
  createBranches,
  createHistory,
  defaultRun,
  digest,
  endOf,
  keepBranches,
  MOST_BRANCHES,
  present,
  redo,
  seek,
  undo,
} from '../index.ts';
import { MS } from '../testing/lives.ts';
import { follow } from './follow.ts';
import { restoreBranches } from './restore.ts';

const COMMANDS = [
  { name: 'setClock', args: { clock: 'manual' } },
  { name: 'crash', args: { server: 1 } },
  { name: 'restart', args: { server: 1 } },
];

function running() {
  const history = createHistory(defaultRun(1, 3));
  advance(history, 400 * MS);
  return createBranches(history);
}

const byHand = running();
for (const { name, args } of COMMANDS) actNow(byHand, name, args);
const { commands } = present(byHand).end.run;
const end = endOf(present(byHand));

test('the commands lie ahead in a new branch, and end as if they had been done one by one', () => {
  const branches = running();
  const { events } = present(branches).world;
  follow(branches, commands, end);
  expect([branches.shown, present(branches).world.events]).toEqual([2, events]);
  expect(digest(present(branches).end)).toBe(digest(present(byHand).end));
  const restored = restoreBranches(defaultRun(1, 3), keepBranches(branches), () => false)!;
  expect(digest(present(restored.branches).end)).toBe(digest(present(byHand).end));
});

test('one undo takes all of it back, and one redo brings it again', () => {
  const branches = running();
  const before = digest(present(branches).world);
  follow(branches, commands, end);
  seek(present(branches), endOf(present(branches)));
  expect(canUndo(branches)).toEqual({ kind: 'replay', turnedOn: null });
  undo(branches);
  expect([branches.list.length, digest(present(branches).world)]).toEqual([1, before]);
  redo(branches);
  expect(present(branches).world.nextCommand).toBe(COMMANDS.length);
});

test('it is refused where no branch fits', () => {
  const branches = running();
  for (let i = 1; i < MOST_BRANCHES; i++) follow(branches, commands, end);
  expect(follow(branches, commands, end)).toBe(false);
  expect(branches.list).toHaveLength(MOST_BRANCHES);
});
