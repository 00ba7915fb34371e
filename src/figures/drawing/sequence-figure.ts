/** A whole sequence figure, with its captions in the right margin or, if that leaves too little room, below their sections. */
import { partsOf, type Section, sectionsOf, type SequencePart, type Story } from '../story/types.ts';
import { widthOfGaps } from './columns.ts';
import { coloringOf, VERDICT_INDENT, verdictBlock } from './glyphs.ts';

import { legendBlock } from './sequence-legend.ts';
import {
  drawBody,
  drawNames,
  type Header,
  heightOfRows,
  logStylesOf,
  measureToFit,
  PHONE_WIDTH,
  planSequence,
  SECTION_PADDING,
  type SequenceBody,
  type SequencePlan,
  type Span,
} from './sequence.ts';
import { at, beside, type Block, BREAK_PAINT, EMPTY_BLOCK, hairline, stack, widened, widest } from './shapes.ts';
import { BOLD, paragraph, textLine } from './text.ts';

export interface SequenceFigure {
  readonly names: Block;
  /** Where each lifeline is. */
  readonly xs: readonly number[];
  readonly body: SequenceBody;
  /** Their places count from the top of `names`. */
  readonly headers: readonly Header[];
  /** The legend. */
  readonly footer: Block;
}

const MIN_CAPTION_WIDTH = 190;
const MAX_CAPTION_WIDTH = 330;
const CAPTION_GAP = 10;
const MIN_WIDTH_FOR_MARGIN = 520;
/** The margin widens to keep a typical caption within this many lines. */
const CAPTION_LINES = 3;
/** The names of the lifelines are repeated after this height, and at the end of a figure that is higher. */
const NAMES_INTERVAL = 800;
const CAPTION_PADDING = 5;

export const labelWidthOf = (sections: readonly Section[]): number =>
  Math.max(VERDICT_INDENT, widest(sections.map(({ label }) => textLine(label, BOLD))) + 5);

function captionBlock({ label, caption, violation }: Section, labelWidth: number, width: number): Block {
  const text =
    caption === ''
      ? EMPTY_BLOCK
      : beside([widened(textLine(label, BOLD), labelWidth), paragraph(caption, width - labelWidth)], 0, 'start');
  return stack([text, violation ? verdictBlock(violation, width) : EMPTY_BLOCK], 4);
}

/** The lifelines end above it, and start again below it. */
function endingHeading(heading: string, names: Block): Block {
  const block = stack([textLine(`${heading}:`, { size: 14, isBold: true }), names]);
  return {
    ...block,
    height: block.height + 14,
    shapes: [{ ...hairline(0, 8, names.width, 8), ...BREAK_PAINT }, at(0, 14, block)],
  };
}

export function drawSequenceFigure(
  story: Pick<Story, 'sequence' | 'fork' | 'colorTerms'>,
  width: number,
): SequenceFigure {
  const parts = partsOf(story);
  const sequences = parts.map(({ sequence }) => sequence);
  const sections = parts.flatMap(sectionsOf);
  const coloring = coloringOf(story.colorTerms);
  const styles = logStylesOf(coloring);
  const labelWidth = labelWidthOf(sections);
  const hasText = sections.some(({ caption, violation }) => caption !== '' || violation);
  const roomBesideMargin = width - MIN_CAPTION_WIDTH - CAPTION_GAP;
  const compact =
    hasText && width >= MIN_WIDTH_FOR_MARGIN ? measureToFit(sequences, roomBesideMargin, styles.slice(0, 1)) : null;
  const hasMargin = compact !== null && widthOfGaps(compact[0]!.gaps) <= roomBesideMargin;
  const marginWidth = hasMargin
    ? marginWidthOf(sections, labelWidth, width - CAPTION_GAP - widthOfGaps(compact[0]!.gaps))
    : 0;
  const room = width - (hasMargin ? marginWidth + CAPTION_GAP : 0);
  const plans = (hasMargin ? compact : measureToFit(sequences, room, styles)).map((measurements, i) =>
    planSequence(parts[i]!.sequence, measurements, room, coloring),
  );
  const { columns } = plans[0]!;
  const fullWidth = width - room + columns.width;
  const names = widened(drawNames(plans[0]!), fullWidth);
  // On a phone, the captions stay readable even if the lifelines scroll sideways.
  const captionWidth = hasMargin ? marginWidth : width < PHONE_WIDTH ? width : fullWidth;
  const bodies = parts.map((part, i) => {
    const captions = part.sequence.sections.map((section) => captionBlock(section, labelWidth, captionWidth));
    return drawPart(part, plans[i]!, captions, names, hasMargin ? fullWidth - marginWidth : null);
  });
  const blocks = parts.flatMap(({ heading }, i) => [heading ? endingHeading(heading, names) : EMPTY_BLOCK, bodies[i]!]);
  let y = 0;
  const headers = parts.map(({ heading }, i): Header => {
    const block = heading ? blocks[2 * i]! : names;
    return { block, top: y, bottom: (y += block.height + bodies[i]!.height) };
  });
  return {
    headers,
    names: parts[0]!.heading ? EMPTY_BLOCK : names,
    xs: columns.xs,
    body: story.fork ? { ...bodies[0]!, ...stack(blocks) } : bodies[0]!,
    footer: legendBlock({ coloring, rows: parts.flatMap(({ sequence }) => sequence.rows) }, fullWidth),
  };
}

