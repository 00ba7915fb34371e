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
  'a low laptop': { width: 940, height: 458 },
  'a desk': { width: 1020, height: 520 },
  'a phone': { width: 390, height: 336 },
};
const NOTHING = { cuts: [], sides: [], moved: new Map(), labelled: [] };

/** Cut off from all others: the first server with its neighbour. */
function partition(size: number): Pick<ArrangementInput, 'cuts' | 'sides'> {
  const sides = [range(1, Math.min(3, size)), range(Math.min(3, size), size + 1)] as const;
  return { sides, cuts: sides[0].flatMap((a) => sides[1].flatMap((b) => [[a, b] as const, [b, a] as const])) };
}

describe.each(Object.entries(stages))('the client on %s', (name, stage) => {
  test.each(range(1, 10))('lies on nothing with %i servers, and nothing moves for it', (size) => {
    for (const network of size === 1 ? [NOTHING] : [NOTHING, { ...NOTHING, ...partition(size) }]) {
      const before = arrangeStage({ ...stage, size, ...network });
      const after = arrangeStage({ ...stage, size, ...network, clients: 1 });
      const {
        clients: [client],
        positions,
        ring,
        texts,
        band,
        frame,
      } = after;
      expect(before.clients).toEqual([]);
      expect([positions, after.slots, after.captions]).toEqual([before.positions, before.slots, before.captions]);
      // A phone with many servers has no room for it.
      if (name !== 'a phone' || size <= 5) expect(client).toBeDefined();
      if (!client) continue;
      expect(boxContains(frame, client) && boxContains(client, client.token)).toBe(true);
      expect(texts.filter((text) => text !== client && boxesOverlap(text, client))).toEqual([]);
      expect(Math.min(...positions.slice(1).map((p) => distanceToBox(p, client)))).toBeGreaterThan(ring.radius * 1.6);
      expect(band && segmentMeetsBox(band.a, band.b, client)).toBeFalsy();
      expect(after.links.filter(({ a, b }) => segmentMeetsBox(a, b, client, 11))).toEqual([]);
    }
  });
});

test('the client stays where it is when the network is cut or a server is moved', () => {
  const [size, clients] = [5, 1];
  const { clients: places } = arrangeStage({ ...stages['a desk'], size, ...NOTHING, clients });
  expect(places[0]?.lines).toBe(1);
  expect(arrangeStage({ ...stages['a desk'], size, ...NOTHING, ...partition(size), clients }).clients).toEqual(places);
  const moved = new Map([[2, { x: 700, y: 200 }]]);
  expect(arrangeStage({ ...stages['a desk'], size, ...NOTHING, moved, clients }).clients).toEqual(places);
});

test('on the low stage of a presentation no words of a server lie on its links', () => {
  const { slots, links } = arrangeStage({ ...NOTHING, width: 1010, height: 330, size: 5, presentation: true });
  expect(slots[1]!.lines).toBe(3);
  const covered = links.filter(({ from, to, a, b }) =>
    [from, to].some((id) => segmentMeetsBox(pointBetween(a, b, 0.1), pointBetween(a, b, 0.9), slots[id]!)),
  );
  expect(covered).toEqual([]);
});

describe.each(Object.entries({ ...stages, 'a wall': { width: 1010, height: 330, presentation: true } }))(
  'numbered clients on %s',
  (_, stage) => {
    test.each([1, 2, 3, 8, 20])('all %i have a place of their own, and a few have words', (count) => {
      for (const size of [3, 5, 9]) {
        for (const network of [NOTHING, { ...NOTHING, ...partition(size) }]) {
          const { clients, texts, positions, ring, frame } = arrangeStage({
            ...stage,
            size,
            ...network,
            clients: count,
            numbered: true,
          });
          expect(clients.map(({ id }) => id)).toEqual(range(1, count + 1));
          for (const client of clients) {
            expect(boxContains(frame, client) && boxContains(client, client.token)).toBe(true);
            expect(texts.filter((text) => text !== client && boxesOverlap(text, client))).toEqual([]);
            expect(Math.min(...positions.slice(1).map((p) => distanceToBox(p, client)))).toBeGreaterThan(
              ring.radius * 1.6,
            );
            if (count <= 3) expect(client.lines).toBeGreaterThan(0);
          }
        }
      }
    });
  },
);

/** Where little height is left: by the bars of clients, by the logs beside a question, by the list at a phone's foot. */
const low = {
  'a wall': { width: 960, height: 240, presentation: true },
  'a wall with a question': { width: 601, height: 246, presentation: true },
  'a phone': { width: 390, height: 280 },
};
const CLIENTS = { size: 5, clients: 2, numbered: true };

describe.each(Object.entries({ ...stages, ...low }))('the caption of a side on %s', (_, stage) => {
  test.each(range(5))(
    'stands on that side, names it or is left out, when two neighbours from %i on are cut off',
    (first) => {
      const few = [first + 1, ((first + 1) % 5) + 1];
      const sides = [few, range(1, 6).filter((id) => !few.includes(id))];
      const { captions, astray, band, positions } = arrangeStage({ ...stage, ...NOTHING, ...CLIENTS, sides });
      for (const [i, box] of captions.entries()) {
        if (!box || astray[i]) continue;
        const away = (ids: readonly number[]) => Math.min(...ids.map((id) => distanceToBox(positions[id]!, box)));
        const isNearest = away(sides[i]!) <= away(sides[1 - i]!);
        const own = positions[sides[i]![0]!]!;
        const isBehind =
          band !== null && sideOfLine(band.a, band.b, boxCenter(box)) * sideOfLine(band.a, band.b, own) > 0;
        expect(isNearest || isBehind, `side ${sides[i]!.join()}`).toBe(true);
      }
    },
  );
});

test('on a laptop both sides have a caption, and one that finds no corner on its side says so', () => {
  const cuts = range(1, 6).map((id) => [[id], range(1, 6).filter((other) => other !== id)]);
  const all = cuts.map((sides) => arrangeStage({ ...stages['a low laptop'], ...NOTHING, size: 5, sides }));
  expect(all.flatMap(({ captions }) => captions)).not.toContain(null);
  expect(all.flatMap(({ astray }) => astray)).toContain(true);
});

describe.each(Object.entries(low))('five servers and two clients on %s', (_, stage) => {
  test('stand apart, with room for the band of a partition', () => {
    const { positions, ring, band } = arrangeStage({ ...stage, ...NOTHING, ...CLIENTS, ...partition(5) });
    expect(distance(positions[2]!, positions[3]!)).toBeGreaterThan(ring.radius * 4);
    expect(band).not.toBeNull();
  });

  test('have their words level with them, or straight above or below', () => {
    const whole = arrangeStage({ ...stage, ...NOTHING, ...CLIENTS });
    const cut = arrangeStage({ ...stage, ...NOTHING, ...CLIENTS, ...partition(5) });
    // In a partition S2 stands between the band, the words of S1 and the clients.
    const looked = [...range(1, 6).map((id) => ({ id, ...whole })), { id: 2, ...cut }];
    for (const { id, positions, ring, slots } of looked) {
      const [{ x, y }, { left, right, top, anchor, lines }] = [positions[id]!, slots[id]!];
      const isClose = anchor === 'middle' ? left < x && x < right : Math.abs(top - y) < ring.radius + 22;
      expect([id, lines > 0 && isClose]).toEqual([id, true]);
    }
  });
});
