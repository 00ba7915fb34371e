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
  segmentMeetsBox,
  sideOfLine,
} from '../../../geometry/plane.ts';
import { arrangeStage, type ArrangementInput } from './arrangement.ts';

const stages = {
  'a small laptop': { width: 940, height: 458 },
  'a desktop': { width: 1020, height: 520 },
  'a phone': { width: 390, height: 336 },
};
const HEALTHY = { cuts: [], sides: [], draggedPositions: new Map(), labeledServers: [] };

/** Returns a partition that separates S1 and its neighbor from the other servers. */
function partition(size: number): Pick<ArrangementInput, 'cuts' | 'sides'> {
  const sides = [range(1, Math.min(3, size)), range(Math.min(3, size), size + 1)] as const;
  return { sides, cuts: sides[0].flatMap((a) => sides[1].flatMap((b) => [[a, b] as const, [b, a] as const])) };
}

describe.each(Object.entries(stages))('the client on %s', (name, stage) => {
  test.each(range(1, 10))('overlaps nothing and moves nothing else, with %i servers', (size) => {
    for (const network of size === 1 ? [HEALTHY] : [HEALTHY, { ...HEALTHY, ...partition(size) }]) {
      const withoutClient = arrangeStage({ ...stage, size, ...network });
      const withClient = arrangeStage({ ...stage, size, ...network, clients: 1 });
      const {
        clients: [client],
        positions,
        ring,
        occupiedBoxes,
        band,
        frame,
      } = withClient;
      expect(withoutClient.clients).toEqual([]);
      expect([positions, withClient.slots, withClient.captions]).toEqual([
        withoutClient.positions,
        withoutClient.slots,
        withoutClient.captions,
      ]);
      // A phone has no room for the client next to many servers.
      if (name !== 'a phone' || size <= 5) expect(client).toBeDefined();
      if (!client) continue;
      expect(boxContains(frame, client) && boxContains(client, client.token)).toBe(true);
      expect(occupiedBoxes.filter((text) => text !== client && boxesOverlap(text, client))).toEqual([]);
      expect(Math.min(...positions.slice(1).map((p) => distanceToBox(p, client)))).toBeGreaterThan(ring.radius * 1.6);
      expect(band && segmentMeetsBox(band.a, band.b, client)).toBeFalsy();
      expect(withClient.links.filter(({ a, b }) => segmentMeetsBox(a, b, client, 11))).toEqual([]);
    }
  });
});

test('the client keeps its position when the network is partitioned or a server is dragged', () => {
  const [size, clients] = [5, 1];
  const { clients: places } = arrangeStage({ ...stages['a desktop'], size, ...HEALTHY, clients });
  expect(places[0]?.lines).toBe(1);
  expect(arrangeStage({ ...stages['a desktop'], size, ...HEALTHY, ...partition(size), clients }).clients).toEqual(
    places,
  );
  const moved = new Map([[2, { x: 700, y: 200 }]]);
  expect(arrangeStage({ ...stages['a desktop'], size, ...HEALTHY, draggedPositions: moved, clients }).clients).toEqual(
    places,
  );
});

test('server labels do not cover their own links in a short presentation view', () => {
  const { slots, links } = arrangeStage({ ...HEALTHY, width: 1010, height: 330, size: 5, presentation: true });
  expect(slots[1]!.lines).toBe(3);
  const coveredLinks = links.filter(({ from, to, a, b }) =>
    [from, to].some((id) => segmentMeetsBox(pointBetween(a, b, 0.1), pointBetween(a, b, 0.9), slots[id]!)),
  );
  expect(coveredLinks).toEqual([]);
});

