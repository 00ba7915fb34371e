import { describe, expect, test } from 'vitest';
import { boxesOverlap, boxContains, distanceToBox, segmentMeetsBox, type Box } from '../../../geometry/plane.ts';
import { makeMessage } from '../../../testing/scene.ts';
import { arrangeStage } from '../layout/arrangement.ts';
import { placeActions } from './action-placement.ts';
import type { StageTarget } from './targets.ts';

const buttons = [55, 56, 65, 87, 107].map((width) => ({ width, height: 34, hintWidth: width === 65 ? 0 : 24 }));
const cutBetween = (side: number[], other: number[]) =>
  side.flatMap((a) => other.flatMap((b) => [[a, b] as const, [b, a] as const]));
const sides = [
  [1, 2],
  [3, 4, 5],
];
const partition = { cuts: cutBetween([1, 2], [3, 4, 5]), sides };
const arrangeWith = (changes: Partial<Parameters<typeof arrangeStage>[0]> = {}) =>
  arrangeStage({
    width: 1020,
    height: 520,
    size: 5,
    cuts: [],
    sides: [],
    draggedPositions: new Map(),
    labeledServers: [],
    ...changes,
  });
const server = (id: number): StageTarget => ({ kind: 'server', server: id });
const noObstacles = { message: undefined, takenBoxes: [], pausedMessages: [] };

const sizes = [
  { width: 946, height: 513 },
  { width: 1020, height: 496 },
  { width: 1120, height: 600 },
];

describe('the selection’s action buttons', () => {
  test.each([1, 2, 3, 4, 5])('for S%i do not cover a server, label, caption, partition band or link', (id) => {
    for (const arrangement of sizes.flatMap((size) => [arrangeWith(size), arrangeWith({ ...size, ...partition })])) {
      const placement = placeActions(server(id), buttons, { arrangement, ...noObstacles })!;
      const { positions, ring, occupiedBoxes, band, frame, links, clients } = arrangement;
      expect(boxContains(frame, placement)).toBe(true);
      // The anchor 'foot' means that the buttons form a single row next to the main toolbar.
      const isToolbar = (text: Box) =>
        placement.anchor === 'foot' && text.left === 20 && text.bottom === frame.bottom - 14;
      expect(occupiedBoxes.filter((text) => !isToolbar(text) && boxesOverlap(text, placement))).toEqual([]);
      expect(band && segmentMeetsBox(band.a, band.b, placement)).toBeFalsy();
      expect(clients).toEqual([]);
      expect(links.filter(({ a, b }) => segmentMeetsBox(a, b, placement, 15))).toEqual([]);
      expect(Math.min(...positions.slice(1).map((p) => distanceToBox(p, placement)))).toBeGreaterThan(
        ring.radius * 1.6,
      );
    }
  });

  test('move to the toolbar row if there is no space next to the server', () => {
    const arrangement = arrangeWith();
    const placement = placeActions(server(1), buttons, { arrangement, ...noObstacles });
    expect(placement).toMatchObject({ anchor: 'foot', bottom: 506 });
    expect(placeActions(server(1), buttons, { arrangement, ...noObstacles, takenBoxes: [placement!] })).toMatchObject({
      anchor: 'start',
      count: 4,
    });
    expect(
      placeActions(server(1), buttons, { arrangement, ...noObstacles, takenBoxes: [arrangement.frame] }),
    ).toBeNull();
  });

  test('are placed next to a message’s route without covering it', () => {
    const arrangement = arrangeWith();
    const selectedMessage = makeMessage(7, { from: 3, to: 4 });
    const target: StageTarget = { kind: 'message', message: 7 };
    const placement = placeActions(target, buttons, { arrangement, ...noObstacles, message: selectedMessage })!;
    const { positions } = arrangement;
    expect(placement.anchor).toBe('middle');
    expect(segmentMeetsBox(positions[3]!, positions[4]!, placement, 20)).toBe(false);
    // During playback, every link must stay clear, so only the toolbar row is left.
    expect(
      placeActions(target, buttons, { arrangement, takenBoxes: [], message: selectedMessage, pausedMessages: null })
        ?.anchor,
    ).toBe('foot');
  });

  test('avoid occupied areas, and are not placed if there is no free space', () => {
    const arrangement = arrangeWith();
    const firstPlacement = placeActions(server(2), buttons, { arrangement, ...noObstacles })!;
    const secondPlacement = placeActions(server(2), buttons, {
      arrangement,
      ...noObstacles,
      takenBoxes: [firstPlacement],
    })!;
    expect(boxesOverlap(firstPlacement, secondPlacement)).toBe(false);
    const shortArrangement = arrangeWith({ width: 620, height: 230 });
    expect(placeActions(server(2), buttons, { arrangement: shortArrangement, ...noObstacles })).toBeNull();
  });
});
