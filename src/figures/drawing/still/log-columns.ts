/** Chooses the indexes that get a column, and divides the logs' width among them. */
import type { Index } from '../../../raft/core/ids.ts';
import type { Still, StillEntry, StillRow } from '../../still/types.ts';
import { widest } from '../shapes.ts';
import { textLine } from '../text.ts';
import { entryWidths, logEndText } from './entry.ts';

interface IndexRange {
  readonly first: Index;
  readonly last: Index;
  /** Set if the column stands for entries that are not drawn. */
  readonly isFolded: boolean;
}

/** Each width includes the gap after the column. */
interface MeasuredColumn extends IndexRange {
  /** With only terms, with short texts, with full texts, and with plenty of room. */
  readonly widths: Readonly<Record<'bare' | 'short' | 'full' | 'ample', number>>;
  readonly isHousekeeping: boolean;
  /** Any narrower, and its entries take two lines. */
  readonly oneLineWidth?: number;
}

export interface LogColumn extends IndexRange {
  /** From the start of the logs. */
  readonly left: number;
  readonly width: number;
  readonly hidesTexts: boolean;
  readonly needsTwoLines?: boolean;
}

/** Has room for the bar of commitIndex. */
export const COLUMN_GAP = 5;
const MAX_TEXT_WIDTH = 130;

export const rangeTitle = ({ first, last }: Pick<IndexRange, 'first' | 'last'>): string =>
  first === last ? String(first) : `${first}–${last}`;

const rowsIn = (stills: readonly Still[]): readonly StillRow[] => stills.flatMap(({ rows }) => rows);

const longestLogIn = (stills: readonly Still[]): Index =>
  rowsIn(stills).reduce((most, { lastIndex }) => Math.max(most, lastIndex), 0);

export const totalWidth = (columns: readonly MeasuredColumn[], level: keyof MeasuredColumn['widths']): number =>
  columns.reduce((total, { widths }) => total + widths[level], 0);

/** Measures each index of the stills. The most important column comes first. */
export function measureColumns(stills: readonly Still[], cellHeight: number): readonly MeasuredColumn[] {
  const rows = rowsIn(stills);
  const distinct = [
    ...new Map(
      rows.flatMap((row) => row.entries).map((entry) => [`${entry.index} ${entry.term} ${entry.texts[0]}`, entry]),
    ).values(),
  ];
  const { terms } = stills[0]!.wording;
  return [...new Set(stills.toReversed().flatMap(({ indexes }) => indexes))].map((index) => {
    const entries = distinct.filter((entry) => entry.index === index);
    const widthsOf = (textOf: (entry: StillEntry) => string | undefined): readonly ReturnType<typeof entryWidths>[] =>
      entries.map((entry) => entryWidths(entry.term, textOf(entry) ?? '', cellHeight, terms));
    const most = (least: number, widths: readonly number[]): number =>
      Math.max(least, ...widths.map((width) => Math.min(MAX_TEXT_WIDTH, width) + COLUMN_GAP));
    const fullWidths = widthsOf(({ texts }) => texts[0]);
    const bare = most(
      Math.max(20, textLine(String(index)).width + 4),
      widthsOf(() => '').map(([least]) => least),
    );
    // A snapshot needs room for its title.
    const snapshotShares = rows.flatMap(({ snapshot }) =>
      snapshot && index <= snapshot.index ? 64 / snapshot.index : [],
    );
    const full = most(bare, [...fullWidths.map(([least]) => least), ...snapshotShares]);
    const short = most(bare, [
      ...widthsOf(({ texts, kind }) => (kind === 'configuration' && texts.at(-2)) || texts[0]).map(([least]) => least),
      ...snapshotShares,
    ]);
    const isHousekeeping =
      entries.length > 0 && entries.every(({ kind, texts }) => kind === 'housekeeping' || texts.length === 0);
    const oneLineWidth = most(
      0,
      fullWidths.map(([, , width]) => width),
    );
    const ample = isHousekeeping
      ? Math.max(full + 6, oneLineWidth + 8, 1.2 * cellHeight)
      : most(
          Math.max(full, usualWidth(cellHeight)),
          fullWidths.map(([, width]) => width),
        );
    return {
      first: index,
      last: index,
      isFolded: false,
      isHousekeeping,
      oneLineWidth,
      widths: { bare, short, full, ample },
    };
  });
}

