import { describe, expect, test } from 'vitest';
import type { TimelineMessage } from '../../../history/index.ts';
import {
  type StrokePlacementInput,
  placeStrokes,
  placedStrokeAt,
  lostMessageCrossesPath,
  strokePaths,
} from './strokes.ts';

// A stroke is the line of a message, from point `a` to point `b`. The message kind `stored` is an acknowledgment.
// In these tests, one pixel is 100 microseconds, and a row is 100 pixels high.
const stroke = (changes: Partial<TimelineMessage>): TimelineMessage => ({
  id: 1,
  from: 1,
  to: 2,
  sentAt: 1000,
  endAt: 11_000,
  kind: 'requestVote',
  term: 3,
  entryCount: 0,
  end: 'arrived',
  sendEventId: 5,
  endEventId: 9,
  ...changes,
});
const place = (messages: readonly TimelineMessage[], changes: Partial<StrokePlacementInput> = {}) =>
  placeStrokes({
    messages,
    originTime: 0,
    scale: 0.01,
    rowY: (server) => (server <= 3 ? (server - 0.5) * 100 : undefined),
    blockedMessageEndY: () => 97,
    collapsesHeartbeats: false,
    heartbeatTickHalfHeight: 10,
    earliestHeldDeliveryAt: null,
    ...changes,
  });

test('draws a message from its sender at the send time to its receiver at the arrival time', () => {
  const [placed] = place([stroke({})]).strokes;
  expect(placed).toMatchObject({ a: { x: 10, y: 50 }, b: { x: 110, y: 150 }, lineStyle: 'default' });
});

test('ends a lost message at the point where it was lost', () => {
  // A message is lost on a cut link (`cut`), at a crashed server (`down`), or at random (`loss`).
  expect(place([stroke({ end: 'cut' })]).strokes[0]).toMatchObject({ b: { y: 97 }, lineStyle: 'lost' });
  expect(place([stroke({ end: 'down' })]).strokes[0]).toMatchObject({ b: { y: 150 }, lineStyle: 'lost' });
  expect(place([stroke({ end: 'loss' })]).strokes[0]!.b.y).toBeCloseTo(110);
});

test('gives a held message a line of finite length', () => {
  const [placed] = place([stroke({ end: 'inFlight', endAt: Infinity })]).strokes;
  expect(placed!.b.x).toBeGreaterThan(placed!.a.x);
  expect(Number.isFinite(placed!.b.x)).toBe(true);
});

test('ends a held message at the earliest time at which the user can deliver it', () => {
  const [placed] = place([stroke({ end: 'inFlight', endAt: Infinity })], { earliestHeldDeliveryAt: 40_000 }).strokes;
  expect(placed!.b).toEqual({ x: 400, y: 150 });
});

test('omits messages to or from a hidden row', () =>
  expect(place([stroke({ to: 9 }), stroke({ from: 9 })]).strokes).toEqual([]));

describe('collapsed heartbeats', () => {
  const round = [2, 3].map((to) => stroke({ id: to, kind: 'heartbeat', to }));
  const heartbeatTraffic = [...round, stroke({ id: 7, kind: 'appendEntriesSuccess', from: 2, to: 1 })];

  test('become one tick per round on the sender’s row, without their replies', () => {
    const { strokes, heartbeatRounds } = place(heartbeatTraffic, { collapsesHeartbeats: true });
    expect(strokes).toEqual([]);
    expect(heartbeatRounds).toEqual({ ticks: [{ term: 3, path: 'M10,40L10,60' }], brackets: [] });
  });

  test('do not affect other messages', () =>
    expect(place([stroke({}), ...heartbeatTraffic], { collapsesHeartbeats: true }).strokes).toHaveLength(1));

  test('are used automatically if the rounds are too close to tell apart', () => {
    const rounds = [0, 200, 400].map((sentAt, id) => stroke({ id, kind: 'heartbeat', sentAt }));
    expect(place(rounds).strokes).toEqual([]);
    expect(place(rounds).heartbeatRounds.ticks).toHaveLength(1);
    expect(place(round).heartbeatRounds.ticks).toEqual([]);
  });
});

describe('message paths', () => {
  const { strokes } = place([
    stroke({}),
    stroke({ id: 2, sentAt: 2000 }),
    stroke({ id: 3, term: 4 }),
    stroke({ id: 4, end: 'loss' }),
    stroke({ id: 5, end: 'inFlight' }),
  ]);

  test('are grouped by style and term', () =>
    expect(strokePaths(strokes).map(({ key }) => key)).toEqual(['default 3', 'default 4', 'lost 3']));

  test('have a dot where a message arrived, and a cross where a message was lost', () => {
    const countSubpaths = (text: string) => text.split('M').length - 1;
    expect(strokePaths(strokes).map((path) => countSubpaths(path.arrivalDotsPath))).toEqual([2, 1, 0]);
    expect(countSubpaths(lostMessageCrossesPath(strokes))).toBe(2);
  });
});

test('finds the message nearest to the pointer, or none if all are out of reach', () => {
  const { strokes } = place([stroke({ id: 1 }), stroke({ id: 2, sentAt: 4000, endAt: 14_000 })]);
  expect(placedStrokeAt(strokes, { x: 62, y: 100 }, 14)?.message.id).toBe(1);
  expect(placedStrokeAt(strokes, { x: 88, y: 100 }, 14)?.message.id).toBe(2);
  expect(placedStrokeAt(strokes, { x: 300, y: 100 }, 14)).toBeNull();
});
