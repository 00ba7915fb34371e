/** @module-tag slow */
import { range } from 'd3';
import { describe, expect, test } from 'vitest';
import {
  pointBetween,
  boxesOverlap,
  boxContains,
  distance,
  distanceToBox,
  boxCenter,
  segmentIntersectsBox,
  sideOfLine,
} from '../../../geometry/plane.ts';
import { layOutStage, type StageLayoutInput } from './arrangement.ts';

const stages = {
  'a small laptop': { width: 940, height: 458 },
  'a desktop': { width: 1020, height: 520 },
  'a phone': { width: 390, height: 336 },
};
const HEALTHY = { cuts: [], sides: [], draggedPositions: new Map(), labeledServers: [] };

/** Returns a partition that separates S1 and its neighbor from the other servers. */
function partition(size: number): Pick<StageLayoutInput, 'cuts' | 'sides'> {
  const sides = [range(1, Math.min(3, size)), range(Math.min(3, size), size + 1)] as const;
  return { sides, cuts: sides[0].flatMap((a) => sides[1].flatMap((b) => [[a, b] as const, [b, a] as const])) };
}

describe.each(Object.entries(stages))('the client on %s', (name, stage) => {
  test.each(range(1, 10))('overlaps nothing and moves nothing else, with %i servers', (size) => {
    for (const network of size === 1 ? [HEALTHY] : [HEALTHY, { ...HEALTHY, ...partition(size) }]) {
      const withoutClient = layOutStage({ ...stage, size, ...network });
      const withClient = layOutStage({ ...stage, size, ...network, clientCount: 1 });
      const {
        clients: [client],
        positions,
        ring,
        occupiedBoxes,
        partitionBand,
        frame,
      } = withClient;
      expect(withoutClient.clients).toEqual([]);
      expect([positions, withClient.labelSlots, withClient.sideCaptions]).toEqual([
        withoutClient.positions,
        withoutClient.labelSlots,
        withoutClient.sideCaptions,
      ]);
      // A phone has no room for the client next to many servers.
      if (name !== 'a phone' || size <= 5) expect(client).toBeDefined();
      if (!client) continue;
      expect(boxContains(frame, client) && boxContains(client, client.nameBox)).toBe(true);
      expect(occupiedBoxes.filter((box) => box !== client && boxesOverlap(box, client))).toEqual([]);
      expect(Math.min(...positions.slice(1).map((p) => distanceToBox(p, client)))).toBeGreaterThan(
        ring.serverRadius * 1.6,
      );
      expect(partitionBand && segmentIntersectsBox(partitionBand.a, partitionBand.b, client)).toBeFalsy();
      expect(withClient.links.filter(({ a, b }) => segmentIntersectsBox(a, b, client, 11))).toEqual([]);
    }
  });
});

test('the client keeps its position when the network is partitioned or a server is dragged', () => {
  const [size, clientCount] = [5, 1];
  const { clients: places } = layOutStage({ ...stages['a desktop'], size, ...HEALTHY, clientCount });
  expect(places[0]?.statusLineCount).toBe(1);
  expect(layOutStage({ ...stages['a desktop'], size, ...HEALTHY, ...partition(size), clientCount }).clients).toEqual(
    places,
  );
  const moved = new Map([[2, { x: 700, y: 200 }]]);
  expect(
    layOutStage({ ...stages['a desktop'], size, ...HEALTHY, draggedPositions: moved, clientCount }).clients,
  ).toEqual(places);
});

test('server labels do not cover their own links in a short presentation view', () => {
  const { labelSlots, links } = layOutStage({ ...HEALTHY, width: 1010, height: 330, size: 5, isPresentation: true });
  expect(labelSlots[1]!.lineCount).toBe(3);
  const coveredLinks = links.filter(({ from, to, a, b }) =>
    [from, to].some((id) => segmentIntersectsBox(pointBetween(a, b, 0.1), pointBetween(a, b, 0.9), labelSlots[id]!)),
  );
  expect(coveredLinks).toEqual([]);
});

