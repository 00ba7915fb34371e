import { expect, test } from 'vitest';
import { placeLogColumns } from './grid.ts';
import { placePointerLabels } from './pointer-labels.ts';

const SPACE = { left: 0, right: 600 };

test('a long log shows its end, unless an earlier index has to stay visible', () => {
  expect(placeLogColumns(SPACE, { first: 1, last: 40 }).last).toBe(40);
  expect(placeLogColumns(SPACE, { first: 1, last: 40 }, 5).first).toBe(5);
});

test('labels of nearby pointers go on opposite sides, and are joined at the edge', () => {
  const labelsAt = (...xs: number[]) =>
    placePointerLabels(
      xs.map((x, i) => ({ x, text: `commitIndex ${i}`, isBold: false })),
      SPACE,
    );
  expect(labelsAt(280, 320).map(({ x }) => x < 280)).toEqual([true, false]);
  expect(labelsAt(0, 40).map(({ text }) => text)).toEqual(['commitIndex 0, commitIndex 1']);
});
