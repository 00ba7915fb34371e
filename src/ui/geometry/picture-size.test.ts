import { expect, test } from 'vitest';
import { fitPicture, hasNarrowPicture, LOW_VIEW_HEIGHT, MIN_SCALE, STANDARD_SIZES } from './picture-size.ts';

test('1,200 units fill the width of a wide box, whatever its height', () => {
  expect(fitPicture({ width: 960, height: 480 }, 2)).toEqual({ width: 1200, height: 600, scale: 0.8 });
  expect(fitPicture({ width: 960, height: 900 }, 2)).toEqual({ width: 1200, height: 760, scale: 0.8 });
});

test('a phone gets a narrower picture instead of smaller text, with its parts above each other', () => {
  expect(fitPicture({ width: 390, height: 300 }, 1)).toEqual({ width: 650, height: 475, scale: 0.6 });
  expect(fitPicture({ width: 390, height: 300 }, 2)).toEqual({ width: 650, height: 880, scale: 0.6 });
});

test('one view grows to the width of a narrow box that is tall enough', () => {
  expect(fitPicture({ width: 390, height: 500 }, 1)).toEqual({ width: 600, height: 760, scale: 0.65 });
});

test('a picture takes a standard size only if that nearly fills its box', () => {
  expect(fitPicture({ width: 420, height: 400 }, 1)).toEqual({ width: 600, height: 550, scale: 0.7 });
  expect(fitPicture({ width: 480, height: 300 }, 1)).toEqual({ width: 800, height: 500, scale: 0.6 });
});

test.each([
  ['a phone', 390, 664, true],
  ['a window just too narrow for two views', 599, 800, true],
  ['a window just wide enough', 600, 800, false],
  ['a phone on its side, whose text is beside the picture', 844, 390, true],
  ['a low, wide window', 850, 390, false],
  ['a laptop', 1366, 657, false],
])('whether %s has a narrow picture', (_, width, height, isNarrow) => {
  expect(hasNarrowPicture({ width, height })).toBe(isNarrow);
});

test.each(STANDARD_SIZES)('a box for $width x $height gets exactly that size', ({ width, height }) => {
  expect(fitPicture({ width: width * MIN_SCALE, height: height * MIN_SCALE }, 1)).toMatchObject({ width, height });
});

test.each([375, 390, 412, 430])('a phone %i pixels wide gets a standard size, whatever its text leaves', (width) => {
  for (let height = 300; height < 700; height++) {
    const { scale: _, ...size } = fitPicture({ width, height }, 1);
    expect(STANDARD_SIZES, `${height} px`).toContainEqual(size);
  }
});

test('a low box gets smaller text instead of a lower picture', () => {
  for (let height = 320; height < 490; height++) expect(fitPicture({ width: 1200, height }, 1).height).toBeCloseTo(500);
});

test('only a picture that may be low fits a box of less than 264 pixels', () => {
  const box = { width: 390, height: 216 };
  expect(fitPicture(box, 1, LOW_VIEW_HEIGHT)).toEqual({ width: 650, height: 360, scale: 0.6 });
  expect(fitPicture(box, 1).height).toBe(440);
});

test('the smallest text has 13 pixels even in a tiny box', () => {
  expect(22 * fitPicture({ width: 100, height: 50 }, 1).scale).toBeGreaterThanOrEqual(13);
});
