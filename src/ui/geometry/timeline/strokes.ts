/** Messages as strokes between rows, gathered into as few paths as their looks allow. */
import { type Path, sort } from 'd3';
import { colorTermOfMessage } from '../../kit/term-colors.ts';
import type { Term } from '../../../raft/core/types.ts';
import type { TimelineMessage } from '../../../history/index.ts';
import type { LossReason, MessageKind, Micros } from '../../../sim/index.ts';
import { addSegment, crossesPath, newPath } from '../paths.ts';
import type { Point } from '../plane.ts';
import { type FoldedRounds, foldRounds, roundsAreClose, type RowY } from './heartbeat-rounds.ts';
import type { ScaledTimeRange } from './role-bars.ts';

/**
 * heavy: votes and entries; thick: snapshots; asked: how somebody would vote; light: heartbeats; answer: what answers them;
 * lost: whatever did not get through.
 */
export type StrokeStyle = 'heavy' | 'thick' | 'asked' | 'light' | 'answer' | 'lost';

export interface StrokePath {
  readonly key: string;
  readonly look: StrokeStyle;
  readonly term: Term;
  readonly lines: string;
  /** A dot where each arrived, as zero-length lines for round caps. */
  readonly dots: string;
}
interface StrokePicture {
  readonly paths: readonly StrokePath[];
  /** Where requests arrived that get no answer (CQ-3). */
  readonly ignored: readonly Point[];
  /** Where somebody asked who would vote for it, on its row. */
  readonly asks: readonly RowSign[];
  /** A cross where messages ended, one for each round and direction. */
  readonly crosses: string;
  /** Heartbeat rounds that are too close to be told apart. */
  readonly rounds: FoldedRounds;
}

/** y at which what is cut between two rows is stopped. */
export type StopY = (fromY: number, toY: number, at: Micros) => number;

/** An answer that is steeper than this many pixels would lie on the request that it answers. */
const STEEP = 2;
/** How far a message got that was lost for no place in particular. */
const LOST_AT = 0.6;
/** Half of the height of a cross and of a tick. */
const CROSS = 4;
const TICK = 4;

export function layOutTileStrokes(
  strokes: readonly TimelineMessage[],
  { from, scale, to }: ScaledTimeRange,
  rowY: RowY,
  stopY: StopY = (fromY, toY) => (fromY + toY) / 2,
): StrokePicture {
  const folded = roundsAreClose(strokes, scale);
  const paths = new StrokeGroups();
  const ignored: Point[] = [];
  const heartbeats: TimelineMessage[] = [];
  const crosses = new Map<string, Point>();

  for (const stroke of strokes) {
    if (stroke.sentAt < from || stroke.sentAt >= to) continue;
    const y0 = rowY(stroke.from);
    const y1 = rowY(stroke.to);
    if (y0 === undefined) continue;
    const x0 = (stroke.sentAt - from) * scale;
    if (folded && isHeartbeatTraffic(stroke.kind)) {
      if (stroke.kind === 'heartbeat') heartbeats.push(stroke);
      continue;
    }
    if (y1 === undefined) continue;
    const lost = stroke.end !== 'arrived' && stroke.end !== 'flying';
    const stop = lost ? lostMessageEndY(stroke.end as LossReason, y0, y1, stopY(y0, y1, stroke.sentAt)) : y1;
    // A held message has no end yet: it leaves its row and waits.
    const x1 = Number.isFinite(stroke.endAt) ? (stroke.endAt - from) * scale : x0 + 12;
    if (stroke.kind === 'stored' && !lost && x1 - x0 < STEEP) continue;
    const look = lost ? 'lost' : strokeStyleOf(stroke.kind);
    paths.add(stroke, look, { x: x0, y: y0 }, { x: x1, y: stop }, !lost && Number.isFinite(stroke.endAt));
    if (stroke.ignored) ignored.push({ x: x1, y: y1 });
    if (lost) {
      // One cross says it for a whole round: the last that was stopped on this side.
      const round = `${stroke.from} ${stroke.sentAt} ${Math.sign(y1 - y0)} ${stroke.end === 'cut' ? '' : stroke.id}`;
      const seen = crosses.get(round);
      if (!seen || seen.x < x1) crosses.set(round, { x: x1, y: stop });
    }
  }
  return {
    paths: paths.paths(),
    ignored,
    asks: preVoteSigns(
      strokes.filter(({ sentAt }) => sentAt >= from && sentAt < to),
      (at) => (at - from) * scale,
      rowY,
    ),
    crosses: crossesPath(crosses.values(), CROSS),
    rounds: foldRounds(heartbeats, (at) => (at - from) * scale, rowY, TICK),
  };
}

