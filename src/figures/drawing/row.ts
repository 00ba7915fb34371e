/** Draws one row of a sequence figure. Its shapes reserve their room first, and each label then takes a free place. */
import type { Party, Sides } from '../still/types.ts';
import { partitionText } from '../story/sequence/network.ts';
import type { Arrow, Band, LinkChange, Mark } from '../story/types.ts';
import {
  arrowLabelWidth,
  channelX,
  type Columns,
  detailsOf,
  LABEL_INSET,
  lossDistanceOf,
  type MeasuredRow,
  xOf,
  zigzagXs,
} from './columns.ts';
import { arrowhead, cross, messagePaint, tagGlyph } from './glyphs.ts';
import { linkCard } from './link-map.ts';

import { LIFELINE_REACH, RING_REACH, type SizedMark } from './marks.ts';
import { createRowSpace, type Place, type RowSpace } from './row-space.ts';
import {
  at,
  beside,
  type Block,
  type Box,
  boxAt,
  grow,
  path,
  pathData,
  rectangle,
  type Shape,
  stack,
} from './shapes.ts';
import { markShapes } from './still/log-marks.ts';
import { BOLD, compactWidth, MUTED, paragraph, textLine, type TextStyle } from './text.ts';

export interface DrawnRow extends MeasuredRow {
  /** The extent around the row's line. */
  readonly top: number;
  readonly bottom: number;
  /** Goes below the lifelines. */
  readonly background: readonly Shape[];
  readonly shapes: readonly Shape[];
  /** Where the lifelines are interrupted. */
  readonly labels: readonly Box[];
  /** The height of each role's shape, at which the lifeline changes. */
  readonly stateYs: ReadonlyMap<Party, number>;
  /** The x at which the line of the row's arrow ends. */
  readonly arrowEnd: number;
}

const ROW_PADDING = 4.5;
const BAND_PADDING = 4;
/** A partition's line is recognizable even if a caption comes right after its start or before its end. */
export const ZIGZAG_ROOM = 17;

export function drawRow(measured: MeasuredRow, columns: Columns): DrawnRow {
  const { row, marks } = measured;
  const { subject } = row;
  const space = createRowSpace(columns, measured);
  const background: Shape[] = [];
  const stateYs = new Map<Party, number>();
  const boxes = new Map<Party, Box>();
  for (const sized of marks)
    boxes.set(
      sized.mark.party,
      drawMark(space, sized, xOf(columns, sized.mark.party), subject?.kind === 'band', stateYs),
    );
  function reachOf(party: Party): number {
    const own = marks.find(({ mark }) => mark.party === party);
    return own?.mark.state && own.isStateOnLine && !own.isRinged ? own.state.width / 2 : (own?.reach ?? LIFELINE_REACH);
  }
  let arrowEnd = 0;
  switch (subject?.kind) {
    case 'band':
      background.push(drawBand(space, subject, row.marks, boxes, columns, reachOf));
      break;
    case 'arrow':
      arrowEnd = drawArrow(space, subject, measured, columns, reachOf);
      break;
    case 'link':
      drawLink(space, subject, columns);
      break;
    case 'partition':
      putRemark(
        space,
        columns,
        partitionText(columns.parties, subject),
        BOLD,
        zigzagXs(columns, subject.sides.length > 0 ? subject.sides : measured.previousSides),
      );
      break;
    case 'pause':
    case 'remark':
      putRemark(space, columns, subject.text, subject.kind === 'pause' ? MUTED : BOLD, []);
  }
  for (const sized of marks) annotate(space, sized, boxes.get(sized.mark.party)!, measured, columns);
  const { top, bottom } = space.extent();
  const zigzagRoom = (sides: Sides): number => (subject?.kind === 'partition' && sides.length > 0 ? ZIGZAG_ROOM : 0);
  return {
    ...measured,
    top: top - ROW_PADDING - zigzagRoom(measured.previousSides),
    bottom: bottom + ROW_PADDING + zigzagRoom(measured.sides),
    background,
    shapes: space.shapes,
    labels: space.labels,
    stateYs,
    arrowEnd,
  };
}