describe.each(Object.entries({ ...stages, 'a projector': { width: 1010, height: 330, presentation: true } }))(
  'numbered clients on %s',
  (_, stage) => {
    test.each([1, 2, 3, 8, 20])(
      'gives each of %i clients its own space, and a status line if there are at most three',
      (count) => {
        for (const size of [3, 5, 9]) {
          for (const network of [HEALTHY, { ...HEALTHY, ...partition(size) }]) {
            const { clients, occupiedBoxes, positions, ring, frame } = arrangeStage({
              ...stage,
              size,
              ...network,
              clients: count,
              numbersClients: true,
            });
            expect(clients.map(({ id }) => id)).toEqual(range(1, count + 1));
            for (const client of clients) {
              expect(boxContains(frame, client) && boxContains(client, client.token)).toBe(true);
              expect(occupiedBoxes.filter((text) => text !== client && boxesOverlap(text, client))).toEqual([]);
              expect(Math.min(...positions.slice(1).map((p) => distanceToBox(p, client)))).toBeGreaterThan(
                ring.radius * 1.6,
              );
              if (count <= 3) expect(client.lines).toBeGreaterThan(0);
            }
          }
        }
      },
    );
  },
);

/** Views whose height is reduced by the client bars, by a lesson question, or by a phone's bottom sheet. */
const shortStages = {
  'a projector': { width: 960, height: 240, presentation: true },
  'a projector with a question': { width: 601, height: 246, presentation: true },
  'a phone': { width: 390, height: 280 },
};
const CLIENTS = { size: 5, clients: 2, numbersClients: true };

describe.each(Object.entries({ ...stages, ...shortStages }))('the caption of a partition side on %s', (_, stage) => {
  test.each(range(5))(
    'is on that side, names its servers or is omitted, when two neighbors at offset %i are partitioned',
    (offset) => {
      const minority = [offset + 1, ((offset + 1) % 5) + 1];
      const sides = [minority, range(1, 6).filter((id) => !minority.includes(id))];
      const { captions, captionIsOffSide, band, positions } = arrangeStage({ ...stage, ...HEALTHY, ...CLIENTS, sides });
      for (const [i, box] of captions.entries()) {
        if (!box || captionIsOffSide[i]) continue;
        const distanceTo = (ids: readonly number[]) => Math.min(...ids.map((id) => distanceToBox(positions[id]!, box)));
        const isNearest = distanceTo(sides[i]!) <= distanceTo(sides[1 - i]!);
        const ownServer = positions[sides[i]![0]!]!;
        const isOnOwnSide =
          band !== null && sideOfLine(band.a, band.b, boxCenter(box)) * sideOfLine(band.a, band.b, ownServer) > 0;
        expect(isNearest || isOnOwnSide, `side ${sides[i]!.join()}`).toBe(true);
      }
    },
  );
});

test('on a laptop, both sides get a caption, and a caption that is not on its own side is flagged', () => {
  const cuts = range(1, 6).map((id) => [[id], range(1, 6).filter((other) => other !== id)]);
  const arrangements = cuts.map((sides) => arrangeStage({ ...stages['a small laptop'], ...HEALTHY, size: 5, sides }));
  expect(arrangements.flatMap(({ captions }) => captions)).not.toContain(null);
  expect(arrangements.flatMap(({ captionIsOffSide }) => captionIsOffSide)).toContain(true);
});

describe.each(Object.entries(shortStages))('five servers and two clients on %s', (_, stage) => {
  test('leave enough space between servers for a partition band', () => {
    const { positions, ring, band } = arrangeStage({ ...stage, ...HEALTHY, ...CLIENTS, ...partition(5) });
    expect(distance(positions[2]!, positions[3]!)).toBeGreaterThan(ring.radius * 4);
    expect(band).not.toBeNull();
  });

  test('have each label next to its server, or directly above or below it', () => {
    const healthyLayout = arrangeStage({ ...stage, ...HEALTHY, ...CLIENTS });
    const partitionedLayout = arrangeStage({ ...stage, ...HEALTHY, ...CLIENTS, ...partition(5) });
    // In a partition, S2 is squeezed between the band, the label of S1 and the clients.
    const cases = [...range(1, 6).map((id) => ({ id, ...healthyLayout })), { id: 2, ...partitionedLayout }];
    for (const { id, positions, ring, slots } of cases) {
      const [{ x, y }, { left, right, top, anchor, lines }] = [positions[id]!, slots[id]!];
      const isClose = anchor === 'middle' ? left < x && x < right : Math.abs(top - y) < ring.radius + 22;
      expect([id, lines > 0 && isClose]).toEqual([id, true]);
    }
  });
});
