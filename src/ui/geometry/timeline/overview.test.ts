import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { overviewBands, overviewMarks, overviewSpan } from './overview.ts';
import type { RoleSegment } from './role-bars.ts';

// The overview is the strip that shows the whole run. `overviewBands` takes the segments, the end time and the scale in
// pixels per microsecond. The last argument of `overviewMarks` is that scale too.
const segment = (at: number, role: RoleSegment['role'], term: number): RoleSegment => ({
  at,
  role,
  term,
  status: 'up',
});

describe('the overview’s time span', () => {
  test('covers the run and leaves less than a fifth of the overview empty', () =>
    fc.assert(
      fc.property(fc.integer({ min: 400_000, max: 1e11 }), (end) => {
        expect(overviewSpan(end)).toBeGreaterThanOrEqual(end - 1);
        expect(end / overviewSpan(end)).toBeGreaterThan(0.8);
      }),
    ));
  test('stays the same while the run grows a little', () =>
    expect(overviewSpan(1_010_000)).toBe(overviewSpan(1_100_000)));
});

describe('the overview’s bands', () => {
  test('each cover one term, and the last ends with the run', () =>
    expect(
      overviewBands([segment(0, 'follower', 0), segment(100, 'leader', 1), segment(300, 'follower', 2)], 400, 1),
    ).toEqual([
      { x: 0, width: 100, term: 0, hasLeader: false },
      { x: 100, width: 200, term: 1, hasLeader: true },
      { x: 300, width: 100, term: 2, hasLeader: false },
    ]));

  test('leave no gaps, however many there are', () =>
    fc.assert(
      fc.property(fc.array(fc.integer({ min: 1, max: 40 }), { maxLength: 200 }), (gaps) => {
        let at = 0;
        const segments = [
          segment(0, 'follower', 0),
          ...gaps.map((gap, i) => segment((at += gap), i % 2 ? 'leader' : 'follower', i)),
        ];
        const bands = overviewBands(segments, at + 50, 0.1);
        bands.forEach((band, i) => {
          const next = bands[i + 1];
          if (next) expect(band.x + band.width).toBeCloseTo(next.x, 6);
        });
        expect(bands.length).toBeLessThanOrEqual((at + 50) * 0.1 + 2);
      }),
    ));
});

test('merges overlapping marks of the same kind', () =>
  expect(
    overviewMarks(
      [
        { at: 10, kind: 'write' },
        { at: 11, kind: 'write' },
        { at: 11, kind: 'fault' },
        { at: 20, kind: 'write' },
      ],
      1,
    ),
  ).toEqual([
    { x: 10, kind: 'write' },
    { x: 11, kind: 'fault' },
    { x: 20, kind: 'write' },
  ]));

test('spaces ordinary commands more widely than faults, and draws them underneath', () =>
  expect(
    overviewMarks(
      [
        { at: 10, kind: 'fault' },
        // The kind 'act' is an ordinary command.
        { at: 11, kind: 'act' },
        { at: 15, kind: 'act' },
        { at: 18, kind: 'act' },
      ],
      1,
    ),
  ).toEqual([
    { x: 11, kind: 'act' },
    { x: 18, kind: 'act' },
    { x: 10, kind: 'fault' },
  ]));
