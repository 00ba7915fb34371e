import { describe, expect, test } from 'vitest';
import type { TimelineMessage, TimelineData } from '../../store/index.ts';
import { drawableTiles, type TimelineTile, TileCache } from './tiles.ts';

const track = { server: 1, pieces: [{ at: 0, role: 'follower', term: 1, status: 'up' }] } as const;
const timeline = (from: number, to: number, messages: readonly TimelineMessage[] = []): TimelineData => ({
  from,
  to,
  tracks: [track],
  marks: [],
  messages,
  messagesOmitted: false,
  partitions: [],
  configurations: [],
  events: [],
  eventsOmitted: false,
  commits: [],
});
const when = { sentAt: 150, endAt: 250, sentBy: 1, endedBy: -1 };
const flying: TimelineMessage = { id: 1, from: 1, to: 2, kind: 'heartbeat', term: 1, count: 0, end: 'flying', ...when };

const tiling = (first: number, last: number) => ({ length: 100, first, last });

function cache(reply: (from: number, to: number) => TimelineData = timeline) {
  const fetched: number[] = [];
  const tiles = new TileCache((from, to) => {
    fetched.push(to - 100);
    return Promise.resolve(reply(from, to));
  });
  return { asked: fetched, tiles };
}

describe('TileCache', () => {
  test('fetches each tile once, and refetches only the tile that is still growing', async () => {
    const { asked: fetched, tiles } = cache();
    await tiles.refresh(tiling(0, 9), 250);
    expect(fetched).toEqual([200, 100, 0]);
    await tiles.refresh(tiling(0, 9), 260);
    expect(fetched).toEqual([200, 100, 0, 200]);
    await tiles.refresh(tiling(0, 9), 310);
    expect(fetched).toEqual([200, 100, 0, 200, 300, 200]);
  });

  test('refetches a tile while it has messages in flight', async () => {
    const { asked: fetched, tiles } = cache((from, to) => timeline(from, to, to === 200 ? [flying] : []));
    await tiles.refresh(tiling(0, 9), 210);
    await tiles.refresh(tiling(0, 9), 220);
    expect(fetched).toEqual([200, 100, 0, 200, 100]);
  });

  test('fetches no tiles outside the window or after the end of the run', async () => {
    const { asked: fetched, tiles } = cache();
    await tiles.refresh(tiling(1, 3), 1000);
    expect(fetched).toEqual([300, 200, 100]);
    await tiles.refresh(tiling(9, 12), 1050);
    expect(fetched.slice(3)).toEqual([1000, 900]);
  });

  test('caches nothing if the reply is empty', async () => {
    const { tiles } = cache((from, to) => ({ ...timeline(from, to), tracks: [] }));
    await tiles.refresh(tiling(0, 9), 50);
    expect(tiles.tiles(tiling(0, 0))).toEqual([]);
  });

  test('extends the previous tile’s roles until the next tile has been fetched', async () => {
    const { tiles } = cache();
    await tiles.refresh(tiling(0, 9), 90);
    const [first, second] = tiles.tiles(tiling(0, 1));
    expect(second).toMatchObject({ index: 1, from: 100, to: 200 });
    expect(second?.timeline.tracks).toEqual(first?.timeline.tracks);
    expect(tiles.tiles(tiling(0, 1))[1]).toBe(second);
  });
});

test('does not draw tiles from a much wider zoom level', () => {
  const tileOf = (length: number): TimelineTile => ({ index: 0, from: 0, to: length, timeline: timeline(0, length) });
  expect(drawableTiles([tileOf(50), tileOf(400), tileOf(401)], 100).map(({ to }) => to)).toEqual([50, 400]);
});
