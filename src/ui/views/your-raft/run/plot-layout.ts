/** Places the marks, labels, flags and arrows of a log's timeline. Lengths are in pixels, and y starts at the first row. */
import { groups, least } from 'd3';
import type { Finding } from '../../../../log-analysis/checks/types.ts';
import type { EventMark, MessageArrow, RunAxis, RunTimeline } from '../../../../workers/log-viewer/queries/types.ts';
import { dropOverlappingSpans, type Span, spreadFlags } from '../../../geometry/observed-run/spans.ts';
import { axisTicks, countStep, durationStep, LABEL_FONT_SIZE } from '../../../geometry/observed-run/ticks.ts';
import type { PlotScale, Viewport } from '../../../geometry/observed-run/viewport.ts';
import { type Box, distance, type Point } from '../../../geometry/plane.ts';
import { type LabelPosition, placeDiagramLabels } from '../../../geometry/spacetime/labels.ts';
import { textWidth } from '../../../geometry/text-width.ts';
import { formatLogTime } from '../text.ts';
import { MARK_RADIUS, markExtent } from './MarkShape.tsx';
import { elide, runText } from './text.ts';
import { positionOfMark } from './use-viewport.ts';

interface PlotFrame {
  readonly axis: RunAxis;
  readonly viewport: Viewport;
  readonly scale: PlotScale;
  readonly width: number;
  readonly rowHeight: number;
  readonly rowCount: number;
  readonly finding: Finding | null;
}

export interface PlacedMark extends Point, Span {
  readonly mark: EventMark;
}

export interface PlacedArrow {
  readonly message: MessageArrow;
  readonly start: Point;
  readonly end: Point;
}

export interface PlotLayout extends PlotFrame {
  /** Null until the worker has replied. */
  readonly timeline: RunTimeline | null;
  readonly ticks: readonly (Span & { readonly x: number; readonly label: string })[];
  /** Every mark has a tick on its row, but only the most important of those that overlap has a symbol. */
  readonly marks: readonly PlacedMark[];
  readonly symbols: readonly PlacedMark[];
  readonly labels: readonly (LabelPosition & { readonly text: string; readonly isCited: boolean })[];
  /** The lines that the finding quotes. */
  readonly flags: readonly (Point & Span & { readonly text: string; readonly observation: number })[];
  readonly arrows: readonly PlacedArrow[];
}

const MAX_LABELS = 60;
const MAX_LABEL_LENGTH = 32;
const LABEL_HEIGHT = 20;
/** Symbols may overlap by this much on each side, because their numbers stay legible. */
const SYMBOL_OVERLAP = 2;
/** A message that doesn't arrive ends this far to the right, at this fraction of the way to its receiver's row. */
const UNDELIVERED = { width: 10, fraction: 0.6 };
const HIT_RADIUS = 12;
const NETWORK_MARK_Y = 7;

export const rowY = (row: number, rowHeight: number): number => (row + 0.5) * rowHeight;

/** A change to the network belongs to no server, so its mark is at the top edge. */
export const markY = ({ kind, row }: EventMark, rowHeight: number): number =>
  kind === 'network' ? NETWORK_MARK_Y : rowY(row, rowHeight);

/** Returns the observations that a finding mentions. */
export const citedObservations = (finding: Finding | null): number[] =>
  [...(finding?.evidence ?? []), ...(finding?.cause?.evidence ?? [])].map(({ observation }) => observation);

export function layOutPlot(timeline: RunTimeline | null, frame: PlotFrame): PlotLayout {
  const { axis, scale, width, rowHeight, finding } = frame;
  const marks = (timeline?.marks ?? []).map((mark): PlacedMark => {
    const x = scale.xOf(positionOfMark(mark, axis));
    const { left, right } = markExtent(mark);
    return {
      mark,
      x,
      y: markY(mark, rowHeight),
      left: x + left + SYMBOL_OVERLAP,
      right: x + right - SYMBOL_OVERLAP,
    };
  });
  const isWhole = ({ left, right }: Span) => left >= 0 && right <= width;
  const symbols = groups(
    marks.filter((mark) => mark.right > mark.left && isWhole(mark)),
    ({ y }) => y,
  ).flatMap(([, rowMarks]) => dropOverlappingSpans(rowMarks));
  const flags = (finding?.evidence ?? []).flatMap(({ observation, line }) => {
    const placed = marks.find(({ mark, x }) => mark.observation === observation && x >= 0 && x <= width);
    const text = runText.flag(line);
    return placed
      ? [{ x: placed.x, y: placed.y, observation, text, width: textWidth(text, LABEL_FONT_SIZE, true) + 12 }]
      : [];
  });
  return {
    ...frame,
    timeline,
    ticks: placeTicks(frame),
    marks,
    symbols,
    labels: placeLabels(marks, symbols, timeline?.messages?.length !== 0, frame),
    flags: spreadFlags(
      flags.sort((a, b) => a.x - b.x),
      width,
    ),
    arrows: (timeline?.messages ?? []).map((message) => placeArrow(message, frame)),
  };
}

