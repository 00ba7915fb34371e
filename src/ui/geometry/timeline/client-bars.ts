/** The operations of one client as bars in its row: their lanes where they overlap, and where their words fit. */
import { range } from 'd3';
import type { OperationBar } from '../../../history/client-verdict.ts';
import type { Micros } from '../../../sim/state/types.ts';
import { firstThatFits, textWidth } from '../text-width.ts';

export interface ClientBarArea {
  /** Time at x = 0, the left edge of what is seen. */
  readonly base: Micros;
  /** Pixels per microsecond. */
  readonly scale: number;
  readonly width: number;
  readonly now: Micros;
  /** Bars that wait reach beyond the present then, for the picture to uncover them, and no words stand there. */
  readonly playing: boolean;
  readonly row: number;
}

/** What it takes to place and draw a bar, for a simulated operation or a recorded one. */
export type ClientBarSpan = Pick<OperationBar, 'id' | 'from' | 'to' | 'point' | 'outcome' | 'stale'>;

export interface LabeledClientBar<B extends ClientBarSpan = ClientBarSpan> {
  readonly bar: B;
  /** The longest first. */
  readonly texts: readonly string[];
  /** Its place in the conflict; 0 for none. */
  readonly number: number;
}

export interface PlacedClientBar<B extends ClientBarSpan = ClientBarSpan> extends LabeledClientBar<B> {
  readonly left: number;
  readonly right: number;
  /** Its middle, from the top of the row. */
  readonly y: number;
  readonly height: number;
  readonly point: number | null;
  /** The middle of its number. */
  readonly badge: number;
  readonly label: Label | null;
}

interface Label {
  readonly text: string;
  readonly x: number;
  readonly anchor: 'start' | 'end';
  /** It lies across the point, of which only the ends are drawn then. */
  readonly across?: true;
}

export const BAR_FONT_SIZE = 13;
export const BAR_BADGE_SIZE = 16;
/** Behind a bar whose outcome is unknown. */
export const BAR_ARROW_WIDTH = 10;
const HIGHEST = 24;
const NARROWEST = 3;
const GAP = 5;
/** Words keep further from another bar than from their own. */
const APART = 12;
/** Bars are cut so far outside of what is seen: more than slides into view until they are placed again. */
const OUTSIDE = 2000;

/** `bars`: in the order of their calls. No words stand on the first `covered` pixels. */
export function placeClientBars<B extends ClientBarSpan>(
  bars: readonly LabeledClientBar<B>[],
  room: ClientBarArea,
  covered = 0,
): PlacedClientBar<B>[] {
  const x = (at: Micros): number => Math.max(-OUTSIDE, Math.min(room.width + OUTSIDE, (at - room.base) * room.scale));
  const placed = overlapping(bars).flatMap((lanes) => {
    const pitch = (room.row - 2) / lanes.length;
    const height = lanes.length === 1 ? Math.min(HIGHEST, pitch - 4) : Math.min(HIGHEST, 0.88 * pitch);
    return lanes.flatMap((lane, i) =>
      lane.map((told): PlacedClientBar<B> => {
        const { from, point } = told.bar;
        const to = room.playing ? told.bar.to : Math.min(told.bar.to, room.now);
        const [left, right] = [Math.min(x(from), x(to) - NARROWEST), x(to)];
        const badge = Math.min(Math.max(right - BAR_BADGE_SIZE, (left + right) / 2), right - BAR_BADGE_SIZE / 2);
        const y = 1 + (i + 0.5) * pitch;
        return { ...told, left, right, y, height, badge, point: point === undefined ? null : x(point), label: null };
      }),
    );
  });
  const nowLine = { left: x(room.now), right: x(room.now), y: room.row / 2, height: room.row };
  const edge = room.playing ? Math.min(room.width, nowLine.left) : room.width;
  const cover = covered > 0 ? [{ ...nowLine, left: -2 * OUTSIDE, right: covered }] : [];
  return labelled(placed, [nowLine, ...cover], edge).sort((a, b) => a.bar.id - b.bar.id);
}

