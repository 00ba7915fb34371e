/** Divides a still's height among its rows and its legend. */
import { TWO_LINE_HEIGHT } from './entry.ts';
import { NOTE_LINE_HEIGHT } from './notes.ts';
import { isPanel, type LayoutRoom } from './room.ts';

export interface RowHeights {
  readonly pitch: number;
  readonly cellHeight: number;
  readonly legendHeight: number;
}

/** The heights for each place of the notes. `below` is null if the rows are too low for that. */
export interface HeightChoices {
  readonly beside: RowHeights;
  readonly below: RowHeights | null;
}

export const HEADER_HEIGHT = 20;
export const MIN_PITCH = 19;
export const LEGEND_LINE_HEIGHT = 19;
export const PANEL_CELL_HEIGHT = 32;
const MAX_PITCH = 84;
const MIN_PITCHES = { forLegend: 27, forNotesBelow: 37, forThreeLines: 51 };
const MIN_ROW_GAP = 4;
/** A phone's rows are no higher than this needs, which leaves more room for the text below the picture. */
export const MAX_CELL_HEIGHTS = { wide: 58, narrow: 44, crowdedPhone: 34 };
const MAX_UNCROWDED_ROWS = 4;

/** A panel's pitch is provisional, until its notes are placed. */
const PANEL_HEIGHTS: RowHeights = { pitch: 52, legendHeight: 0, cellHeight: PANEL_CELL_HEIGHT };

/** A high row has room for notes of three lines. */
export const isHighRow = (pitch: number): boolean => pitch >= MIN_PITCHES.forThreeLines;

export function divideHeight(
  { kind, height, awaits, keptScale }: LayoutRoom,
  rowCount: number,
  footerHeight: number,
  hidesLegend: boolean,
  hasLinesAtRows: boolean,
): HeightChoices {
  if (isPanel(kind)) return { beside: PANEL_HEIGHTS, below: PANEL_HEIGHTS };
  const [isWide, isPhone] = [kind === 'wide', kind === 'phone'];
  const pitchWith = (legendLineCount: number): number =>
    Math.max(MIN_PITCH, (height - HEADER_HEIGHT - footerHeight - legendLineCount * LEGEND_LINE_HEIGHT) / rowCount);
  // A partition's line, or the ring around an entry, runs just below the notes.
  const noteGap = NOTE_LINE_HEIGHT + (hasLinesAtRows ? 4 : 2);
  const maxCellHeight =
    keptScale?.cellHeight ??
    Math.min(
      MAX_CELL_HEIGHTS[isWide ? 'wide' : isPhone && rowCount > MAX_UNCROWDED_ROWS ? 'crowdedPhone' : 'narrow'],
      // A narrow answer usually has its notes below the entries.
      awaits === 'answer' && !isWide ? Math.max(TWO_LINE_HEIGHT, Math.floor(pitchWith(0) - noteGap)) : Infinity,
    );
  const wantedHeight = keptScale?.cellHeight ?? TWO_LINE_HEIGHT;

  /** Rows have their `usual` gap unless that costs `wantedHeight`. A phone's rows have at most `most`. */
  function heightsWith(gaps: {
    readonly least: number;
    readonly most: number;
    usual(pitch: number): number;
  }): RowHeights {
    const fitsWanted = (lineCount: number): boolean => pitchWith(lineCount) >= wantedHeight + gaps.least;
    const legendGivesWay = (isPhone || keptScale !== undefined) && !fitsWanted(1) && fitsWanted(0);
    const hasLegend = !hidesLegend && !legendGivesWay && pitchWith(1) >= MIN_PITCHES.forLegend;
    const lineCount = !hasLegend ? 0 : !isWide && pitchWith(2) >= maxCellHeight + gaps.most ? 2 : 1;
    const pitch = Math.min(isPhone ? maxCellHeight + gaps.most : MAX_PITCH, pitchWith(lineCount));
    const leastHeight = [wantedHeight, TWO_LINE_HEIGHT].find((each) => each + gaps.least <= pitch) ?? 0;
    return {
      pitch,
      cellHeight: Math.floor(Math.min(maxCellHeight, Math.max(leastHeight, pitch - gaps.usual(pitch)))),
      legendHeight: lineCount * LEGEND_LINE_HEIGHT,
    };
  }

  const below = heightsWith({ least: noteGap, most: NOTE_LINE_HEIGHT + 7, usual: () => noteGap + 3 });
  return {
    beside: heightsWith({ least: MIN_ROW_GAP, most: 12, usual: (pitch) => 0.22 * pitch }),
    below: below.pitch < MIN_PITCHES.forNotesBelow ? null : below,
  };
}
