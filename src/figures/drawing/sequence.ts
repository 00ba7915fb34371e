/** Arranges the rows of a sequence figure in sections, below the names of the lifelines. */
import { nameOfParty, type Sequence } from '../story/types.ts';
import {
  type Columns,
  type Measurements,
  measureSequence,
  NAME_STYLE,
  placeColumns,
  widthOfGaps,
  withRoomierRows,
  xOf,
} from './columns.ts';
import { centered, type Coloring } from './glyphs.ts';
import { drawChannels, drawLifelines } from './lifelines.ts';
import type { LogStyle } from './log-end.ts';
import { type DrawnRow, drawRow } from './row.ts';
import { at, type Block, rectangle, type Shape } from './shapes.ts';
import { textLine } from './text.ts';

export interface SequencePlan {
  readonly sequence: Sequence;
  readonly coloring: Coloring;
  readonly columns: Columns;
  readonly rows: readonly DrawnRow[];
}

/** Where something is in a block, from top to bottom. */
export interface Span {
  readonly top: number;
  readonly bottom: number;
}

export interface SequenceBody extends Block {
  /** By their positions in the sequence. Those outside the drawn range are missing. */
  readonly sections: ReadonlyMap<number, Span>;
  readonly rows: ReadonlyMap<number, Span & { readonly y: number }>;
}

/** The names of the lifelines, with any heading above them. They are drawn at `top`, and apply down to `bottom`. */
export interface Header extends Span {
  readonly block: Block;
}

/** A page that scrolls keeps the headers in view. */
export interface HeadedBlock extends Block {
  readonly headers: readonly Header[];
}

export const SECTION_PADDING = 4;
const NAMES_HEIGHT = 22;

export function planSequence(
  sequence: Sequence,
  { rows, gaps }: Measurements,
  width: number,
  coloring: Coloring,
): SequencePlan {
  const columns = placeColumns(sequence.parties, gaps, width);
  return { sequence, coloring, columns, rows: rows.map((row) => drawRow(row, columns)) };
}

/** A narrower figure is for a phone. */
export const PHONE_WIDTH = 480;

const ALL_LABELS = ['named', 'command'] as const;

/** The ways to fit logs between lifelines, the best first. The entries that the story names lose their commands last. */
const LOG_FITS: readonly Omit<LogStyle, 'coloring'>[] = [
  { labels: ALL_LABELS, lineWidth: 300 },
  { labels: ALL_LABELS, lineWidth: 300, omitsContext: true },
  { labels: ALL_LABELS, lineWidth: 180, omitsContext: true, isStacked: true },
  { labels: ALL_LABELS, lineWidth: 105, omitsContext: true, isStacked: true, isNarrow: true },
  { labels: ['named'], lineWidth: 56, omitsContext: true, isStacked: true, isNarrow: true },
  { labels: [], lineWidth: 56, omitsContext: true, isNarrow: true },
  { labels: [], lineWidth: 40, omitsContext: true, isNarrow: true },
];

export const logStylesOf = (coloring: Coloring): readonly LogStyle[] => LOG_FITS.map((fit) => ({ ...fit, coloring }));

/** Gives all sequences the same lifelines, with the first style that lets them fit, or else the last one. */
export function measureToFit(
  sequences: readonly Sequence[],
  width: number,
  styles: readonly LogStyle[],
): readonly Measurements[] {
  for (let i = 0; ; i++) {
    const each = sequences.map((sequence) => measureSequence(sequence, styles[i]!));
    let gaps: readonly number[] = each[0]!.gaps.map((_, n) => Math.max(...each.map((own) => own.gaps[n]!)));
    if (widthOfGaps(gaps) > width && i < styles.length - 1) continue;
    for (const style of styles.slice(0, i).toReversed())
      for (const [n, { rows }] of each.entries()) {
        each[n] = withRoomierRows({ rows, gaps }, sequences[n]!.parties, style, width);
        gaps = each[n].gaps;
      }
    return each.map(({ rows }) => ({ rows, gaps }));
  }
}

export const heightOfRows = (rows: readonly DrawnRow[]): number =>
  rows.reduce((height, { top, bottom }) => height + bottom - top, 2 * SECTION_PADDING);

export function drawNames({ columns, sequence }: SequencePlan): Block {
  const shapes = columns.parties.flatMap((party): readonly Shape[] => {
    const x = xOf(columns, party);
    const box = { left: x - 16, right: x + 16, top: 0, bottom: NAMES_HEIGHT - 1 };
    const name = centered(
      textLine(nameOfParty(party, sequence.serverNames), { ...NAME_STYLE, color: party < 0 ? 'surface' : 'ink' }),
      box,
    );
    return party < 0 ? [rectangle(box, 5, { fill: 'ink' }), name] : [name];
  });
  return { width: columns.width, height: NAMES_HEIGHT, shapes };
}

interface Range {
  /** The positions of the first and the last section, and of the first row and the one after the last. */
  readonly sections: readonly [first: number, last: number];
  readonly rows: readonly [first: number, end: number];
}

/** A section is at least as high as `minHeightOf` says. `footerOf` gives the block that interrupts the lifelines below it. */
export function drawBody(
  plan: SequencePlan,
  minHeightOf: (section: number) => number,
  range?: Range,
  footerOf?: (section: number, y: number) => Block,
): SequenceBody {
  const { sequence, columns, rows, coloring } = plan;
  const [firstSection, lastSection] = range?.sections ?? [0, sequence.sections.length - 1];
  const [first, end] = range?.rows ?? [0, rows.length];
  const sectionSpans = new Map<number, Span>();
  const rowSpans = new Map<number, Span & { y: number }>();
  const footers: Shape[] = [];
  const breaks: Span[] = [];
  let y = 0;
  let next = first;
  for (let section = firstSection; section <= lastSection; section++) {
    const top = y;
    for (y += SECTION_PADDING; next < end && rows[next]!.row.section === section; next++) {
      const row = rows[next]!;
      rowSpans.set(next, { top: y, y: y - row.top, bottom: (y += row.bottom - row.top) });
    }
    y = Math.max(y + SECTION_PADDING, top + minHeightOf(section));
    sectionSpans.set(section, { top, bottom: y });
    const footer = footerOf?.(section, y);
    if (!footer?.height) continue;
    footers.push(at(0, y, footer));
    breaks.push({ top: y, bottom: (y += footer.height) });
  }
  const ys = Array.from(rowSpans.values(), (span) => span.y);
  const window = { columns, rows, first, ys, breaks, top: 0, bottom: y };
  const layer = (name: 'background' | 'shapes'): readonly Shape[] =>
    ys.flatMap((rowY, i) => (rows[first + i]![name].length > 0 ? at(0, rowY, { shapes: rows[first + i]![name] }) : []));
  return {
    width: columns.width,
    height: y,
    shapes: [
      ...layer('background'),
      ...drawLifelines(window, sequence.initialServerCount, coloring),
      ...drawChannels(window),
      ...layer('shapes'),
      ...footers,
    ],
    sections: sectionSpans,
    rows: rowSpans,
  };
}
