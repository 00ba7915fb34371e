import { describe, expect, test } from 'vitest';
import { joinSegments, leaderSegments, type RoleSegment, segmentAt, layOutRow } from './role-bars.ts';

const segment = (at: number, changes: Partial<RoleSegment> = {}): RoleSegment => ({
  at,
  role: 'follower',
  term: 1,
  status: 'up',
  ...changes,
});
const timeRange = { from: 100, to: 200, scale: 2 };

describe('a server’s row', () => {
  test('is clipped to the time range', () => {
    const { bars } = layOutRow([segment(0), segment(150, { role: 'leader' }), segment(500)], timeRange);
    expect(bars.map(({ x, width, barStyle }) => [x, width, barStyle])).toEqual([
      [0, 100, 'follower'],
      [100, 100, 'leader'],
    ]);
  });

  test('extends its last segment to the end of the time range', () =>
    expect(layOutRow([segment(180)], timeRange).bars).toMatchObject([{ x: 160, width: 40 }]));

  test('omits segments outside the time range', () =>
    expect(layOutRow([segment(0), segment(50), segment(300)], { from: 200, to: 250, scale: 1 }).bars).toMatchObject([
      { x: 0, width: 50 },
    ]));

  test('has a bullet where the term changes, but not where only the role changes', () => {
    const { termBullets } = layOutRow(
      [segment(0), segment(120, { term: 2, role: 'candidate' }), segment(140, { term: 2, role: 'leader' })],
      timeRange,
    );
    expect(termBullets).toEqual([{ x: 40, term: 2, role: 'candidate' }]);
  });

  test('has no bullet for a term that started before the time range', () =>
    expect(layOutRow([segment(0), segment(50, { term: 2 })], timeRange).termBullets).toEqual([]));

  test('has a bullet at the start of the run', () =>
    expect(layOutRow([segment(0, { term: 0 })], { from: 0, to: 10, scale: 1 }).termBullets).toHaveLength(1));

  test('marks crashes, restarts, pauses and resumes, and styles the bars between them', () => {
    const { bars, faultMarks } = layOutRow(
      [
        segment(0),
        segment(110, { status: 'down' }),
        segment(130),
        segment(150, { status: 'paused' }),
        segment(170),
        segment(190, { status: 'down' }),
      ],
      timeRange,
    );
    expect(faultMarks.map(({ kind }) => kind)).toEqual(['crash', 'restart', 'pause', 'resume', 'crash']);
    expect(bars.map(({ barStyle }) => barStyle)).toEqual([
      'follower',
      'down',
      'follower',
      'paused',
      'follower',
      'down',
    ]);
  });

  test('has a bullet for each of two simultaneous term changes, but no empty bar', () => {
    const { bars, termBullets } = layOutRow(
      [segment(0), segment(150, { term: 2 }), segment(150, { term: 3 })],
      timeRange,
    );
    expect(bars).toHaveLength(2);
    expect(termBullets.map(({ term }) => term)).toEqual([2, 3]);
  });
});

test('finds the segment that is in effect at a given time', () => {
  const segments = [segment(10), segment(20, { term: 2 })];
  expect(segmentAt(segments, 5)).toBeUndefined();
  expect(segmentAt(segments, 15)?.term).toBe(1);
  expect(segmentAt(segments, 20)?.term).toBe(2);
});

test('joins the segments of adjacent time ranges without duplicates', () => {
  const joined = joinSegments([
    [segment(0), segment(50, { term: 2 })],
    [segment(50, { term: 2 })],
    [segment(50, { term: 2 }), segment(70)],
  ]);
  expect(joined.map(({ at, term }) => [at, term])).toEqual([
    [0, 1],
    [50, 2],
    [70, 1],
  ]);
});

test('merges all rows into one that shows the leader with the highest term, if any', () => {
  const tracks = [
    { server: 1, segments: [segment(0), segment(10, { role: 'leader' }), segment(60)] },
    {
      server: 2,
      segments: [segment(0), segment(30, { role: 'candidate', term: 2 }), segment(40, { role: 'leader', term: 2 })],
    },
  ];
  expect(leaderSegments(tracks).map(({ at, server, term, role }) => [at, server, term, role])).toEqual([
    [0, 0, 1, 'follower'],
    [10, 1, 1, 'leader'],
    [40, 2, 2, 'leader'],
  ]);
});
