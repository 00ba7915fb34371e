import { describe, expect, test } from 'vitest';
import { joinPieces, leaderPieces, type RolePiece, pieceAt, layOutRow } from './role-bars.ts';

const piece = (at: number, changes: Partial<RolePiece> = {}): RolePiece => ({
  at,
  role: 'follower',
  term: 1,
  status: 'up',
  ...changes,
});
const timeRange = { from: 100, to: 200, scale: 2 };

describe('a server’s row', () => {
  test('is clipped to the time range', () => {
    const { bars } = layOutRow([piece(0), piece(150, { role: 'leader' }), piece(500)], timeRange);
    expect(bars.map(({ x, width, look }) => [x, width, look])).toEqual([
      [0, 100, 'follower'],
      [100, 100, 'leader'],
    ]);
  });

  test('extends its last segment to the end of the time range', () =>
    expect(layOutRow([piece(180)], timeRange).bars).toMatchObject([{ x: 160, width: 40 }]));

  test('omits segments outside the time range', () =>
    expect(layOutRow([piece(0), piece(50), piece(300)], { from: 200, to: 250, scale: 1 }).bars).toMatchObject([
      { x: 0, width: 50 },
    ]));

  test('has a bullet where the term changes, but not where only the role changes', () => {
    const { bullets } = layOutRow(
      [piece(0), piece(120, { term: 2, role: 'candidate' }), piece(140, { term: 2, role: 'leader' })],
      timeRange,
    );
    expect(bullets).toEqual([{ x: 40, term: 2, role: 'candidate' }]);
  });

  test('has no bullet for a term that started before the time range', () =>
    expect(layOutRow([piece(0), piece(50, { term: 2 })], timeRange).bullets).toEqual([]));

  test('has a bullet at the start of the run', () =>
    expect(layOutRow([piece(0, { term: 0 })], { from: 0, to: 10, scale: 1 }).bullets).toHaveLength(1));

  test('marks crashes, restarts, pauses and resumes, and styles the bars between them', () => {
    const { bars, signs } = layOutRow(
      [
        piece(0),
        piece(110, { status: 'down' }),
        piece(130),
        piece(150, { status: 'paused' }),
        piece(170),
        piece(190, { status: 'down' }),
      ],
      timeRange,
    );
    expect(signs.map(({ kind }) => kind)).toEqual(['crash', 'restart', 'pause', 'resume', 'crash']);
    expect(bars.map(({ look }) => look)).toEqual(['follower', 'down', 'follower', 'paused', 'follower', 'down']);
  });

  test('has a bullet for each of two simultaneous term changes, but no empty bar', () => {
    const { bars, bullets } = layOutRow([piece(0), piece(150, { term: 2 }), piece(150, { term: 3 })], timeRange);
    expect(bars).toHaveLength(2);
    expect(bullets.map(({ term }) => term)).toEqual([2, 3]);
  });
});

test('finds the segment that is in effect at a given time', () => {
  const pieces = [piece(10), piece(20, { term: 2 })];
  expect(pieceAt(pieces, 5)).toBeUndefined();
  expect(pieceAt(pieces, 15)?.term).toBe(1);
  expect(pieceAt(pieces, 20)?.term).toBe(2);
});

test('joins the segments of adjacent time ranges without duplicates', () => {
  const joined = joinPieces([
    [piece(0), piece(50, { term: 2 })],
    [piece(50, { term: 2 })],
    [piece(50, { term: 2 }), piece(70)],
  ]);
  expect(joined.map(({ at, term }) => [at, term])).toEqual([
    [0, 1],
    [50, 2],
    [70, 1],
  ]);
});

test('merges all rows into one that shows the leader with the highest term, if any', () => {
  const tracks = [
    { server: 1, pieces: [piece(0), piece(10, { role: 'leader' }), piece(60)] },
    {
      server: 2,
      pieces: [piece(0), piece(30, { role: 'candidate', term: 2 }), piece(40, { role: 'leader', term: 2 })],
    },
  ];
  expect(leaderPieces(tracks).map(({ at, server, term, role }) => [at, server, term, role])).toEqual([
    [0, 0, 1, 'follower'],
    [10, 1, 1, 'leader'],
    [40, 2, 2, 'leader'],
  ]);
});