describe.each(Object.entries({ ...stages, 'a projector': { width: 1010, height: 330, isPresentation: true } }))(
  'numbered clients on %s',
  (_, stage) => {
    test.each([1, 2, 3, 8, 20])(
      'gives each of %i clients its own space, and a status line if there are at most three',
      (count) => {
        for (const size of [3, 5, 9]) {
          for (const network of [HEALTHY, { ...HEALTHY, ...partition(size) }]) {
            const { clients, occupiedBoxes, positions, ring, frame } = layOutStage({
              ...stage,
              size,
              ...network,
              clientCount: count,
              showsClientNumbers: true,
            });
            expect(clients.map(({ id }) => id)).toEqual(range(1, count + 1));
            for (const client of clients) {
              expect(boxContains(frame, client) && boxContains(client, client.nameBox)).toBe(true);
              expect(occupiedBoxes.filter((box) => box !== client && boxesOverlap(box, client))).toEqual([]);
              expect(Math.min(...positions.slice(1).map((p) => distanceToBox(p, client)))).toBeGreaterThan(
                ring.serverRadius * 1.6,
              );
              if (count <= 3) expect(client.statusLineCount).toBeGreaterThan(0);
            }
          }
        }
      },
    );
  },
);

/** Views whose height is reduced by the client bars, by a lesson question, or by a phone's bottom sheet. */
const shortStages = {
  'a projector': { width: 960, height: 240, isPresentation: true },
  'a projector with a question': { width: 601, height: 246, isPresentation: true },
  'a phone': { width: 390, height: 280 },
};
const CLIENTS = { size: 5, clientCount: 2, showsClientNumbers: true };

describe.each(Object.entries({ ...stages, ...shortStages }))('the caption of a partition side on %s', (_, stage) => {
  test.each(range(5))(
    'is on that side, names its servers or is omitted, when two neighbors at offset %i are partitioned',
    (offset) => {
      const minority = [offset + 1, ((offset + 1) % 5) + 1];
      const sides = [minority, range(1, 6).filter((id) => !minority.includes(id))];
      const { sideCaptions, captionIsOffSide, partitionBand, positions } = layOutStage({
        ...stage,
        ...HEALTHY,
        ...CLIENTS,
        sides,
      });
      for (const [i, box] of sideCaptions.entries()) {
        if (!box || captionIsOffSide[i]) continue;
        const distanceTo = (ids: readonly number[]) => Math.min(...ids.map((id) => distanceToBox(positions[id]!, box)));
        const isNearest = distanceTo(sides[i]!) <= distanceTo(sides[1 - i]!);
        const ownServer = positions[sides[i]![0]!]!;
        const isOnOwnSide =
          partitionBand !== null &&
          sideOfLine(partitionBand.a, partitionBand.b, boxCenter(box)) *
            sideOfLine(partitionBand.a, partitionBand.b, ownServer) >
            0;
        expect(isNearest || isOnOwnSide, `side ${sides[i]!.join()}`).toBe(true);
      }
    },
  );
});

test('on a laptop, both sides get a caption, and a caption that is not on its own side is flagged', () => {
  const partitions = range(1, 6).map((id) => [[id], range(1, 6).filter((other) => other !== id)]);
  const arrangements = partitions.map((sides) =>
    layOutStage({ ...stages['a small laptop'], ...HEALTHY, size: 5, sides }),
  );
  expect(arrangements.flatMap(({ sideCaptions }) => sideCaptions)).not.toContain(null);
  expect(arrangements.flatMap(({ captionIsOffSide }) => captionIsOffSide)).toContain(true);
});

describe.each(Object.entries(shortStages))('five servers and two clients on %s', (_, stage) => {
  test('leave enough space between servers for a partition band', () => {
    const { positions, ring, partitionBand } = layOutStage({ ...stage, ...HEALTHY, ...CLIENTS, ...partition(5) });
    expect(distance(positions[2]!, positions[3]!)).toBeGreaterThan(ring.serverRadius * 4);
    expect(partitionBand).not.toBeNull();
  });

  test('have each label next to its server, or directly above or below it', () => {
    const healthyLayout = layOutStage({ ...stage, ...HEALTHY, ...CLIENTS });
    const partitionedLayout = layOutStage({ ...stage, ...HEALTHY, ...CLIENTS, ...partition(5) });
    // In a partition, S2 is squeezed between the band, the label of S1 and the clients.
    const cases = [...range(1, 6).map((id) => ({ id, ...healthyLayout })), { id: 2, ...partitionedLayout }];
    for (const { id, positions, ring, labelSlots } of cases) {
      const [{ x, y }, { left, right, top, anchor, lineCount }] = [positions[id]!, labelSlots[id]!];
      const isClose = anchor === 'middle' ? left < x && x < right : Math.abs(top - y) < ring.serverRadius + 22;
      expect([id, lineCount > 0 && isClose]).toEqual([id, true]);
    }
  });
});
