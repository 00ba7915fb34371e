import { range } from 'd3';
import { describe, expect, test } from 'vitest';
import { pointBetween, distance, type Box, type Point } from '../plane.ts';
import { layOutRing } from './ring.ts';
import { linksCrossed, partitionFromGesture } from './tool-gestures.ts';

const frame: Box = { left: 0, top: 0, right: 1020, bottom: 462 };
const { positions, radius } = layOutRing(5, frame);
const [, s1, s2, , , s5] = positions as [Point, Point, Point, Point, Point, Point];
const at = (x: number, y: number): Point => ({ x, y });
const by = (p: Point, x: number, y: number): Point => at(p.x + x, p.y + y);

/** A stroke from a to b by hand, which strays from the straight line by so many pixels. */
const drag = (a: Point, b: Point, stray = 0): Point[] =>
  range(0, 1.01, 0.05).map((share) => {
    const p = pointBetween(a, b, share);
    const off = (stray * Math.sin(share * Math.PI)) / distance(a, b);
    return by(p, off * (a.y - b.y), off * (b.x - a.x));
  });
const around = (p: Point, reach: number): Point[] =>
  range(0, 6, 0.3).map((angle) => by(p, reach * Math.cos(angle), reach * Math.sin(angle)));
const servers = (stroke: readonly Point[]) => partitionFromGesture(stroke, { positions, radius, frame }).servers;

describe('a stroke of the tool Partition', () => {
  test('that is a loop cuts off those inside, closed or not', () => {
    expect(servers(around(s1, 80))).toEqual([1]);
    expect(servers(around(s1, 80).slice(0, 15))).toEqual([1]);
    expect(servers([by(s5, -90, -90), by(s1, 0, -70), by(s1, 90, 60), by(s5, 0, 90)])).toEqual([1, 5]);
  });

  test('that runs through a server is dragged from corner to corner of a box', () => {
    const box = drag(by(s1, -60, -60), by(s2, 60, 60), 10);
    expect(servers(box)).toEqual([1, 2]);
    expect(servers(box.toReversed())).toEqual([1, 2]);
    expect(partitionFromGesture(box, { positions, radius, frame }).outline).toHaveLength(5);
    // Level, it is a box without a height.
    expect(servers(drag(by(s5, -60, 0), by(s2, 60, 0)))).toEqual([2, 5]);
  });

  test('that runs between servers parts them, and is carried on to the edge', () => {
    const middle = pointBetween(s1, s5, 0.5);
    const line = drag(by(middle, -20, -50), at(s2.x - 60, s2.y + 110), 12);
    expect(servers(line)).toEqual([1, 2]);
    const { outline } = partitionFromGesture(line, { positions, radius, frame });
    expect(outline).toHaveLength(2);
    for (const { x, y } of outline) expect(Math.min(x, y, frame.right - x, frame.bottom - y)).toBeCloseTo(0);
  });

  test('has no side where it is a slip, lies beside everyone or around everyone', () => {
    const middle = pointBetween(s1, s5, 0.5);
    expect(servers([])).toEqual([]);
    expect(servers(drag(middle, by(middle, 5, 9)))).toEqual([]);
    expect(servers(drag(at(10, 10), at(10, 400)))).toEqual([]);
    // Carried on it would part them, but it points at them from outside.
    expect(servers(drag(at(10, 300), at(110, 300)))).toEqual([]);
    expect(servers([at(0, 0), at(1020, 0), at(1020, 462), at(0, 462)])).toEqual([]);
  });
});

test('a stroke cuts the links it crosses and no other', () => {
  const links = [
    { id: 'across', from: at(0, 50), to: at(100, 50) },
    { id: 'beyond', from: at(0, 500), to: at(100, 500) },
  ];
  expect(linksCrossed([at(50, 0), at(50, 40), at(55, 90)], links)).toEqual(['across']);
});
