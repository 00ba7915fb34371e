import { describe, expect, test } from 'vitest';
import { boxesOverlap, boxContains, distanceToBox, segmentIntersectsBox, type Box } from '../../../geometry/plane.ts';
import { makeMessage } from '../../../testing/scene.ts';
import { layOutStage } from '../layout/arrangement.ts';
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
const layOutWith = (changes: Partial<Parameters<typeof layOutStage>[0]> = {}) =>
  layOutStage({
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
const noObstacles = { message: undefined, otherButtonBoxes: [], pausedMessages: [] };

const sizes = [
  { width: 946, height: 513 },
  { width: 1020, height: 496 },
  { width: 1120, height: 600 },
];

describe('the selection’s action buttons', () => {
  test.each([1, 2, 3, 4, 5])('for S%i do not cover a server, label, caption, partition band or link', (id) => {
    for (const stageLayout of sizes.flatMap((size) => [layOutWith(size), layOutWith({ ...size, ...partition })])) {
      const placement = placeActions(server(id), buttons, { stageLayout, ...noObstacles })!;
      const { positions, ring, occupiedBoxes, partitionBand, frame, links, clients } = stageLayout;
      expect(boxContains(frame, placement)).toBe(true);
      // The anchor 'foot' means that the buttons form a single row next to the main toolbar.
      const isToolbar = (box: Box) =>
        placement.anchor === 'foot' && box.left === 20 && box.bottom === frame.bottom - 14;
      expect(occupiedBoxes.filter((box) => !isToolbar(box) && boxesOverlap(box, placement))).toEqual([]);
      expect(partitionBand && segmentIntersectsBox(partitionBand.a, partitionBand.b, placement)).toBeFalsy();
      expect(clients).toEqual([]);
      expect(links.filter(({ a, b }) => segmentIntersectsBox(a, b, placement, 15))).toEqual([]);
      expect(Math.min(...positions.slice(1).map((p) => distanceToBox(p, placement)))).toBeGreaterThan(
        ring.serverRadius * 1.6,
      );
    }
  });

  test('move to the toolbar row if there is no space next to the server', () => {
    const stageLayout = layOutWith();
    const placement = placeActions(server(1), buttons, { stageLayout, ...noObstacles });
    expect(placement).toMatchObject({ anchor: 'foot', bottom: 506 });
    expect(
      placeActions(server(1), buttons, { stageLayout, ...noObstacles, otherButtonBoxes: [placement!] }),
    ).toMatchObject({
      anchor: 'start',
      visibleButtonCount: 4,
    });
    expect(
      placeActions(server(1), buttons, { stageLayout, ...noObstacles, otherButtonBoxes: [stageLayout.frame] }),
    ).toBeNull();
  });

  test('are placed next to a message’s route without covering it', () => {
    const stageLayout = layOutWith();
    const selectedMessage = makeMessage(7, { from: 3, to: 4 });
    const target: StageTarget = { kind: 'message', message: 7 };
    const placement = placeActions(target, buttons, { stageLayout, ...noObstacles, message: selectedMessage })!;
    const { positions } = stageLayout;
    expect(placement.anchor).toBe('middle');
    expect(segmentIntersectsBox(positions[3]!, positions[4]!, placement, 20)).toBe(false);
    // During playback, every link must stay clear, so only the toolbar row is left.
    expect(
      placeActions(target, buttons, {
        stageLayout,
        otherButtonBoxes: [],
        message: selectedMessage,
        pausedMessages: null,
      })?.anchor,
    ).toBe('foot');
  });

  test('avoid occupied areas, and are not placed if there is no free space', () => {
    const stageLayout = layOutWith();
    const firstPlacement = placeActions(server(2), buttons, { stageLayout, ...noObstacles })!;
    const secondPlacement = placeActions(server(2), buttons, {
      stageLayout,
      ...noObstacles,
      otherButtonBoxes: [firstPlacement],
    })!;
    expect(boxesOverlap(firstPlacement, secondPlacement)).toBe(false);
    const shortLayout = layOutWith({ width: 620, height: 230 });
    expect(placeActions(server(2), buttons, { stageLayout: shortLayout, ...noObstacles })).toBeNull();
  });
});