function drawMark(
  space: RowSpace,
  { mark, state, log, cellHeight, isStateOnLine, isRinged }: SizedMark,
  x: number,
  isInBand: boolean,
  stateYs: Map<Party, number>,
): Box {
  const block = stack([state, log], 2, 'middle');

  const top = isStateOnLine ? -state.height / 2 : cellHeight / 2 - block.height;
  const box =
    block.height > 0
      ? boxAt(x - block.width / 2, top, block)
      : grow({ left: x, right: x, top: 0, bottom: 0 }, LIFELINE_REACH, isInBand ? 8 : 4);
  stateYs.set(mark.party, top + state.height / 2);
  if (block.height === 0 && isInBand)
    space.shapes.push(rectangle(grow(box, 1, -3.5), 4.5, { fill: 'ink-2', stroke: 'surface', strokeWidth: 1 }));
  space.shapes.push(at(box.left, box.top, block));
  if (log.height > 0) space.labels.push(grow(boxAt(x - log.width / 2, box.bottom - log.height, log), 0, 2.5));
  if (isRinged) space.shapes.push(...markShapes('violation', grow(box, 1)));
  const outer = isRinged ? grow(box, RING_REACH) : mark.conflictIndex ? grow(box, 0, 3) : box;
  space.occupy(outer);
  return outer;
}

interface Arrowheads {
  readonly inward: boolean;
  readonly outward: boolean;
}

/**
 * The arrowheads of one link in a band. `beyond` has the servers on its far side from the hub, the nearest first. Votes
 * point to the candidate, but a request that brings no vote points to its voter. Entries point to the outermost
 * followers, and a band of only replies points to the leader.
 */
function arrowheadsOf({ direction, exchanges }: Band, marks: readonly Mark[], beyond: readonly Party[]): Arrowheads {
  const votes = beyond.map(
    (party) =>
      exchanges.some((exchange) => exchange.party === party && exchange.toHub !== '') &&
      !marks.some((mark) => mark.party === party && mark.notes.some(([topic]) => topic === 'denial')),
  );
  if (direction === 'toHub') return { inward: votes.includes(true), outward: !votes[0] };
  const hasOnlyReplies = exchanges.every(({ fromHub }) => fromHub === '');
  return { inward: hasOnlyReplies, outward: !hasOnlyReplies && beyond.length === 1 };
}

/** The words for one link of a band, the best first. In an election, they say which messages its arrow stands for. */
function linkLabelsOf({ label, direction }: Band, { inward, outward }: Arrowheads): readonly string[] {
  if (direction !== 'toHub' || inward === outward) return [label];
  if (label === 'PreVote') return inward ? ['pre-votes', label] : [label];
  return inward ? ['votes'] : ['RequestVote', 'asks'];
}

