/**
 * History in tiles, asked for one by one and kept: only a tile that still grows, or has messages under way, is asked for
 * again. And what several tiles have in common: their pieces as whole rows, their marks once, their cuts once.
 */
import type { Tiling } from '../../geometry/time-axis/tiling.ts';
import type { LinkCutInterval } from '../../geometry/timeline/partition-bands.ts';
import { joinPieces, type RolePiece, pieceAt } from '../../geometry/timeline/role-bars.ts';
import type { Micros } from '../../../sim/state/types.ts';
import type { TimelineData, TimelineCommit, TimelineMark, TimelineConfiguration } from '../../store/index.ts';

export interface TimelineTile {
  readonly index: number;
  readonly from: Micros;
  readonly to: Micros;
  readonly timeline: TimelineData;
}
interface Kept extends TimelineTile {
  /** Nothing in it can change any more. */
  readonly settled: boolean;
}

/** Tiles of another window are stretched over this one until its own have come, by so much at most. */
const MOST_STRETCH = 4;
const KEEP = 48;

/** Those of `tiles` that can be drawn in a window with tiles of `length`: far wider ones would be thousands of ticks. */
export const drawableTiles = (tiles: readonly TimelineTile[], length: Micros): readonly TimelineTile[] =>
  tiles.filter(({ from, to }) => to - from <= MOST_STRETCH * length);

export class TileCache {
  private readonly kept = new Map<string, Kept>();
  private readonly continuations = new WeakMap<TimelineTile, TimelineTile>();
  private readonly fetchTimeline: (from: Micros, to: Micros) => Promise<TimelineData>;
  private readonly drawsPassing: boolean;

  /** `drawsPassing`: messages are drawn from each tile that they pass, not alone from the one in which they were sent. */
  constructor(fetchTimeline: (from: Micros, to: Micros) => Promise<TimelineData>, drawsPassing = false) {
    this.fetchTimeline = fetchTimeline;
    this.drawsPassing = drawsPassing;
  }

  /** Asks for what is missing or may have changed, as far as the run is known, the newest first. */
  async refresh({ length, first, last }: Tiling, end: Micros, stopped = () => false): Promise<void> {
    for (let index = Math.min(last, Math.floor(end / length)); index >= first && !stopped(); index--) {
      const key = `${length} ${index}`;
      if (this.kept.get(key)?.settled) continue;
      const from = index * length;
      const to = from + length;
      // From one microsecond before: a change at the very start is then seen to be one.
      const timeline = await this.fetchTimeline(Math.max(0, from - 1), to);
      // No answer: the worker is busy starting, or the run was replaced meanwhile.
      if (timeline.tracks.length === 0) break;
      const flying = timeline.messages.some((it) => it.end === 'flying' && (this.drawsPassing || it.sentAt >= from));
      this.kept.set(key, { index, from, to, timeline, settled: end >= to && !flying });
    }
    for (const [key, { index, from, to }] of this.kept)
      if (this.kept.size > KEEP && (to - from !== length || index < first - 1 || index > last + 1))
        this.kept.delete(key);
  }

  /** The tiles that are known. `continues`: one that is not known yet goes on as the one before it. */
  tiles({ length, first, last }: Tiling, continues = true): readonly TimelineTile[] {
    const tiles: TimelineTile[] = [];
    for (let index = first; index <= last; index++) {
      const kept = this.kept.get(`${length} ${index}`);
      const before = tiles.at(-1);
      if (kept) tiles.push(kept);
      else if (before && continues) tiles.push(this.continued(before));
    }
    return tiles;
  }

  private continued(before: TimelineTile): TimelineTile {
    const known = this.continuations.get(before);
    if (known) return known;
    const from = before.to;
    const to = from + before.to - before.from;
    const tracks = before.timeline.tracks.map(({ server, pieces }) => ({ server, pieces: pieces.slice(-1) }));
    const partitions = before.timeline.partitions.filter(({ until }) => until > from);
    const tile = { index: before.index + 1, from, to, timeline: { ...NOTHING, from, to, tracks, partitions } };
    this.continuations.set(before, tile);
    return tile;
  }
}
const NOTHING = {
  marks: [],
  commits: [],
  messages: [],
  messagesOmitted: false,
  configurations: [],
  events: [],
  eventsOmitted: false,
};

/** x = 0 of the strips moves on every so many tiles: coordinates stay small, and little is drawn anew. */
const REBASE = 64;

/** The time at x = 0 for what begins at `from`, in tiles of `length`. */
export const stripOrigin = (from: Micros, length: Micros): Micros =>
  Math.floor(from / (REBASE * length)) * REBASE * length;

/** The same tiles as before, one by one. */
export const areSameTiles = (tiles: readonly TimelineTile[], before: readonly TimelineTile[]): boolean =>
  tiles.length === before.length && tiles.every((tile, i) => tile === before[i]);

/** Pieces of a server's row in a tile. */
export const tilePieces = (tile: TimelineTile, server: number): readonly RolePiece[] =>
  tile.timeline.tracks.find((track) => track.server === server)?.pieces ?? [];

export const rowPieces = (tiles: readonly TimelineTile[], server: number): readonly RolePiece[] =>
  joinPieces(tiles.map((tile) => tilePieces(tile, server)));

const begunIn = ({ from, to, timeline }: TimelineTile): readonly TimelineMark[] =>
  timeline.marks.filter(({ at }) => at >= from && at < to);

/** What stands above the rows. Snapshots that servers take by themselves are many, and stand on their rows alone. */
export const marksOf = (tiles: readonly TimelineTile[]): readonly TimelineMark[] =>
  tiles.flatMap((tile) => begunIn(tile).filter(({ kind }) => kind !== 'snapshot'));

/** All that were taken, by whomever. */
export const snapshotsOf = (tile: TimelineTile): readonly TimelineMark[] => begunIn(tile).filter(isSnapshot);

/** A server has taken a snapshot there; who only asked for one has not. */
export const isSnapshot = ({ name, args }: TimelineMark): boolean => name === 'compact' && args['upTo'] !== 0;

export const commitsOf = (tiles: readonly TimelineTile[]): readonly TimelineCommit[] =>
  tiles.flatMap(({ from, to, timeline }) => timeline.commits.filter(({ at }) => at >= from && at < to));

/** Who decided from when to when, each as the newest tile knows it. */
export function configurationSpansOf(tiles: readonly TimelineTile[]): readonly TimelineConfiguration[] {
  const found = new Map<Micros, TimelineConfiguration>();
  for (const { timeline } of tiles) for (const members of timeline.configurations) found.set(members.at, members);
  return [...found.values()];
}

/** Each cut as the newest tile knows it: an older one may not have heard of its end. */
export function cutsOf(tiles: readonly TimelineTile[]): readonly LinkCutInterval[] {
  const cuts = new Map<Micros, LinkCutInterval>();
  for (const { timeline } of tiles) for (const cut of timeline.partitions) cuts.set(cut.at, cut);
  return [...cuts.values()];
}

/** The term of a server's row at a time, for the bullet of an event; 0 when it is not known. */
export const termAt = (tiles: readonly TimelineTile[], server: number, at: Micros): number =>
  pieceAt(rowPieces(tiles, server), at)?.term ?? 0;
