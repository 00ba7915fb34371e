/**
 * Lays out one client's operations as bars in a row, with lanes for overlapping bars and positions for their labels.
 */
import { range } from 'd3';
import type { OperationBar } from '../../../history/client-verdict.ts';
import type { Micros } from '../../../sim/state/types.ts';
import { firstThatFits, textWidth } from '../text-width.ts';

export interface ClientBarArea {
  /** The time at x = 0, which is the left edge of the visible area. */
  readonly base: Micros;
  /** Pixels per microsecond. */
  readonly scale: number;
  readonly width: number;
  readonly now: Micros;
  /** During playback, pending bars extend past the playhead and the view clips them, so no labels are placed there. */
  readonly playing: boolean;
  /** The height of the client's row, in pixels. */
  readonly row: number;
}

/** What it takes to place and draw a bar, for a simulated operation or a recorded one. */
export type ClientBarSpan = Pick<OperationBar, 'id' | 'from' | 'to' | 'point' | 'outcome' | 'stale'>;

export interface LabeledClientBar<B extends ClientBarSpan = ClientBarSpan> {
  readonly bar: B;
  /** Variants of the label, longest first. */
  readonly texts: readonly string[];
  /** The bar's position in the conflict, starting at 1, or 0 if it isn't part of one. */
  readonly number: number;
}

export interface PlacedClientBar<B extends ClientBarSpan = ClientBarSpan> extends LabeledClientBar<B> {
  readonly left: number;
  readonly right: number;
  /** The y of the bar's middle, measured from the top of the row. */
  readonly y: number;
  readonly height: number;
  /** The x of the operation's linearization point, or null if it has none. */
  readonly point: number | null;
  /** The x of the center of the badge that shows `number`. */
  readonly badge: number;
  readonly label: Label | null;
}

interface Label {
  readonly text: string;
  readonly x: number;
  readonly anchor: 'start' | 'end';
  /** Whether the label crosses the linearization point, in which case only the ends of the point's line are drawn. */
  readonly across?: true;
}

export const BAR_FONT_SIZE = 13;
export const BAR_BADGE_SIZE = 16;
/** The width of the arrow after a bar whose outcome is unknown. */
export const BAR_ARROW_WIDTH = 10;
const MAX_HEIGHT = 24;
const MIN_WIDTH = 3;
const GAP = 5;
/** The gap between a label and another bar. It is larger than the gap to the label's own bar. */
const OTHER_BAR_GAP = 12;
/**
 * Bars are clipped this many pixels outside the view, which is more than can scroll into view before the next layout.
 */
const CLIP_MARGIN = 2000;

/** Places the bars, which must be sorted by start time. No label goes in the first `coveredWidth` pixels. */
export function placeClientBars<B extends ClientBarSpan>(
  bars: readonly LabeledClientBar<B>[],
  area: ClientBarArea,
  coveredWidth = 0,
): PlacedClientBar<B>[] {
  const x = (at: Micros): number =>
    Math.max(-CLIP_MARGIN, Math.min(area.width + CLIP_MARGIN, (at - area.base) * area.scale));
  const placed = groupOverlapping(bars).flatMap((lanes) => {
    const pitch = (area.row - 2) / lanes.length;
    const height = lanes.length === 1 ? Math.min(MAX_HEIGHT, pitch - 4) : Math.min(MAX_HEIGHT, 0.88 * pitch);
    return lanes.flatMap((lane, i) =>
      lane.map((item): PlacedClientBar<B> => {
        const { from, point } = item.bar;
        const to = area.playing ? item.bar.to : Math.min(item.bar.to, area.now);
        const [left, right] = [Math.min(x(from), x(to) - MIN_WIDTH), x(to)];
        const badge = Math.min(Math.max(right - BAR_BADGE_SIZE, (left + right) / 2), right - BAR_BADGE_SIZE / 2);
        const y = 1 + (i + 0.5) * pitch;
        return { ...item, left, right, y, height, badge, point: point === undefined ? null : x(point), label: null };
      }),
    );
  });
  const nowLine = { left: x(area.now), right: x(area.now), y: area.row / 2, height: area.row };
  const rightLimit = area.playing ? Math.min(area.width, nowLine.left) : area.width;
  const coveredSpans = coveredWidth > 0 ? [{ ...nowLine, left: -2 * CLIP_MARGIN, right: coveredWidth }] : [];
  return withLabels(placed, [nowLine, ...coveredSpans], rightLimit).sort((a, b) => a.bar.id - b.bar.id);
}