/** Gathers strokes by look and term. */
export class StrokeGroups {
  private readonly groups = new Map<string, { look: StrokeStyle; term: Term; lines: Path; dots: Path }>();

  /** `arrived`: a dot tells where, unless it is ignored. */
  add({ kind, term, ignored }: TimelineMessage, look: StrokeStyle, a: Point, b: Point, arrived: boolean): void {
    const drawn = colorTermOfMessage(kind, term);
    const key = `${look} ${drawn}`;
    let group = this.groups.get(key);
    if (!group) this.groups.set(key, (group = { look, term: drawn, lines: newPath(), dots: newPath() }));
    addSegment(group.lines, a.x, a.y, b.x, b.y);
    if (arrived && !ignored) addSegment(group.dots, b.x, b.y, b.x, b.y);
  }

  paths(): readonly StrokePath[] {
    return [...this.groups].map(([key, { look, term, lines, dots }]) => ({
      ...{ key, look, term },
      lines: `${lines}`,
      dots: `${dots}`,
    }));
  }
}

/** Something on a server's row that belongs to a term. */
export interface RowSign extends Point {
  readonly term: Term;
}

/** In the order of time: on one row closer ones would lie on each other. */
export function dropOverlappingSigns(signs: readonly RowSign[], apart: number): readonly RowSign[] {
  const last = new Map<number, number>();
  return signs.filter(({ x, y }) => {
    if (x - (last.get(y) ?? -Infinity) < apart) return false;
    last.set(y, x);
    return true;
  });
}

/** Bullets of those who ask first stand so many pixels apart. */
const ASKS_APART = 26;

/** Where somebody asks who would vote for it, once for all that it asks; `x` maps times to pixels. */
export function preVoteSigns(
  strokes: readonly TimelineMessage[],
  x: (at: Micros) => number,
  rowY: RowY,
): readonly RowSign[] {
  const asked = strokes.filter(({ kind }) => kind === 'preVoteRequest');
  const signs = sort(asked, ({ sentAt }) => sentAt).flatMap(({ from, kind, term, sentAt }) => {
    const y = rowY(from);
    return y === undefined ? [] : [{ x: x(sentAt), y, term: colorTermOfMessage(kind, term) }];
  });
  return dropOverlappingSigns(signs, ASKS_APART);
}

export function lostMessageEndY(why: LossReason, y0: number, y1: number, stop: number): number {
  if (why === 'down') return y1;
  if (why === 'cut') return stop;
  return y0 + (y1 - y0) * LOST_AT;
}

export const isHeartbeatTraffic = (kind: MessageKind) => kind === 'heartbeat' || kind === 'stored';

export function strokeStyleOf(kind: MessageKind): StrokeStyle {
  return LOOKS[kind] ?? 'heavy';
}
const LOOKS: Partial<Record<MessageKind, StrokeStyle>> = {
  heartbeat: 'light',
  stored: 'answer',
  mismatch: 'answer',
  oldTerm: 'answer',
  snapshot: 'thick',
  snapshotPart: 'answer',
  preVoteRequest: 'asked',
  preVoteGranted: 'asked',
  preVoteRefused: 'asked',
};