const usualWidth = (cellHeight: number): number => (cellHeight < 26 ? 54 : 96);

/** Adds a column for each range of indexes that has none. */
export function withFolds(columns: readonly MeasuredColumn[], stills: readonly Still[]): readonly MeasuredColumn[] {
  const shown = columns.map(({ first }) => first).sort((a, b) => a - b);
  const folds = [...shown, longestLogIn(stills) + 1].flatMap((next, i) => {
    const range = { first: (shown[i - 1] ?? 0) + 1, last: next - 1, isFolded: true };
    if (range.last < range.first) return [];
    const width = widest([textLine(rangeTitle(range)), textLine(logEndText(range.last))]) + 6 + COLUMN_GAP;
    return { ...range, isHousekeeping: true, widths: { bare: width, short: width, full: width, ample: width } };
  });
  return [...columns, ...folds];
}

/** The columns take `room.most` before they lose a text, but grow beyond their texts only within `room.preferred`. */
export function fitColumns(
  measured: readonly MeasuredColumn[],
  stills: readonly Still[],
  room: { readonly most: number; readonly preferred: number },
): readonly LogColumn[] {
  let columns = withFolds(measured, stills);
  // A log that scrolls gets no spare width, so that its entries keep their size from step to step.
  const scrolls = totalWidth(columns, 'bare') > room.most;
  for (let count = measured.length - 1; count > 0 && totalWidth(columns, 'bare') > room.most; count--)
    columns = withFolds(measured.slice(0, count), stills);
  const widths = new Map(columns.map((column) => [column, column.widths.bare]));
  let used = totalWidth(columns, 'bare');
  for (const level of ['short', 'full'] as const)
    for (const column of columns.toSorted((a, b) => Number(a.isHousekeeping) - Number(b.isHousekeeping))) {
      const growth = column.widths[level] - widths.get(column)!;
      if (used + growth > (level === 'short' ? room.most : room.preferred) + 0.01) continue;
      widths.set(column, column.widths[level]);
      used += growth;
    }
  const share = scrolls
    ? 0
    : Math.max(0, Math.min(1, (room.preferred - used) / (totalWidth(columns, 'ample') - used || 1)));
  let right = 0;
  return columns
    .toSorted((a, b) => a.first - b.first)
    .map((column) => {
      const { first, last, isFolded } = column;
      const left = right;
      const pitch = (1 - share) * widths.get(column)! + share * column.widths.ample;
      right += pitch;
      return {
        first,
        last,
        isFolded,
        left,
        width: pitch - COLUMN_GAP,
        needsTwoLines: pitch < (column.oneLineWidth ?? 0) - 0.01,
        hidesTexts: pitch < column.widths.short - 0.01,
      };
    });
}

export const widthOfColumns = (columns: readonly LogColumn[]): number =>
  columns.length === 0 ? 0 : columns.at(-1)!.left + columns.at(-1)!.width + COLUMN_GAP;

const MIN_COLUMN_COUNT = 3;
const MIN_SPARE_WIDTH = 36;

/** Adds empty columns if there is room, so that the logs don't look as if they couldn't grow. */
export function withSpareColumns(
  columns: readonly LogColumn[],
  room: number,
  cellHeight: number,
): readonly LogColumn[] {
  const left = widthOfColumns(columns);
  const index = (columns.at(-1)?.last ?? 0) + 1;
  const width = Math.min(usualWidth(cellHeight), room - left) - COLUMN_GAP;
  if (width < MIN_SPARE_WIDTH) return columns;
  const extended = [...columns, { first: index, last: index, isFolded: false, left, width, hidesTexts: false }];
  return extended.length < MIN_COLUMN_COUNT ? withSpareColumns(extended, room, cellHeight) : extended;
}
