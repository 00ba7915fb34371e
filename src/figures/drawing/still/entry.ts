/** Draws what can be in a row's log: entries, snapshots, empty slots and folded ranges. */
import type { ColorToken } from '../../../design/colors.ts';
import { createDrawingCache } from '../../../design/drawing-cache.ts';
import { EMPTY_SLOT_OPACITY } from '../../../design/entry-looks.ts';
import type { Index, Term } from '../../../raft/core/ids.ts';
import type { StillEntry, StillRow, StillWording, TextForms } from '../../still/types.ts';
import { centered, type Coloring, entryPaint } from '../glyphs.ts';
import {
  beside,
  type Block,
  boxAt,
  EMPTY_BLOCK,
  type Paint,
  path,
  pathData,
  type PathShape,
  rectangle,
  type Shape,
  stack,
} from '../shapes.ts';
import { BOLD, MUTED, TEXT_SIZE, textLine, type TextStyle } from '../text.ts';

export type Size = Pick<Block, 'width' | 'height'>;

export interface EntryStyle {
  readonly coloring: Coloring;
  readonly terms: StillWording['terms'];
  /** Puts the term above the command even if both fit one line, so that all entries look alike. */
  readonly isStacked?: boolean;
}

const PADDING = 3;
const MAX_TEXT_SIZE = 17;
/** A box of this height has room for two lines. */
const TWO_LINE_HEIGHT = 31;
/** The font's line height leaves more room between two lines than a box has. */
const LINE_OVERLAP = -2;

export const textSizeIn = (height: number): number =>
  Math.max(TEXT_SIZE, Math.min(MAX_TEXT_SIZE, Math.floor(0.54 * height)));

const cornerOf = ({ width, height }: Size): number => Math.min(4, width / 6, height / 6);

/** The ways to write an entry's term and `text`, the widest first. */
function labelsOf(
  term: Term,
  text: string,
  height: number,
  terms: EntryStyle['terms'],
  color: ColorToken,
): readonly Block[] {
  const sizes = [...new Set([textSizeIn(height), Math.min(15, textSizeIn(height)), TEXT_SIZE])];
  const bold = (content: string, size = TEXT_SIZE): Block => textLine(content, { size, color, isBold: true });
  const twoLines = (first: string, second: string): readonly Block[] =>
    height < TWO_LINE_HEIGHT || text === ''
      ? []
      : [stack([bold(first, height < 38 ? TEXT_SIZE : 16), textLine(second, { color })], LINE_OVERLAP, 'middle')];
  if (terms === 'numbers')
    return [
      ...sizes.map((size) => beside([bold(String(term), size), textLine(text, { size, color })], 0.35 * size)),
      ...twoLines(String(term), text),
    ];
  const spelledOut = terms === 'spelledOut' ? twoLines(text, `term ${term}`) : [];
  return spelledOut.length > 0 ? spelledOut : sizes.map((size) => bold(text, size));
}

type EntryWidths = readonly [least: number, ample: number, oneLine: number];
const cachedWidths = createDrawingCache<EntryWidths>();

/** The widths of a box that has just enough room for `text`, of one with plenty, and of one with a single line. */
export function entryWidths(term: Term, text: string, height: number, terms: EntryStyle['terms']): EntryWidths {
  return cachedWidths(`${term} ${height} ${terms} ${text}`, () => {
    const labels = labelsOf(term, text, height, terms, 'ink');
    return [
      labels.at(-1)!.width + 2 * PADDING,
      labels[0]!.width + 5 * PADDING,
      height < TWO_LINE_HEIGHT || text === '' ? 0 : (labels.at(-2)?.width ?? 0) + 4 * PADDING,
    ];
  });
}

/** A configuration entry has two cut corners, which are smaller if its text leaves little room. */
export function entryOutline({ kind }: Pick<StillEntry, 'kind'>, size: Size, paint: Paint, isFull = false): PathShape {
  const { width, height } = size;
  const cut = isFull ? 4 : Math.max(4, Math.min(7, 0.22 * height));
  return kind === 'configuration'
    ? path(pathData`M${cut} 0H${width}V${height - cut}l${-cut} ${cut}H0V${cut}Z`, paint)
    : rectangle(boxAt(0, 0, size), cornerOf(size), paint);
}

/** `label` is the size of the text in the block. */
type DrawnEntry = Block & { readonly label: Size };

const cachedEntry = createDrawingCache<DrawnEntry>();

