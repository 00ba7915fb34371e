/** Places the lifelines. Each gap gets the room that its marks, labels and channels need, and the rest is shared. */
import { boundariesIn } from '../still/sides.ts';
import type { Party, Sides } from '../still/types.ts';
import { partitionText } from '../story/sequence/network.ts';
import { type Arrow, nameOfParty, type Row, type Sequence } from '../story/types.ts';
import { linkCard } from './link-map.ts';
import type { LogStyle } from './log-end.ts';
import { LIFELINE_REACH, type SizedMark, sizeMarks } from './marks.ts';
import { BOLD, compactWidth, textLine } from './text.ts';

/** The way down of a message that bends, beside its receiver. */
export interface Channel {
  readonly arrow: Arrow;
  /** The positions of its rows. `arrival` is Infinity if it never arrives. */
  readonly departure: number;
  readonly arrival: number;
  /** 1 if it is on the right of the receiver, and -1 if it is on the left. */
  readonly side: number;
  /** Its distances from the receiver's lifeline at the bottom and at the top. */
  readonly near: number;
  readonly far: number;
}

export interface MeasuredRow {
  readonly row: Row;
  readonly marks: readonly SizedMark[];
  readonly channels: readonly Channel[];
  /** The partition after the row, and before it. */
  readonly sides: Sides;
  readonly previousSides: Sides;
}

export interface Measurements {
  readonly rows: readonly MeasuredRow[];
  /** The least widths: left of the first lifeline, between each two, and right of the last. */
  readonly gaps: readonly number[];
}

export const NAME_STYLE = { size: 14, isBold: true } as const;
const NAME_GAP = 14;
const MIN_CHANNEL_DISTANCE = 30;
const LANE_WIDTH = 11;
/** A message that never arrives ends in an envelope. */
const ENVELOPE_LANE_WIDTH = 15;
/** `bandGap` is between two marks of a band, and `slant` is how far a channel leans. */
const USUAL_SPACING = { minGap: 44, bandGap: 15, slant: 16 };
const NARROW_SPACING = { minGap: 0, bandGap: 11, slant: 0 };
/** These say nothing that the marks don't, so they are left out where there is no room. */
const OPTIONAL_LABELS: readonly string[] = ['election', 'replication'];
export const LABEL_INSET = 8;

const LOSS_DISTANCE = 24;
const LOSS_ROOM = 20;

/** How far before its receiver a lost message ends. It arrives from `side`. */
export const lossDistanceOf = ({ to, part }: Arrow, channels: readonly Channel[], side: number): number =>
  Math.max(
    LOSS_DISTANCE,
    ...channels.flatMap((channel) =>
      part === 'whole' && channel.arrow.to === to && channel.side === side ? channel.far + LOSS_ROOM : [],
    ),
  );

/** No arrowhead shows where a message that never arrives was going, so its label does. */
export const detailsOf = ({ details, to, neverArrives, serverNames }: Arrow): readonly string[] =>
  neverArrives ? [...details, `to ${nameOfParty(to, serverNames)}`] : details;

export const arrowLabelWidth = (arrow: Arrow): number =>
  Math.max(
    textLine(arrow.name, BOLD).width,
    textLine(arrow.holdup ?? '', BOLD).width,
    ...detailsOf(arrow).map((detail) => compactWidth(`${detail},`, 96)),
  );

export function measureSequence({ parties, rows, serverNames }: Sequence, style: LogStyle): Measurements {
  const { minGap, slant } = style.isNarrow ? NARROW_SPACING : USUAL_SPACING;
  const marks = rows.map((row) => sizeMarks(row, style));
  const channels = channelsOf(rows, marks, parties, slant);
  let sides: Sides = [];
  const measured = rows.map((row, i): MeasuredRow => {
    const previousSides = sides;
    if (row.subject?.kind === 'partition') sides = row.subject.sides;
    return {
      row,
      sides,
      previousSides,
      marks: marks[i]!,
      channels: channels.filter(({ departure, arrival }) => departure <= i && i <= arrival),
    };
  });
  const nameWidths = parties.map((party) => textLine(nameOfParty(party, serverNames), NAME_STYLE).width);
  const gaps = Array.from({ length: parties.length + 1 }, (_, i): number => {
    const nameRoom = ((nameWidths[i - 1] ?? 0) + (nameWidths[i] ?? 0)) / 2;
    return i === 0 || i === parties.length ? Math.max(18, nameRoom) : Math.max(minGap, nameRoom + NAME_GAP);
  });
  return { rows: measured, gaps: widenedFor(measured, gaps, parties, style) };
}