/** Groups the bars that overlap in time, and splits each group into as few lanes as possible. */
function groupOverlapping<B extends ClientBarSpan>(bars: readonly LabeledClientBar<B>[]): LabeledClientBar<B>[][][] {
  const groups: LabeledClientBar<B>[][][] = [];
  for (const item of bars) {
    const isFree = (lane: readonly LabeledClientBar[]): boolean => lane.at(-1)!.bar.to <= item.bar.from;
    const lanes = groups.at(-1) ?? [];
    const freeLane = lanes.find(isFree);
    if (lanes.every(isFree)) groups.push([[item]]);
    else if (freeLane) freeLane.push(item);
    else lanes.push([item]);
  }
  return groups;
}

type Span = Pick<PlacedClientBar, 'left' | 'right' | 'y' | 'height'>;

/** Adds the labels. Bars that are part of the conflict get the first choice of position. */
function withLabels<B extends ClientBarSpan>(
  bars: readonly PlacedClientBar<B>[],
  others: readonly Span[],
  rightLimit: number,
): PlacedClientBar<B>[] {
  const taken: Span[] = [...others, ...bars.map(extentOf)];
  return bars
    .toSorted((a, b) => b.number - a.number)
    .map((bar) => {
      const label = labelOf(bar, taken, rightLimit);
      if (label === null) return bar;
      const width = textWidth(label.text, BAR_FONT_SIZE, true);
      const left = label.anchor === 'end' ? label.x - width : label.x;
      taken.push({ left, right: left + width, y: bar.y, height: bar.height });
      return { ...bar, label };
    });
}

const extentOf = ({ bar, number, badge, left, right, y, height }: PlacedClientBar): Span => ({
  left: number > 0 ? Math.min(left, badge - BAR_BADGE_SIZE / 2) : left,
  right: bar.outcome === 'unknown' ? right + BAR_ARROW_WIDTH : right,
  y,
  height,
});

/**
 * Places a label inside its bar and clear of the linearization point, or otherwise before or after the bar. A bar that
 * is part of the conflict prefers any position where its full text fits.
 */
function labelOf(bar: PlacedClientBar, taken: readonly Span[], rightLimit: number): Label | null {
  if (bar.height < BAR_FONT_SIZE - 3 || bar.right < 0 || bar.left > rightLimit) return null;
  const ownExtent = extentOf(bar);
  const spansInLane = taken.filter(({ y, height }) => Math.abs(y - bar.y) < (height + bar.height) / 2);
  const freeLeft = Math.max(
    0,
    ...spansInLane.filter(({ left }) => left < ownExtent.left).map(({ right }) => right + OTHER_BAR_GAP),
  );
  const freeRight = Math.min(
    rightLimit,
    ...spansInLane.filter(({ right }) => right > ownExtent.right).map(({ left }) => left - OTHER_BAR_GAP),
  );
  const [innerLeft, innerRight] = [Math.max(0, bar.left) + GAP, Math.min(rightLimit, bar.right) - 2];
  const [markX, markRadius] = bar.number > 0 ? [bar.badge, BAR_BADGE_SIZE / 2 + 3] : [bar.point ?? Infinity, 4];
  const insidePositions = [
    [innerLeft, Math.min(innerRight, markX - markRadius), 'start'],
    [Math.max(innerLeft, markX + markRadius), innerRight, 'start'],
  ] as const;
  const outsidePositions = [
    [freeLeft, ownExtent.left - GAP, 'end'],
    [ownExtent.right + GAP, freeRight, 'start'],
  ] as const;
  // A label would overflow a bar in a thin lane, so try the outside positions first.
  const positions =
    bar.height > BAR_FONT_SIZE ? [...insidePositions, ...outsidePositions] : [...outsidePositions, ...insidePositions];
  const labels = positions.flatMap(([from, to, anchor]): Label | [] => {
    const text = firstThatFits(bar.texts, to - from, BAR_FONT_SIZE, true);
    return text === '' ? [] : { text, x: anchor === 'end' ? to : from, anchor };
  });
  const crossingText = bar.number > 0 ? '' : firstThatFits(bar.texts, innerRight - innerLeft, BAR_FONT_SIZE, true);
  if (crossingText !== '') labels.push({ text: crossingText, x: innerLeft, anchor: 'start', across: true });
  return (bar.number > 0 && labels.find(({ text }) => text === bar.texts[0])) || (labels[0] ?? null);
}

/**
 * Chooses which of `count` clients get one of the `rows`: first the selected client (0 for none), then the conflicting
 * clients, and then the selected client's neighbors.
 */
export function chooseVisibleClients(
  count: number,
  rows: number,
  selectedClient: number,
  conflicting: readonly number[],
): number[] {
  if (rows === 0) return [];
  const firstIdOnPage = Math.min(count - rows, Math.floor(Math.max(0, selectedClient - 1) / rows) * rows) + 1;
  const preferredIds = new Set(
    [selectedClient, ...conflicting, ...range(firstIdOnPage, firstIdOnPage + rows)].filter(
      (id) => id >= 1 && id <= count,
    ),
  );
  return [...preferredIds].slice(0, rows).sort((a, b) => a - b);
}