export function drawEntry(entry: StillEntry, size: Size, style: EntryStyle): DrawnEntry {
  const { term, texts, look, kind, wasCommitted } = entry;
  const key = JSON.stringify([
    term,
    texts,
    look,
    kind,
    wasCommitted,
    size,
    style.coloring(term).fill,
    style.terms,
    style.isStacked,
  ]);
  return cachedEntry(key, () => layOutEntry(entry, size, style));
}

/** The width of the widest digit, as a share of its line's height. */
const DIGIT_ASPECT = 0.54;

/** The fullest text that fits, in its largest form. Only the smallest form may come close to the outline. */
function fitLabel(
  { term, texts }: StillEntry,
  { width, height }: Size,
  { terms, isStacked }: EntryStyle,
  color: ColorToken,
): Block {
  const fits = (labelWidth: number, padding: number): boolean => labelWidth + 2 * padding <= width + 0.01;
  for (const text of [...texts, '']) {
    const labels = labelsOf(term, text, height, terms, color);
    const larger = isStacked && text !== '' ? [] : labels.slice(0, -1);
    const smallest = labels.at(-1)!;
    // A narrow 1 must not get a larger size than the terms beside it.
    const label = larger.find((each) => fits(Math.max(each.width, DIGIT_ASPECT * each.height), 2 * PADDING));
    if (label || fits(smallest.width, PADDING)) return label ?? smallest;
  }
  return EMPTY_BLOCK;
}

function layOutEntry(entry: StillEntry, size: Size, style: EntryStyle): DrawnEntry {
  const { term, wasCommitted } = entry;
  const look = entry.look !== 'deleted' ? entry.look : wasCommitted ? 'committed' : 'uncommitted';
  const { width, height } = size;
  const colors = style.coloring(term);
  const label = fitLabel(entry, size, style, look === 'committed' ? colors.on : 'ink');
  const isDeleted = entry.look === 'deleted';
  const isFull = height - label.height < 8;
  // In a full box, a subscript would touch the outline.
  const lift = isFull && entry.texts[0]?.startsWith('C_') ? 1.5 : 0;
  const shapes = [
    entryOutline(entry, size, { ...entryPaint(look, colors), ...(isDeleted && { stroke: 'danger' }) }, isFull),
    ...(isDeleted ? [strike(size, label.width, look === 'committed' ? colors.on : 'danger')] : []),
    centered(label, boxAt(0, -lift, size)),
  ];
  return { width, height, shapes, label };
}

/** A diagonal that passes behind the entry's text. */
function strike({ width, height }: Size, textWidth: number, stroke: ColorToken): PathShape {
  const dx = (width - textWidth) / 2 - 1;
  const dy = (dx * (height - 4)) / width;
  return path(pathData`M0 ${height - 2}l${dx} ${-dy}M${width} 2l${-dx} ${dy}`, { stroke, strokeWidth: 1.6 });
}

export const slotShape = (size: Size): PathShape =>
  rectangle(boxAt(0, 0, size), cornerOf(size), { fill: 'hair', fillOpacity: EMPTY_SLOT_OPACITY });

const firstThatFits = (texts: TextForms, width: number, style: TextStyle): Block =>
  texts.map((text) => textLine(text, style)).find((line) => line.width <= width) ?? EMPTY_BLOCK;

export function snapshotShapes({ titles, details }: NonNullable<StillRow['snapshot']>, size: Size): readonly Shape[] {
  const box = boxAt(0, 0, size);
  const room = size.width - 2 * PADDING;
  const title = titles.find((text) => textLine(text, BOLD).width <= room) ?? '';
  const newDetails = size.height < TWO_LINE_HEIGHT ? [] : details.filter((text) => !title.endsWith(text));
  const lines = [
    textLine(title, { color: 'surface', isBold: true }),
    firstThatFits(newDetails, room, { color: 'surface' }),
  ];
  return [rectangle(box, cornerOf(size), { fill: 'ink-2' }), centered(stack(lines, LINE_OVERLAP, 'middle'), box)];
}

export const logEndText = (lastIndex: Index): string => `to ${lastIndex}`;

/** Stands for entries that are not drawn. */
export function foldShapes(text: string, size: Size): readonly Shape[] {
  const box = boxAt(0, 0, size);
  return [rectangle(box, cornerOf(size), { stroke: 'line', strokeWidth: 1 }), centered(textLine(text, MUTED), box)];
}