/** `marginX` is where the captions start, or null if they go below their sections. */
function drawPart(
  { sequence, first, end }: SequencePart,
  plan: SequencePlan,
  captions: readonly Block[],
  names: Block,
  marginX: number | null,
): SequenceBody {
  const { width } = names;
  const rowsBefore = (section: number): number => sequence.rows.findLastIndex((row) => row.section < section) + 1;
  const rowCount = rowsBefore(end);
  // From this row on, the names at the end are near enough.
  const firstRowNearEnd =
    plan.rows.findLastIndex((_, i) => heightOfRows(plan.rows.slice(i, rowCount)) > NAMES_INTERVAL / 2) + 1;
  let namesY = 0;
  function footerOf(section: number, y: number): Block {
    const isLast = section === end - 1;
    const repeatsNames = isLast
      ? y > NAMES_INTERVAL
      : y - namesY > NAMES_INTERVAL && rowsBefore(section + 1) < firstRowNearEnd;
    if (repeatsNames) namesY = y;
    const caption = marginX === null ? captions[section]! : EMPTY_BLOCK;
    const padded = {
      width,
      height: caption.height && caption.height + 2 * CAPTION_PADDING,
      shapes: [at(0, CAPTION_PADDING, caption)],
    };
    return stack([repeatsNames ? { ...names, height: names.height + 2 } : EMPTY_BLOCK, padded]);
  }
  const body = drawBody(
    plan,
    (i) => (marginX === null ? 0 : captions[i]!.height) + 2 * SECTION_PADDING + 6,
    { sections: [first, end - 1], rows: [rowsBefore(first), rowCount] },
    footerOf,
  );
  const lastRowYs = new Map(Array.from(body.rows, ([i, { y }]) => [sequence.rows[i]!.section, y]));
  const margin =
    marginX === null
      ? []
      : Array.from(body.sections, ([i, span]) =>
          at(marginX, captionY(span, captions[i]!, lastRowYs.get(i)), captions[i]!),
        );
  const hairlines = [...body.sections.values()].slice(1).map(({ top }) => hairline(0, top, width, top));
  return { ...body, width, shapes: [...hairlines, ...body.shapes, ...margin] };
}

function marginWidthOf(sections: readonly Section[], labelWidth: number, room: number): number {
  const widths = sections.map(({ caption }) => textLine(caption).width).sort((a, b) => a - b);
  const wanted = labelWidth + widths[Math.floor(widths.length / 2)]! / (CAPTION_LINES - 0.4);
  // The lifelines keep a share of the spare room.
  const most = MIN_CAPTION_WIDTH + 0.6 * (room - MIN_CAPTION_WIDTH);
  return Math.min(most, MAX_CAPTION_WIDTH, Math.max(MIN_CAPTION_WIDTH + 6, wanted));
}

/** A caption is about its section's last row, so it starts there if it has room. */
const captionY = ({ top, bottom }: Span, { height }: Block, lastRowY = top): number =>
  Math.max(top + SECTION_PADDING + 3, Math.min(lastRowY - 8, bottom - SECTION_PADDING - 3 - height));
