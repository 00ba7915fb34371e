import { expect, test } from 'vitest';
import { fitPicture, stacksViews } from '#ui/geometry/picture-size.ts';
import { fitStoryPicture } from './story-picture-size.ts';

test.each([
  [600, 500],
  [686, 890],
  [720, 615],
  [1400, 1300],
])('in a box of %i x %i, two views fit above each other, and are no smaller than side by side', (width, height) => {
  const picture = fitStoryPicture({ width, height }, 2);
  expect(stacksViews(picture.width)).toBe(true);
  expect(Math.floor(picture.width * picture.scale)).toBeLessThanOrEqual(width);
  expect(Math.floor(picture.height * picture.scale)).toBeLessThanOrEqual(height);
  expect(picture.scale).toBeGreaterThanOrEqual(fitPicture({ width, height }, 2).scale);
  expect(fitStoryPicture({ width, height }, 1).scale).toBe(picture.scale);
});

test.each([
  ['a laptop', 1030, 780],
  ['a phone', 390, 500],
])('on %s, a story’s picture has the size of any other', (_, width, height) => {
  expect(fitStoryPicture({ width, height }, 2)).toEqual(fitPicture({ width, height }, 2));
});