function drawBand(
  space: RowSpace,
  band: Band,
  marks: readonly Mark[],
  boxes: ReadonlyMap<Party, Box>,
  columns: Columns,
  reachOf: (party: Party) => number,
): Shape {
  const { hub } = band;
  const parties = columns.parties.filter((party) => boxes.has(party));
  const hubPosition = parties.indexOf(hub);
  const links = parties.slice(1).map((party, i) => ({
    i,
    left: xOf(columns, parties[i]!) + reachOf(parties[i]!) + 3,
    right: xOf(columns, party) - reachOf(party) - 3,
    heads: arrowheadsOf(band, marks, i < hubPosition ? parties.slice(0, i + 1).toReversed() : parties.slice(i + 1)),
  }));
  const nearHub = links.toSorted((a, b) => Math.abs(a.i + 0.4 - hubPosition) - Math.abs(b.i + 0.4 - hubPosition));
  const forms = [
    (label: string): Block => textLine(label, MUTED),
    (label: string): Block => paragraph(label, compactWidth(label, 80), MUTED, 'middle'),
  ];
  const [place] = forms.flatMap((blockOf) =>
    nearHub.flatMap(({ left, right, heads }) =>
      linkLabelsOf(band, heads)
        .map(blockOf)
        .flatMap((block) =>
          space
            .stretches(left + 8, right - 8, 0, true)
            .flatMap(([from, to]) =>
              to - from >= block.width ? { block, x: (from + to - block.width) / 2, y: -block.height / 2 } : [],
            ),
        ),
    ),
  );
  const gap = place && grow(space.put(place), 3);
  for (const { i, left, right, heads } of links) {
    const isSplit = gap !== undefined && left < gap.left && gap.right < right;
    const d = isSplit
      ? pathData`M${left + 1} 0H${gap.left}M${gap.right} 0H${right - 1}`
      : pathData`M${left + 1} 0H${right - 1}`;
    space.shapes.push(path(d, { stroke: 'ink-2', strokeWidth: 1 }));
    const isLeftOfHub = i < hubPosition;
    const { inward, outward } = heads;
    const pointsAtHub = inward && (i === hubPosition || i + 1 === hubPosition);
    if (isLeftOfHub ? outward : pointsAtHub) space.shapes.push(arrowhead(left, 0, -1, 'ink-2', 7));
    if (isLeftOfHub ? pointsAtHub : outward) space.shapes.push(arrowhead(right, 0, 1, 'ink-2', 7));
  }
  const first = boxes.get(parties[0]!)!;
  const last = boxes.get(parties.at(-1)!)!;
  const box = grow({ left: first.left, right: last.right, ...space.extent() }, BAND_PADDING + 2, BAND_PADDING - 1);
  space.occupy(box);
  return rectangle(box, 7, { fill: 'sunken' });
}

function drawArrow(
  space: RowSpace,
  arrow: Arrow,
  { channels }: MeasuredRow,
  columns: Columns,
  reachOf: (party: Party) => number,
): number {
  const { from, to, part, isLost, isReply, holdup = '' } = arrow;
  const color = arrow.isWrong ? 'danger' : 'ink';
  const direction = Math.sign(xOf(columns, to) - xOf(columns, from));
  const channel = channels.find((candidate) => candidate.arrow.message === arrow.message);
  const tip = xOf(columns, to) - direction * (isLost ? lossDistanceOf(arrow, channels, -direction) : reachOf(to) + 1.5);
  const start =
    part === 'arrival' ? channelX(columns, channel!, channel!.near) : xOf(columns, from) + direction * LIFELINE_REACH;
  const end = part === 'departure' ? channelX(columns, channel!, channel!.far) : tip;
  const left = Math.min(start, end);
  const right = Math.max(start, end);
  const lineEnd = end - direction * (isLost ? 0 : 7);
  // The whole way of a message that bends is one path, which the figure draws.
  if (part === 'whole') space.shapes.push(path(pathData`M${start} 0H${lineEnd}`, messagePaint(isReply, color)));
  if (part !== 'departure') space.shapes.push(isLost ? cross(tip, 0, 5.5, 'ink') : arrowhead(tip, 0, direction, color));
  space.occupy({ left, right, top: -3, bottom: 3 });
  if (isLost && part !== 'departure') space.occupy({ left: tip - 6, right: tip + 6, top: -6, bottom: 6 });
  if (part !== 'arrival') {
    const near = direction > 0 ? left + LABEL_INSET - 2 : right - LABEL_INSET + 2;
    const far = direction > 0 ? right : left;
    space.put(arrowLabelPlace(space, arrow, near, far - direction * (isLost ? 9 : 2)));
  }
  const below =
    isLost && part !== 'departure'
      ? textLine('lost', BOLD)
      : textLine(part === 'departure' ? holdup : '', { isBold: true, color: 'hi-line' });
  if (below.height === 0) return lineEnd;
  const stretches = space.stretches(left, right, 10, false).filter(([a, b]) => b - a >= below.width + 6);
  const xs =
    part === 'departure'
      ? (direction > 0 ? stretches.toReversed() : stretches).flatMap(([a, b]) =>
          direction > 0 ? [b - 3 - below.width, a + 4] : [a + 3, b - 4 - below.width],
        )
      : [tip - below.width / 2, tip - below.width / 2 + direction * 5];
  const places = xs.map((x) => ({ block: below, x, y: isLost && part !== 'departure' ? 6 : 4 }));
  space.put(
    places.find((place) => space.isFree(place, () => false)) ??
      places[0] ?? { block: below, x: (left + right - below.width) / 2, y: 4 },
  );
  return lineEnd;
}