/** Gives `style` to each row for which `width` still has room. The rows that a channel passes stay as they are. */
export function withRoomierRows(
  { rows, gaps }: Measurements,
  parties: readonly Party[],
  style: LogStyle,
  width: number,
): Measurements {
  const roomier = rows.map((measured) => {
    if (measured.channels.length > 0 || measured.row.marks.length === 0) return measured;
    const candidate = { ...measured, marks: sizeMarks(measured.row, style) };
    const needed = widenedFor([candidate], gaps, parties, style);
    if (widthOfGaps(needed) > Math.max(width, widthOfGaps(gaps))) return measured;
    gaps = needed;
    return candidate;
  });
  return { rows: roomier, gaps };
}

function widenedFor(
  measured: readonly MeasuredRow[],
  least: readonly number[],
  parties: readonly Party[],
  { isNarrow }: LogStyle,
): readonly number[] {
  const { bandGap } = isNarrow ? NARROW_SPACING : USUAL_SPACING;
  const gaps = [...least];
  const spans: (readonly [first: number, last: number, width: number])[] = [];
  for (const row of measured) {
    const [lefts, rights] = [-1, 1].map((side) => parties.map((party) => reachOf(row, party, side)));
    const boundaries = boundariesIn(parties, row.sides);
    const isBand = row.row.subject?.kind === 'band';
    gaps.forEach((_, i) => {
      const a = rights![i - 1] ?? NO_REACH;
      const b = lefts![i] ?? NO_REACH;
      const isEdge = i === 0 || i === parties.length;
      const shapes = boundaries.includes(i - 1)
        ? 2 * Math.max(a.shapes, b.shapes) + 16
        : a.shapes + b.shapes + (isEdge ? (isBand ? 6 : 0) : isBand ? bandGap : 8);
      gaps[i] = Math.max(gaps[i]!, shapes, a.all + b.all + (isEdge ? 0 : 7));
    });
    const span = labelSpanOf(row, parties);
    if (span === null || (isNarrow && row.row.subject?.kind === 'band' && row.row.subject.direction === 'fromHub'))
      continue;
    const [first, last, width] = span;
    spans.push([first, last, width + rights![first - 1]!.shapes + lefts![last]!.shapes + 2 * LABEL_INSET]);
  }
  for (const [first, last, width] of spans.sort((a, b) => a[1] - a[0] - (b[1] - b[0]))) {
    const spanned = gaps.slice(first, last + 1);
    gaps.splice(first, spanned.length, ...levelUp(spanned, width));
  }
  return gaps;
}

const NO_REACH = { shapes: 0, all: 0 };

/** How far a row's shapes, and then its text too, extend to one side of a lifeline. */
function reachOf({ row: { subject }, marks, channels }: MeasuredRow, party: Party, side: number): typeof NO_REACH {
  const isLostHere = subject?.kind === 'arrow' && subject.isLost === true && subject.to === party;
  const { reach = LIFELINE_REACH, textReach = 0 } = marks.find(({ mark }) => mark.party === party) ?? {};
  // An arrow that ends at a wide log must clearly pass the neighboring lifeline.
  const isReceiver =
    subject?.kind === 'arrow' &&
    subject.to === party &&
    Math.abs(Math.max(0, subject.from) - party) > 1 &&
    reach > MIN_CHANNEL_DISTANCE + LANE_WIDTH;
  const shapes = Math.max(
    reach + (isReceiver && side === Math.sign(subject.from - party) ? LOSS_ROOM : 0),
    ...channels.flatMap((channel) => (channel.arrow.to === party && channel.side === side ? channel.far + 4 : [])),
  );
  return {
    shapes,
    all: Math.max(shapes, textReach, isLostHere && channels.length > 0 ? shapes + 2 * LOSS_ROOM - 8 : 0),
  };
}

/** The gaps that together must have room for the row's label, and the label's width. */
function labelSpanOf(
  { row: { subject, marks }, channels }: MeasuredRow,
  parties: readonly Party[],
): readonly [number, number, number] | null {
  const gapToward = (from: Party, to: Party): number =>
    parties.indexOf(from) + Number(parties.indexOf(to) > parties.indexOf(from));
  switch (subject?.kind) {
    case 'arrow': {
      if (subject.part === 'arrival') return null;
      const first = gapToward(subject.from, subject.to);
      const last = gapToward(subject.to, subject.from);
      // A label can cross a lifeline, but not a channel.
      const end = channels.some(({ arrow }) => arrow.message !== subject.message) ? first : last;
      return [
        Math.min(first, end),
        Math.max(first, end),
        arrowLabelWidth(subject) + (subject.isLost ? LOSS_DISTANCE : 0),
      ];
    }
    case 'band': {
      const gap = gapToward(subject.hub, marks.find(({ party }) => party !== subject.hub)!.party);
      return OPTIONAL_LABELS.includes(subject.label) || (subject.label === 'heartbeats' && marks.some(({ log }) => log))
        ? null
        : [gap, gap, compactWidth(subject.label, 80) + 14];
    }
    case 'link': {
      // The card fits after the last channel.
      const first = Math.max(1, ...channels.map(({ arrow }) => gapToward(arrow.to, arrow.from)));
      const clear = channels.length > 0 ? Math.min(first + 1, parties.length - 1) : first;
      return [clear, parties.length - 1, linkCard(subject, 0).width];
    }
    case 'partition':
    case 'remark':
    case 'pause': {
      const text = subject.kind === 'partition' ? partitionText(parties, subject) : subject.text;
      const gap = parties.length - 1;
      return gap === 0
        ? null
        : channels.length > 0
          ? [gap, gap, compactWidth(text, 70, BOLD)]
          : [1, gap, compactWidth(text, 120, BOLD)];
    }
    default:
      return null;
  }
}

