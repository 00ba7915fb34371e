import { expect, test } from 'vitest';
import { nextCardIndex } from './card-navigation.ts';

// Cards 0 to 3 form a 2×2 grid. Card 4 is in a separate group below, in the left column.
const positions = [
  { x: 100, y: 0 },
  { x: 300, y: 0 },
  { x: 100, y: 250 },
  { x: 300, y: 250 },
  { x: 100, y: 560 },
];

test.each([
  ['ArrowRight', 0, 1],
  ['ArrowRight', 1, 2],
  ['ArrowRight', 4, null],
  ['ArrowLeft', 2, 1],
  ['ArrowLeft', 0, null],
  ['ArrowDown', 1, 3],
  ['ArrowDown', 3, 4],
  ['ArrowDown', 4, null],
  ['ArrowUp', 4, 2],
  ['ArrowUp', 3, 1],
  ['ArrowUp', 0, null],
  ['Home', 3, 0],
  ['End', 0, 4],
  ['x', 0, null],
])('%s moves from card %i to %o', (key, from, expected) => {
  expect(nextCardIndex(key, from, positions)).toBe(expected);
});