/** The label stays on its arrow, as near to the sender as it fits. */
function arrowLabelPlace(space: RowSpace, arrow: Arrow, near: number, far: number): Place {
  const alignment = near < far ? 'start' : 'end';
  const name = textLine(arrow.name, { isBold: true, color: arrow.isWrong ? 'danger' : 'ink' });
  const details = detailsOf(arrow).join(', ');
  const placeIn = ([left, right]: readonly [number, number]): Place => {
    const oneLine = beside([name, textLine(details, MUTED)], 5);
    const block =
      oneLine.width <= right - left
        ? oneLine
        : stack(
            [name, paragraph(details, Math.max(right - left, arrowLabelWidth(arrow)), MUTED, alignment)],
            0,
            alignment,
          );
    return { block, x: alignment === 'start' ? left : right - block.width, y: -3 - block.height };
  };
  const left = Math.min(near, far);
  const right = Math.max(near, far);
  const [between, across] = [true, false].map((avoidsLines) => {
    const stretches = space
      .stretches(left, right, -10, avoidsLines)
      .filter(([a, b]) => b - a >= arrowLabelWidth(arrow));
    return (alignment === 'start' ? stretches : stretches.toReversed()).map(placeIn);
  });
  // Beyond the next lifeline, a client's request could be taken for that one's message.
  const places = arrow.from < 0 ? [...between!.filter(({ x }) => x === left), ...across!] : [...between!, ...across!];
  return places.find((place) => space.isFree(place, () => true)) ?? places[0] ?? placeIn([left, right]);
}

/** The card goes in the middle of the servers, as far as the channels allow. */
function drawLink(space: RowSpace, change: LinkChange, columns: Columns): void {
  const [left, right] = space
    .stretches(0, columns.width, 0, false)
    .reduce((a, b) => (a[1] - a[0] > b[1] - b[0] ? a : b));
  const block = linkCard(change, right - left);
  const center = (columns.xs[columns.parties.findIndex((party) => party > 0)]! + columns.xs.at(-1)!) / 2;
  space.put({
    block,
    x: Math.max(left, Math.min(center - block.width / 2, right - block.width)),
    y: -block.height / 2,
  });
}

/** Centers text on the first of `xs`, or else on the figure, as far as the channels allow. */
function putRemark(space: RowSpace, columns: Columns, text: string, style: TextStyle, xs: readonly number[]): void {
  const center = xs[0] ?? (columns.xs[0]! + columns.xs.at(-1)!) / 2;
  const placesIn = (avoidsLines: boolean, minWidth: number): readonly Place[] =>
    space
      .stretches(0, columns.width, -1, avoidsLines)
      .filter(([left, right]) => right - left >= minWidth)
      .map(([left, right]) => {
        const block = paragraph(text, right - left, style, 'middle');
        return {
          block,
          x: Math.max(left, Math.min(center - block.width / 2, right - block.width)),
          y: -block.height / 2,
        };
      })
      .sort((a, b) => Math.abs(a.x + a.block.width / 2 - center) - Math.abs(b.x + b.block.width / 2 - center));
  const between = xs.length > 0 ? [] : placesIn(true, textLine(text, style).width);
  space.put([...between, ...placesIn(false, compactWidth(text, 70, style)), ...placesIn(false, 0)][0]!);
}

