/** Chooses one size for the entries of a story on a phone. Most stories have the same one, whatever their later slides show. */
import type { Still } from '../../still/types.ts';
import { TWO_LINE_HEIGHT } from './entry.ts';
import { REMARK_HEIGHT } from './footer.ts';
import { HEADER_HEIGHT, LEGEND_LINE_HEIGHT, MAX_CELL_HEIGHTS } from './heights.ts';
import type { StillRoom, StillScale } from './layout.ts';
import { COLUMN_GAP } from './log-columns.ts';
import { measureTable, widthWithGaps } from './measurements.ts';
import { NOTE_LINE_HEIGHT } from './notes.ts';
import { COLUMN_PITCHES, logsWidthWith, MIN_COLUMN_COUNT, usedLaneWidth } from './widths.ts';

/** From the usual pitch to the least one that has room for a command such as x=1. */
const PITCHES = [COLUMN_PITCHES.ample, 47, 40, 33] as const;
/** The rows leave room for a note below each of them, two remarks and the legend. */
const ROW_GAP = NOTE_LINE_HEIGHT + 4;
const OTHER_HEIGHT = HEADER_HEIGHT + 2 * REMARK_HEIGHT + LEGEND_LINE_HEIGHT;

export function storyScale(
  stills: readonly Still[],
  { width, height, awaits }: Pick<StillRoom, 'width' | 'awaits'> & { readonly height: number },
): StillScale {
  const rowCount = Math.max(...stills.map(({ rows }) => rows.length));
  const freeHeight = Math.floor((height - OTHER_HEIGHT) / rowCount - ROW_GAP);
  const cellHeight = Math.max(TWO_LINE_HEIGHT, Math.min(MAX_CELL_HEIGHTS.narrow, freeHeight));
  const tableRoom = width - usedLaneWidth(stills, 'narrow');
  const columnPitch = Math.min(...stills.map((still) => pitchFor(still, tableRoom, cellHeight)));
  const filledCount = Math.max(...stills.map(({ indexes }) => indexes.length));
  const length = Math.max(MIN_COLUMN_COUNT, filledCount + Number(awaits !== undefined));
  const lastColumns = Array.from({ length }, (_, i) => ({
    first: i + 1,
    last: i + 1,
    isFolded: false,
    left: i * columnPitch,
    width: columnPitch - COLUMN_GAP,
    hidesTexts: false,
  }));
  return { cellHeight, columnPitch, lastColumns };
}

/** The highest pitch that leaves the first field its column. A still that is too full for any pitch constrains no other. */
function pitchFor(still: Still, room: number, cellHeight: number): number {
  const table = measureTable([still], cellHeight);
  const logsRoom = room - table.serverWidth - widthWithGaps(table.fields.slice(0, 1).map(({ narrow }) => narrow));
  const fits = (pitch: number): boolean =>
    logsWidthWith(table, ({ widths, isFolded }) => Math.max(widths.short, isFolded ? 0 : pitch)) <= logsRoom;
  return PITCHES.find(fits) ?? PITCHES[0];
}
