import { expect, test } from 'vitest';
import type { BranchInfo } from '../../../history/index.ts';
import { layOutBranchLanes } from './branch-lanes.ts';

const branch = (id: number, parent: number, fork: number, end: number): BranchInfo => ({
  id,
  name: '',
  parent,
  fork: { events: fork, now: fork },
  firstCommand: null,
  end: { events: end, now: end },
  firstLeader: null,
});
const visibleRange = { originTime: 100, scale: 1, minX: -2000, maxX: 2000 };
const branches = [branch(1, 0, 0, 1000), branch(2, 1, 400, 900), branch(3, 2, 600, 605)];
const lanes = layOutBranchLanes(branches, 28, visibleRange);

test('draws the first branch as a straight line from the start of the run', () =>
  expect(lanes[0]).toMatchObject({ y: 14, linePath: 'M-100,14L900,14', forkPoint: null, commandX: null, endX: 900 }));

test('starts a branch at a fork point on its parent’s line', () => {
  expect(lanes[1]!.forkPoint).toEqual({ x: 300, y: 14 });
  expect(lanes[2]!.forkPoint).toEqual({ x: 500, y: 42 });
  expect(lanes[1]!.linePath).toMatch(/^M300,14C.*,42L800,42$/);
});

test('marks the command that created a branch after the curve, even if the branch is very short', () => {
  expect(lanes[2]!.commandX).toBeGreaterThan(500);
  expect(lanes[2]!.endX).toBe(lanes[2]!.commandX);
});

test('draws a branch without a fork if its parent was removed', () =>
  expect(layOutBranchLanes([branch(4, 9, 50, 100)], 28, visibleRange)[0]!.forkPoint).toBeNull());

test('clips the lines to the visible range', () => {
  const [first, second, third] = layOutBranchLanes(branches, 28, { ...visibleRange, minX: 350, maxX: 450 });
  expect(first!.linePath).toBe('M350,14L450,14');
  // The fork is out of view on the left, so the line is straight.
  expect(second).toMatchObject({ linePath: 'M350,42L450,42', forkPoint: null, endX: null });
  expect(third).toMatchObject({ linePath: '', forkPoint: null, commandX: null });
});