function channelsOf(
  rows: readonly Row[],
  marks: readonly (readonly SizedMark[])[],
  parties: readonly Party[],
  slant: number,
): readonly Channel[] {
  const arrivals = new Map(
    rows.flatMap(({ subject }, i) =>
      subject?.kind === 'arrow' && subject.part === 'arrival' ? [[subject.message, i]] : [],
    ),
  );
  const ways = rows.flatMap(({ subject: arrow }, departure) => {
    if (arrow?.kind !== 'arrow' || arrow.part !== 'departure') return [];
    const side = Math.sign(parties.indexOf(arrow.from) - parties.indexOf(arrow.to));
    return { arrow, departure, side, arrival: arrivals.get(arrow.message) ?? Infinity };
  });
  const channels: Channel[] = [];
  // A channel that ends first is nearest to the receiver, so that it crosses no other.
  for (const way of ways.toSorted((a, b) => a.arrival - b.arrival || a.departure - b.departure)) {
    const { arrow, departure, arrival, side } = way;
    const isNeighbor = (other: typeof way): boolean =>
      other !== way &&
      other.arrow.to === arrow.to &&
      other.side === side &&
      other.departure <= arrival &&
      departure <= other.arrival;
    const passed = marks
      .slice(departure, arrival + 1)
      .flatMap((row, i) =>
        row.flatMap(({ mark, reach, textReach }) =>
          mark.party !== arrow.to ? [] : departure + i === arrival ? reach + 22 : Math.max(reach + 12, textReach + 7),
        ),
      );
    const end = rows[arrival]?.subject;
    const near = Math.max(
      end?.kind === 'arrow' && end.isLost ? LOSS_DISTANCE + LOSS_ROOM : MIN_CHANNEL_DISTANCE,
      ...passed,
      ...channels.filter(isNeighbor).map(({ far }) => far + (arrow.neverArrives ? ENVELOPE_LANE_WIDTH : LANE_WIDTH)),
    );
    channels.push({ ...way, near, far: near + (ways.some(isNeighbor) ? 0 : slant) });
  }
  return channels;
}

/** Raises the smallest values until the sum is at least `total`. */
function levelUp(values: readonly number[], total: number): readonly number[] {
  const sorted = values.toSorted((a, b) => b - a);
  let rest = total;
  let count = values.length;
  for (const value of sorted) if (value > rest / count && count > 1) [rest, count] = [rest - value, count - 1];
  return values.map((value) => Math.max(value, rest / count));
}

export const widthOfGaps = (gaps: readonly number[]): number => gaps.reduce((total, gap) => total + gap, 0);

/** Lifelines that are farther apart are hard to compare. */
const MAX_GAP = 230;
const SPARE_EDGE = 8;

export interface Columns {
  readonly parties: readonly Party[];
  readonly xs: readonly number[];
  readonly width: number;
}

/** The result is wider than `width` if the gaps need that. */
export function placeColumns(parties: readonly Party[], gaps: readonly number[], width: number): Columns {
  const spare = Math.max(0, width - widthOfGaps(gaps));
  const edge = Math.min(SPARE_EDGE, spare / 4);
  const needed = gaps.slice(1, -1);
  const inner = levelUp(needed, Math.min(MAX_GAP * needed.length, widthOfGaps(needed) + spare - 2 * edge));
  let x = gaps[0]! + (spare - (widthOfGaps(inner) - widthOfGaps(needed))) / 2;
  return { parties, xs: [x, ...inner.map((gap) => (x += gap))], width: widthOfGaps(gaps) + spare };
}

export const xOf = ({ parties, xs }: Columns, party: Party): number => xs[parties.indexOf(party)]!;

/** The x of a channel at a distance from its receiver. */
export const channelX = (columns: Columns, { arrow, side }: Channel, distance: number): number =>
  xOf(columns, arrow.to) + side * distance;

export const zigzagXs = ({ parties, xs }: Columns, sides: Sides): readonly number[] =>
  boundariesIn(parties, sides).map((i) => (xs[i]! + xs[i + 1]!) / 2);
