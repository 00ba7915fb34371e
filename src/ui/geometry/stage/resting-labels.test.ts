import { expect, test } from 'vitest';
import { createRoute } from './routes.ts';
import { type RestingMessage, placeRestingLabels } from './resting-labels.ts';

const route = createRoute({ x: 0, y: 200 }, { x: 400, y: 200 }, 50);
const restingMessage = (id: number, changes: Partial<RestingMessage> = {}): RestingMessage => ({
  // `along` is the glyph's distance along its route, in pixels.
  ...{ id, group: `${id}`, route, along: 150, width: 80 },
  ...changes,
});
// `tokens` are the server positions, `reach` is the distance to keep from them, and `boxes` are other labels.
const noObstacles = { tokens: [], reach: 40, boxes: [] };

test('places a label above its glyph, or below it if another label is in the way', () => {
  expect(placeRestingLabels([restingMessage(1)], noObstacles).get(1)?.y).toBeLessThan(0);
  const label = { left: 0, right: 400, top: 100, bottom: 190 };
  expect(placeRestingLabels([restingMessage(1)], { ...noObstacles, boxes: [label] }).get(1)?.y).toBeGreaterThan(0);
});

test('omits a label if every position is blocked', () =>
  expect(
    placeRestingLabels([restingMessage(1)], { ...noObstacles, tokens: [{ x: 200, y: 200 }], reach: 90 }).size,
  ).toBe(0));

test('labels another message of the group if the first has no room', () => {
  const first = restingMessage(1, { group: 'a', along: 10 });
  const second = restingMessage(2, { group: 'a', along: 290 });
  const tokens = [{ x: 60, y: 200 }];
  expect([...placeRestingLabels([first, second], { ...noObstacles, tokens, reach: 60 }).keys()]).toEqual([2]);
});
