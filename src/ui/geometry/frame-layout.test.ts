import { expect, test } from 'vitest';
import {
  availableTimelineHeight,
  COLLAPSED_SHEET_HEIGHT,
  hasRoomForDockedTools,
  layoutOf,
  logsPlacementOf,
  LOW_LOGS_HEIGHT,
  phoneLogsHeight,
  STACKED_LOGS_HEIGHT,
  suggestionRowHeight,
  startsWithTimelineOpen,
} from './frame-layout.ts';
import { rowLayout } from './row-layout.ts';

test.each([
  [1920, 1080, 'wide', true],
  [1440, 900, 'wide', true],
  [1366, 657, 'wide', false],
  [1280, 720, 'wide', false],
  [1279, 800, 'medium', true],
  [900, 700, 'medium', false],
  [960, 1000, 'medium', false],
  [1024, 1292, 'medium', true],
  [768, 1024, 'tablet', true],
  [720, 800, 'tablet', false],
  [599, 900, 'phone', false],
  [320, 568, 'phone', false],
  [844, 390, 'short', false],
  [568, 320, 'short', false],
] as const)('a window of %i × %i gets the %s layout; the timeline starts open: %s', (width, height, layout, isOpen) => {
  expect(layoutOf({ width, height })).toBe(layout);
  expect(startsWithTimelineOpen({ width, height })).toBe(isOpen);
});

test.each([
  [1366, 657, 166, 'beside'],
  [1024, 700, 0, 'below'],
  [1024, 700, 166, 'beside'],
  [768, 1024, 480, 'beside'],
  [844, 390, 0, 'beside'],
  [667, 375, 0, 'instead'],
] as const)('in a window of %i × %i with %i px taken, the logs are placed %s', (width, height, occupied, placement) =>
  expect(logsPlacementOf({ width, height }, occupied)).toBe(placement),
);

test.each([
  [780, 5, STACKED_LOGS_HEIGHT, 'below'],
  [780, 7, STACKED_LOGS_HEIGHT, 'below'],
  [728, 5, LOW_LOGS_HEIGHT, 'below'],
  [654, 5, LOW_LOGS_HEIGHT, 'below'],
  [664, 6, 0, 'instead'],
  [653, 5, 0, 'instead'],
  [553, 3, 0, 'instead'],
])('a phone %i px high with %i servers has %i px for logs, placed %s', (height, serverCount, logsHeight, placement) => {
  const size = { width: 390, height };
  expect(phoneLogsHeight(size, COLLAPSED_SHEET_HEIGHT, serverCount)).toBe(logsHeight);
  expect(logsPlacementOf(size, COLLAPSED_SHEET_HEIGHT, serverCount)).toBe(placement);
});

test.each([
  [1366, 657, 166, true],
  [768, 1024, 45, false],
  [844, 390, 0, false],
  [390, 664, 184, true],
  [375, 553, 45, true],
  [375, 553, 184, false],
])('in a window of %i × %i with %i px taken, the tools have their own row: %s', (width, height, occupied, isDocked) =>
  expect(hasRoomForDockedTools({ width, height }, occupied)).toBe(isDocked),
);

test.each([
  [1366, 657],
  [1440, 900],
  [1024, 700],
  [768, 1024],
])('the timeline has a row for each of five servers in a window of %i × %i', (width, height) => {
  const availableHeight = availableTimelineHeight({ width, height });
  const layout = rowLayout(5, 'desktop', availableHeight);
  expect(layout.visibleRowCount).toBe(5);
  expect(layout.height).toBeLessThanOrEqual(availableHeight);
});

test.each([
  [390, 664, true],
  [390, 653, true],
  [375, 553, true],
  [768, 1024, true],
  [844, 390, true],
  [320, 256, false],
  [683, 328, false],
  [1366, 657, false],
])('a window of %i x %i has a row for the first suggestion: %s', (width, height, hasRow) => {
  const sheetHeight = width < height ? COLLAPSED_SHEET_HEIGHT : 0;
  expect(suggestionRowHeight({ width, height }, sheetHeight) > 0).toBe(hasRow);
});
