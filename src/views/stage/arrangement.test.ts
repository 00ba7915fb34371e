import { range } from 'd3';
import { describe, expect, test } from 'vitest';
import { between, boxesOverlap, contains, distanceToBox, segmentMeetsBox } from '../../geometry/plane.ts';
import { arrange, type ArrangementInput } from './arrangement.ts';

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
      const before = arrange({ ...stage, size, ...network });
      const after = arrange({ ...stage, size, ...network, clients: 1 });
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
      expect(contains(frame, client) && contains(client, client.token)).toBe(true);
      expect(texts.filter((text) => text !== client && boxesOverlap(text, client))).toEqual([]);
      expect(Math.min(...positions.slice(1).map((p) => distanceToBox(p, client)))).toBeGreaterThan(ring.radius * 1.6);
      expect(band && segmentMeetsBox(band.a, band.b, client)).toBeFalsy();
      expect(after.links.filter(({ a, b }) => segmentMeetsBox(a, b, client, 11))).toEqual([]);
    }
  });
});

test('the client stays where it is when the network is cut or a server is moved', () => {
  const [size, clients] = [5, 1];
  const { clients: places } = arrange({ ...stages['a desk'], size, ...NOTHING, clients });
  expect(places[0]?.lines).toBe(1);
  expect(arrange({ ...stages['a desk'], size, ...NOTHING, ...partition(size), clients }).clients).toEqual(places);
  const moved = new Map([[2, { x: 700, y: 200 }]]);
  expect(arrange({ ...stages['a desk'], size, ...NOTHING, moved, clients }).clients).toEqual(places);
});

test('on the low stage of a presentation no words of a server lie on its links', () => {
  const { slots, links } = arrange({ ...NOTHING, width: 1010, height: 330, size: 5, presentation: true });
  expect(slots[1]!.lines).toBe(3);
  const covered = links.filter(({ from, to, a, b }) =>
    [from, to].some((id) => segmentMeetsBox(between(a, b, 0.1), between(a, b, 0.9), slots[id]!)),
  );
  expect(covered).toEqual([]);
});

describe.each(Object.entries({ ...stages, 'a wall': { width: 1010, height: 330, presentation: true } }))(
  'numbered clients on %s',
  (_, stage) => {
    test.each([1, 2, 3, 8, 20])('all %i have a place of their own, and a few have words', (count) => {
      for (const size of [3, 5, 9]) {
        for (const network of [NOTHING, { ...NOTHING, ...partition(size) }]) {
          const { clients, texts, positions, ring, frame } = arrange({
            ...stage,
            size,
            ...network,
            clients: count,
            numbered: true,
          });
          expect(clients.map(({ id }) => id)).toEqual(range(1, count + 1));
          for (const client of clients) {
            expect(contains(frame, client) && contains(client, client.token)).toBe(true);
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