/** A note goes beside its mark or under it. Tags go under it. */
function annotate(
  space: RowSpace,
  { mark, note: text, loss, textReach }: SizedMark,
  box: Box,
  { row, marks }: MeasuredRow,
  columns: Columns,
): void {
  const x = xOf(columns, mark.party);
  const mayGoBeside = row.subject?.kind !== 'band';
  const distances = marks.flatMap((other) =>
    other.mark === mark || other.textReach === 0 ? [] : Math.abs(xOf(columns, other.mark.party) - x),
  );
  // The neighbors' text needs room too.
  const widths = [Infinity, 150]
    .map((width) => Math.max(2 * textReach, Math.min(width, ...distances.map((distance) => distance - 8))))
    .concat(2 * textReach);
  const isOwnLine = (lineX: number): boolean => lineX === x || !columns.xs.includes(lineX);
  function putUnder(blockOf: (width: number) => Block): void {
    const blocks = [...new Set(widths)].map(blockOf);
    const left = (block: Block): number => Math.max(0, Math.min(x - block.width / 2, columns.width - block.width));
    const bottom = space.extent().bottom + 2;
    for (let y = box.bottom + 2; y < bottom + 1; y++)
      for (const block of blocks) {
        const place = { block, x: left(block), y };
        if (space.isFree(place, isOwnLine)) return space.occupy(grow(space.put(place), 0, 2));
      }
    space.put({ block: blocks.at(-1)!, x: left(blocks.at(-1)!), y: bottom });
  }

  if (text !== '') {
    const inward = x < columns.width / 2 ? 1 : -1;
    const places = [inward, -inward].flatMap((side) =>
      widths.flatMap((width) => {
        const block = paragraph(text, width, {}, side > 0 ? 'start' : 'end');
        const left = side > 0 ? box.right + 5 : box.left - 5 - block.width;
        const isBare = mark.state === undefined && mark.log === undefined;
        return [-Math.min(16, block.height / 2), ...(isBare ? [5] : [])].map((y) => ({ block, x: left, y }));
      }),
    );
    const hasBar = mark.state?.status === 'up' && mark.state.role !== 'follower';
    const place = mayGoBeside
      ? places
          .filter(({ block }) => block.height <= 32)
          .find((candidate) => space.isFree(candidate, () => false) && isNearest(candidate, x, columns))
      : hasBar && distances.length === 0
        ? placeBesideBar(space, textLine(text), x, box.bottom, columns)
        : undefined;
    if (place) space.put(place);
    else putUnder((width) => paragraph(text, width, {}, 'middle'));
  }
  if (loss.height > 0) putUnder(() => loss);
  for (const [, tag] of mark.tags) putUnder((width) => tagGlyph(tag, width));
}

/** Below a band, a note leaves the bar of a leader or a candidate whole if it is still clearly that server's. */
function placeBesideBar(space: RowSpace, block: Block, x: number, top: number, { xs }: Columns): Place | undefined {
  const gap = LIFELINE_REACH + 4;
  return [x + gap, x - gap - block.width]
    .map((left) => ({ block, x: left, y: top + BAND_PADDING + 1 }))
    .find((place) => {
      const center = place.x + block.width / 2;
      const isOwn = xs.every((other) => Math.abs(other - center) >= Math.abs(x - center));
      return isOwn && space.isFree(place, () => false);
    });
}

/** Whether a note that is beside the lifeline at `x` can't be taken for that of another one. */
function isNearest({ block, x: left }: Place, x: number, { xs }: Columns): boolean {
  const distanceTo = (lineX: number): number => Math.max(left - lineX, lineX - left - block.width);
  return xs.every((other) => other === x || distanceTo(other) > distanceTo(x) + 4);
}
