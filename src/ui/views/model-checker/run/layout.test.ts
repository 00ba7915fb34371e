import { expect, test } from 'vitest';
import { runLogColumns, stepsPerLine } from './layout.ts';

test('commands give way first, then the oldest entries', () => {
  expect(runLogColumns(4, 240)).toMatchObject({ count: 4, hasCommands: true });
  expect(runLogColumns(6, 240)).toMatchObject({ count: 6, hasCommands: false });
  expect(runLogColumns(30, 240)).toMatchObject({ count: 8, hasCommands: false });
});

test('a run that is one step too long for a line is split in the middle', () => {
  const columns = runLogColumns(1, 300);
  expect([8, 9, 14].map((steps) => stepsPerLine(steps, 1010, columns))).toEqual([8, 5, 7]);
});