function placeTicks({ axis, viewport, scale, width }: PlotFrame): PlotLayout['ticks'] {
  // Events are numbered from 1, so round numbers are one position to the left.
  const offset = axis === 'order' ? 1 : 0;
  const shifted = { ...viewport, from: viewport.from + offset };
  const ticks =
    axis === 'time'
      ? axisTicks(shifted, scale.pixelsPerUnit, durationStep, formatLogTime)
      : axisTicks(shifted, scale.pixelsPerUnit, countStep, runText.eventNumber);
  return ticks
    .map(({ position, label }) => {
      const x = scale.xOf(position - offset);
      const labelWidth = textWidth(label, LABEL_FONT_SIZE);
      return { x, label, left: x - labelWidth / 2, right: x + labelWidth / 2 };
    })
    .filter(({ x }) => x <= width);
}

function placeLabels(
  marks: readonly PlacedMark[],
  symbols: readonly PlacedMark[],
  hasArrows: boolean,
  { width, finding }: PlotFrame,
): PlotLayout['labels'] {
  const cited = new Set(citedObservations(finding));
  // Arrows already show where the votes go, and would cross the labels.
  const labeled = marks.filter(({ mark }) => mark.label !== '' && (!hasArrows || cited.has(mark.observation)));
  const occupiedBoxes = symbols.map(({ left, right, x, y }): Box => {
    const halfHeight = Math.min(MARK_RADIUS, x - left);
    return { left, right, top: y - halfHeight, bottom: y + halfHeight };
  });
  return labeled.slice(0, MAX_LABELS).flatMap(({ mark, x, y, right }) => {
    const text = elide(mark.label, MAX_LABEL_LENGTH);
    const request = { at: { x, y }, text, shapeRadius: right - x + 1, slope: 0, verticalClearance: 1 } as const;
    // A label stays above its own row, because a label between two rows could belong to either.
    const frame = { left: 0, right: width, top: y - LABEL_HEIGHT, bottom: y };
    const [position] = placeDiagramLabels([request], {
      fontSize: LABEL_FONT_SIZE,
      occupiedBoxes,
      lifelines: [],
      frame,
    });
    return position ? [{ ...position, text, isCited: cited.has(mark.observation) }] : [];
  });
}

function placeArrow(message: MessageArrow, { scale, rowHeight }: PlotFrame): PlacedArrow {
  const start = { x: scale.xOf(message.sentAt), y: rowY(message.fromRow, rowHeight) };
  const toY = rowY(message.toRow, rowHeight);
  const end =
    message.receivedAt === null
      ? { x: start.x + UNDELIVERED.width, y: toY - Math.sign(toY - start.y) * (1 - UNDELIVERED.fraction) * rowHeight }
      : { x: scale.xOf(message.receivedAt), y: toY };
  return { message, start, end };
}

/** Returns the flag or symbol at a point, or otherwise the nearest mark in the point's row, or in any row. */
export function observationAt({ flags, symbols, marks, rowHeight }: PlotLayout, point: Point): number | null {
  const flag = point.y < 0 ? flags.find(({ left, right }) => point.x >= left && point.x <= right) : undefined;
  const nearest = (candidates: readonly PlacedMark[]) => least(candidates, ({ x }) => Math.abs(x - point.x));
  const placed =
    nearest(symbols.filter((symbol) => distance(symbol, point) <= Math.min(HIT_RADIUS, symbol.right - symbol.x + 4))) ??
    nearest(marks.filter(({ y }) => Math.abs(y - point.y) <= rowHeight / 2)) ??
    nearest(marks);
  return flag?.observation ?? placed?.mark.observation ?? null;
}