/** Groups of bars that overlap in time, each in as few lanes as it takes. */
function overlapping<B extends ClientBarSpan>(bars: readonly LabeledClientBar<B>[]): LabeledClientBar<B>[][][] {
  const groups: LabeledClientBar<B>[][][] = [];
  for (const told of bars) {
    const isFree = (lane: readonly LabeledClientBar[]): boolean => lane.at(-1)!.bar.to <= told.bar.from;
    const lanes = groups.at(-1) ?? [];
    const free = lanes.find(isFree);
    if (lanes.every(isFree)) groups.push([[told]]);
    else if (free) free.push(told);
    else lanes.push([told]);
  }
  return groups;
}

type Span = Pick<PlacedClientBar, 'left' | 'right' | 'y' | 'height'>;

/** Those of the conflict choose first. */
function labelled<B extends ClientBarSpan>(
  bars: readonly PlacedClientBar<B>[],
  others: readonly Span[],
  edge: number,
): PlacedClientBar<B>[] {
  const taken: Span[] = [...others, ...bars.map(reachOf)];
  return bars
    .toSorted((a, b) => b.number - a.number)
    .map((bar) => {
      const label = labelOf(bar, taken, edge);
      if (label === null) return bar;
      const width = textWidth(label.text, BAR_FONT_SIZE, true);
      const left = label.anchor === 'end' ? label.x - width : label.x;
      taken.push({ left, right: left + width, y: bar.y, height: bar.height });
      return { ...bar, label };
    });
}

const reachOf = ({ bar, number, badge, left, right, y, height }: PlacedClientBar): Span => ({
  left: number > 0 ? Math.min(left, badge - BAR_BADGE_SIZE / 2) : left,
  right: bar.outcome === 'unknown' ? right + BAR_ARROW_WIDTH : right,
  y,
  height,
});

/**
 * Inside and clear of its point, else before it, where there is room already when it is called, else behind it.
 * A bar of the conflict goes where its whole text fits.
 */
function labelOf(bar: PlacedClientBar, taken: readonly Span[], edge: number): Label | null {
  if (bar.height < BAR_FONT_SIZE - 3 || bar.right < 0 || bar.left > edge) return null;
  const own = reachOf(bar);
  const beside = taken.filter(({ y, height }) => Math.abs(y - bar.y) < (height + bar.height) / 2);
  const before = Math.max(0, ...beside.filter(({ left }) => left < own.left).map(({ right }) => right + APART));
  const behind = Math.min(edge, ...beside.filter(({ right }) => right > own.right).map(({ left }) => left - APART));
  const [first, last] = [Math.max(0, bar.left) + GAP, Math.min(edge, bar.right) - 2];
  const [mark, reach] = bar.number > 0 ? [bar.badge, BAR_BADGE_SIZE / 2 + 3] : [bar.point ?? Infinity, 4];
  const inside = [
    [first, Math.min(last, mark - reach), 'start'],
    [Math.max(first, mark + reach), last, 'start'],
  ] as const;
  const outside = [
    [before, own.left - GAP, 'end'],
    [own.right + GAP, behind, 'start'],
  ] as const;
  // Words are higher than a bar in a thin lane.
  const places = bar.height > BAR_FONT_SIZE ? [...inside, ...outside] : [...outside, ...inside];
  const labels = places.flatMap(([from, to, anchor]): Label | [] => {
    const text = firstThatFits(bar.texts, to - from, BAR_FONT_SIZE, true);
    return text === '' ? [] : { text, x: anchor === 'end' ? to : from, anchor };
  });
  const across = bar.number > 0 ? '' : firstThatFits(bar.texts, last - first, BAR_FONT_SIZE, true);
  if (across !== '') labels.push({ text: across, x: first, anchor: 'start', across: true });
  return (bar.number > 0 && labels.find(({ text }) => text === bar.texts[0])) || (labels[0] ?? null);
}

/** Of `count` clients those that get one of the `rows`: the chosen one (0 for none), its rivals, then its neighbours. */
export function chooseVisibleClients(count: number, rows: number, chosen: number, rivals: readonly number[]): number[] {
  if (rows === 0) return [];
  const first = Math.min(count - rows, Math.floor(Math.max(0, chosen - 1) / rows) * rows) + 1;
  const wanted = new Set([chosen, ...rivals, ...range(first, first + rows)].filter((id) => id >= 1 && id <= count));
  return [...wanted].slice(0, rows).sort((a, b) => a - b);
}
