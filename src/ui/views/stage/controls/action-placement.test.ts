import { describe, expect, test } from 'vitest';
import { boxesOverlap, boxContains, distanceToBox, segmentMeetsBox, type Box } from '../../../geometry/plane.ts';
import { makeMessage } from '../../../testing/scene.ts';
import { arrangeStage } from '../layout/arrangement.ts';
import { placeActions } from './action-placement.ts';
import type { StageTarget } from './targets.ts';

const buttons = [55, 56, 65, 87, 107].map((width) => ({ width, height: 34, cap: width === 65 ? 0 : 24 }));
const cutBetween = (one: number[], other: number[]) =>
  one.flatMap((a) => other.flatMap((b) => [[a, b] as const, [b, a] as const]));
const sides = [
  [1, 2],
  [3, 4, 5],
];
const cut = { cuts: cutBetween([1, 2], [3, 4, 5]), sides };
const arranged = (changes: Partial<Parameters<typeof arrangeStage>[0]> = {}) =>
  arrangeStage({ width: 1020, height: 520, size: 5, cuts: [], sides: [], moved: new Map(), labelled: [], ...changes });
const server = (id: number): StageTarget => ({ kind: 'server', server: id });
const nothing = { message: undefined, taken: [], resting: [] };

const sizes = [
  { width: 946, height: 513 },
  { width: 1020, height: 496 },
  { width: 1120, height: 600 },
];

describe('the buttons of a selection', () => {
  test.each([1, 2, 3, 4, 5])('S%i: lie on no token, label, caption, barrier or way of a message', (id) => {
    for (const arrangement of sizes.flatMap((size) => [arranged(size), arranged({ ...size, ...cut })])) {
      const place = placeActions(server(id), buttons, { arrangement, ...nothing })!;
      const { positions, ring, texts, band, frame, links, clients } = arrangement;
      expect(boxContains(frame, place)).toBe(true);
      const tools = (text: Box) => place.anchor === 'foot' && text.left === 20 && text.bottom === frame.bottom - 14;
      expect(texts.filter((text) => !tools(text) && boxesOverlap(text, place))).toEqual([]);
      expect(band && segmentMeetsBox(band.a, band.b, place)).toBeFalsy();
      expect(clients).toEqual([]);
      expect(links.filter(({ a, b }) => segmentMeetsBox(a, b, place, 15))).toEqual([]);
      expect(Math.min(...positions.slice(1).map((p) => distanceToBox(p, place)))).toBeGreaterThan(ring.radius * 1.6);
    }
  });

  test('stand in the row of the tools where nothing is free beside the server', () => {
    const arrangement = arranged();
    const place = placeActions(server(1), buttons, { arrangement, ...nothing });
    expect(place).toMatchObject({ anchor: 'foot', bottom: 506 });
    expect(placeActions(server(1), buttons, { arrangement, ...nothing, taken: [place!] })).toMatchObject({
      anchor: 'start',
      count: 4,
    });
    expect(placeActions(server(1), buttons, { arrangement, ...nothing, taken: [arrangement.frame] })).toBeNull();
  });

  test('stand beside the line of a message, and never on it', () => {
    const arrangement = arranged();
    const flying = makeMessage(7, { from: 3, to: 4 });
    const thing: StageTarget = { kind: 'message', message: 7 };
    const place = placeActions(thing, buttons, { arrangement, ...nothing, message: flying })!;
    const { positions } = arrangement;
    expect(place.anchor).toBe('middle');
    expect(segmentMeetsBox(positions[3]!, positions[4]!, place, 20)).toBe(false);
    // While others fly there is no such place.
    expect(placeActions(thing, buttons, { arrangement, taken: [], message: flying, resting: null })?.anchor).toBe(
      'foot',
    );
  });

  test('give way to what else stands there, and have no place where nothing is free', () => {
    const arrangement = arranged();
    const first = placeActions(server(2), buttons, { arrangement, ...nothing })!;
    const second = placeActions(server(2), buttons, { arrangement, ...nothing, taken: [first] })!;
    expect(boxesOverlap(first, second)).toBe(false);
    const low = arranged({ width: 620, height: 230 });
    expect(placeActions(server(2), buttons, { arrangement: low, ...nothing })).toBeNull();
  });
});
