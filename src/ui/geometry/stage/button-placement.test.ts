import { expect, test } from 'vitest';
import { placeButtons } from './button-placement.ts';

const ownerBox = { left: 100, top: 100, right: 250, bottom: 140 };
const buttons = [80, 60, 100].map((width) => ({ width, height: 30 }));
const input = { ownerBox, anchor: 'start', buttons, gap: 6, isFree: () => true, penalty: () => 0 } as const;

test('places the buttons in one row below their owner, aligned with it', () => {
  expect(placeButtons(input)).toEqual({ left: 100, top: 146, right: 352, bottom: 176 });
  expect(placeButtons({ ...input, anchor: 'end' })).toMatchObject({ left: -2, right: 250 });
});

test('wraps the buttons into the narrowest box if one row is too long', () => {
  const wrappedBox = placeButtons({ ...input, isFree: ({ left, right }) => right - left < 200 });
  expect(wrappedBox).toEqual({ left: 100, top: 146, right: 246, bottom: 212 });
});

test('places the buttons above if there is no room below, and returns null if there is no room at all', () => {
  expect(placeButtons({ ...input, isFree: ({ bottom }) => bottom < 100 })).toMatchObject({ bottom: 94 });
  expect(placeButtons({ ...input, isFree: () => false })).toBeNull();
});

test('moves the buttons farther away to cover less of the view', () => {
  const penalty = ({ left }: { left: number }) => (left === 100 ? 50 : 0);
  expect(placeButtons({ ...input, penalty })?.left).not.toBe(100);
});
