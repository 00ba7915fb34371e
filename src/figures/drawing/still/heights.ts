/** Divides a still's height among its rows and its legend. */
import type { StillRoom } from './layout.ts';
import { NOTE_LINE_HEIGHT } from './notes.ts';

export interface RowHeights {
  readonly pitch: number;
  readonly legendHeight: number;
  /** The entries' height with the notes beside them. */
  readonly cellHeight: number;
  /** Their height with the notes below them, or null if the rows are too low for that. */
  readonly cellHeightAboveNotes: number | null;
}

/** A still of this width always has its notes beside the rows, and its legend on one line. */
export const WIDE_WIDTH = 500;
export const HEADER_HEIGHT = 20;
export const MIN_PITCH = 19;
export const LEGEND_LINE_HEIGHT = 19;
export const PANEL_CELL_HEIGHT = 24;
const MAX_PITCH = 78;
const MAX_CELL_HEIGHT = 44;
const MIN_PITCHES = { forLegend: 27, forNotesBelow: 37, forLabels: 58 };

/** A panel's pitch is provisional, until its notes are placed. */
const PANEL_HEIGHTS: RowHeights = {
  pitch: 52,
  legendHeight: 0,
  cellHeight: PANEL_CELL_HEIGHT,
  cellHeightAboveNotes: PANEL_CELL_HEIGHT,
};

/** A high row has room for a label below its entries, and for notes of three lines. */
export const isHighRow = (pitch: number): boolean => pitch >= MIN_PITCHES.forLabels;

export function divideHeight(
  { width, height }: StillRoom,
  rowCount: number,
  footerHeight: number,
  hidesLegend: boolean,
  hasPartition: boolean,
): RowHeights {
  if (height === undefined) return PANEL_HEIGHTS;
  const pitchWith = (legendLineCount: number): number =>
    (height - HEADER_HEIGHT - footerHeight - legendLineCount * LEGEND_LINE_HEIGHT) / rowCount;
  const hasLegend = !hidesLegend && pitchWith(1) >= MIN_PITCHES.forLegend;
  const legendLineCount = !hasLegend ? 0 : width < WIDE_WIDTH && isHighRow(pitchWith(0)) ? 2 : 1;
  const pitch = Math.max(MIN_PITCH, Math.min(MAX_PITCH, pitchWith(legendLineCount)));
  // A partition's line runs just below the notes.
  const lineRoom = hasPartition ? Math.min(3, pitch - MIN_PITCHES.forNotesBelow) : 0;
  return {
    pitch,
    legendHeight: legendLineCount * LEGEND_LINE_HEIGHT,
    cellHeight: Math.floor(Math.min(MAX_CELL_HEIGHT, isHighRow(pitch) ? Math.max(36, pitch - 24) : 0.8 * pitch)),
    cellHeightAboveNotes:
      pitch < MIN_PITCHES.forNotesBelow ? null : Math.floor(Math.min(34, pitch - NOTE_LINE_HEIGHT - 6 - lineRoom)),
  };
}
