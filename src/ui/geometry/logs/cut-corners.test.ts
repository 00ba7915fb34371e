import { expect, test } from 'vitest';
import { cutCornersPath, cutCornersBottomStripPath } from './cut-corners.ts';

const box = { x: 0, y: 0, width: 60, height: 28 };

test('cuts the upper left and lower right corners, by less for a short box', () => {
  expect(cutCornersPath(box)).toBe('M7,0H60V21l-7,7H0V7Z');
  expect(cutCornersPath({ ...box, height: 10 })).toBe('M2.7,0H60V7.3l-2.7,2.7H0V2.7Z');
});

test('makes the bottom strip follow the outline, whether it is taller or shorter than the cut corner', () => {
  expect(cutCornersBottomStripPath(box, 0.5)).toBe('M0,14H60v7L53,28H0Z');
  expect(cutCornersBottomStripPath(box, 0.125)).toBe('M0,24.5H56.5v0L53,28H0Z');
});
