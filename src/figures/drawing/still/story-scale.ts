/** Chooses one size for the entries of a story on a phone. Most stories have the same one, whatever their later slides show. */
import type { Still } from '../../still/types.ts';
import { TWO_LINE_HEIGHT } from './entry.ts';
import { REMARK_HEIGHT } from './footer.ts';
import { HEADER_HEIGHT, LEGEND_LINE_HEIGHT, MAX_CELL_HEIGHTS } from './heights.ts';
import { COLUMN_GAP } from './log-columns.ts';
import { GAP, measureTable, widthOfNotes, widthWithGaps } from './measurements.ts';
import { NOTE_LINE_HEIGHT } from './notes.ts';
import type { StillRoom, StillScale } from './room.ts';
import { COLUMN_PITCHES, logsWidthWith, MIN_COLUMN_COUNT, NOTE_WIDTHS, usedLaneWidth } from './widths.ts';

const PITCH_BESIDE_FIELDS = 40;
/** From the usual pitch to the least one that has room for a command such as x=1. */
const PITCHES = [COLUMN_PITCHES.ample, 47, PITCH_BESIDE_FIELDS, 33] as const;
/** The rows leave room for a note below each of them, two remarks and the legend. */
const ROW_GAP = NOTE_LINE_HEIGHT + 4;
const OTHER_HEIGHT = HEADER_HEIGHT + 2 * REMARK_HEIGHT + LEGEND_LINE_HEIGHT;

/** What is known of a whole story before its stills are. */
export interface StoryTraits {
  /** Questions divide a story into parts, which agree on one size more often if none of them makes room for notes. */
  readonly hasQuestions: boolean;
  /** Set if a slide has more than one field. Two fit only beside narrow entries. */
  readonly hasSeveralFields: boolean;
}

type StoryRoom = Pick<StillRoom, 'width' | 'awaits'> & StoryTraits & { readonly height: number };

export function storyScale(stills: readonly Still[], room: StoryRoom): StillScale {
  const { width, height, awaits, hasQuestions, hasSeveralFields } = room;
  const rowCount = Math.max(...stills.map(({ rows }) => rows.length));
  const freeHeight = Math.floor((height - OTHER_HEIGHT) / rowCount - ROW_GAP);
  const cellHeight = Math.max(TWO_LINE_HEIGHT, Math.min(MAX_CELL_HEIGHTS.narrow, freeHeight));
  const tableRoom = width - usedLaneWidth(stills, 'narrow');
  const columnPitch = Math.min(
    hasSeveralFields ? PITCH_BESIDE_FIELDS : Infinity,
    ...stills.map((still) => pitchFor(still, tableRoom, cellHeight, !hasQuestions)),
  );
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

/**
 * The highest pitch that leaves the first field its column, and if possible the notes a place beside the rows. A still
 * that is too full for any pitch constrains no other.
 */
function pitchFor(still: Still, room: number, cellHeight: number, makesRoomForNotes: boolean): number {
  const table = measureTable([still], cellHeight);
  const logsRoom = room - table.serverWidth - widthWithGaps(table.fields.slice(0, 1).map(({ narrow }) => narrow));
  const spareAt = (pitch: number): number =>
    logsRoom - logsWidthWith(table, ({ widths, isFolded }) => Math.max(widths.short, isFolded ? 0 : pitch));
  const notesWidth = GAP + Math.min(NOTE_WIDTHS.least, widthOfNotes([still]));
  return (
    PITCHES.slice(0, -1).find((pitch) => makesRoomForNotes && spareAt(pitch) >= notesWidth) ??
    PITCHES.find((pitch) => spareAt(pitch) >= 0) ??
    PITCHES[0]
  );
}
