import { expect, test } from 'vitest';
import { boxesOverlap, distanceToBox } from '../../plane.ts';
import { placePills } from './pills.ts';
import { pointsAlong } from './routes.ts';

const messageAt = (y: number, length: number) => ({
  route: pointsAlong({ x: 0, y }, { x: length, y }),
  name: 'AppendEntries',
  ends: 'S1→S2',
});

test('a pill is in the middle of its route, and has as much text as fits between the servers', () => {
  const place = (length: number) =>
    placePills(
      [messageAt(0, length)],
      [0, length].map((x) => ({ x, y: 0, radius: 40 })),
    );
  expect(place(600)).toMatchObject([{ fraction: 0.5, name: 'AppendEntries', ends: 'S1→S2' }]);
  expect(place(290)).toMatchObject([{ fraction: 0.5, name: '', ends: 'S1→S2' }]);
  expect(place(240)).toMatchObject([{ fraction: 0.5, name: '', ends: '' }]);
});

test('the pills of a request and its reply avoid each other, and a server between their ends', () => {
  const server = { x: 600, y: 0, radius: 40 };
  const [first, second] = placePills([messageAt(0, 1200), messageAt(20, 1200)], [server]);
  expect(boxesOverlap(first!.box, second!.box)).toBe(false);
  for (const { box } of [first!, second!]) expect(distanceToBox(server, box)).toBeGreaterThanOrEqual(server.radius);
});

test('on a short level link, a request and one that goes the other way both say their direction', () => {
  const back = { ...messageAt(26, 290), ends: 'S2→S1' };
  const servers = [0, 290].map((x) => ({ x, y: 13, radius: 40 }));
  const [first, second] = placePills([messageAt(0, 290), { ...back, route: back.route.toReversed() }], servers);
  expect([first!.ends, second!.ends]).toEqual(['S1→S2', 'S2→S1']);
  expect(boxesOverlap(first!.box, second!.box)).toBe(false);
});

test('no pill has a name unless most of them can', () => {
  const servers = [0, 240].map((x) => ({ x, y: 0, radius: 40 }));
  const names = (...roomyRows: number[]) =>
    placePills([messageAt(0, 240), ...roomyRows.map((y) => messageAt(y, 600))], servers).map((pill) => pill!.name);
  expect(names(200)).toEqual(['', '']);
  expect(names(200, 400)).toEqual(['', 'AppendEntries', 'AppendEntries']);
});

const oppositeMessages = (laneDistance: number): Parameters<typeof placePills>[0] => [
  { route: pointsAlong({ x: 0, y: 0 }, { x: 0, y: 600 }), name: 'Heartbeat', ends: 'S1→S2' },
  { route: pointsAlong({ x: laneDistance, y: 600 }, { x: laneDistance, y: 0 }), name: 'RequestVote', ends: 'S2→S1' },
];

test('a pill is in the middle of its route, unless it covers another route too, and then it is near its sender', () => {
  for (const pill of placePills(oppositeMessages(400), []))
    expect(pill).toMatchObject({ fraction: 0.5, coversOtherRoute: false });
  for (const pill of placePills(oppositeMessages(26), []))
    expect([pill!.fraction <= 0.3, pill!.coversOtherRoute]).toEqual([true, true]);
});

test('a crowded pill moves off center to keep its direction, but stays on its route', () => {
  const route = pointsAlong({ x: 0, y: 0 }, { x: 0, y: 60 });
  const [pill] = placePills([{ route, name: 'AppendEntries', ends: 'S1→S2' }], [{ x: -110, y: 30, radius: 40 }]);
  expect(pill!.ends).toBe('S1→S2');
  expect(route.some((point) => distanceToBox(point, pill!.box) === 0)).toBe(true);
});
