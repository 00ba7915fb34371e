/**
 * The sizes of the log table in a presentation, as large as the space allows. They refer to a layout that is 540 px
 * high and then scaled up.
 */
import { range } from 'd3';
import type { LogColumns } from './columns.ts';
import { CELL_GAP, shortEntryText, widthInLetters, fullEntryText, type LogWindowData } from './cells.ts';

export interface ProjectorLogLayout {
  /**
   * If set, only this many of the newest entries are shown, so that their commands fit. Terms alone don't explain a
   * client's response.
   */
  readonly newest?: number;
  /** The height of a row, in pixels. `cell` is the height of a cell within the row. */
  readonly row: number;
  readonly cell: number;
  /** The font size of terms. `command` is the font size of commands. */
  readonly term: number;
  readonly command: number;
}

const ROW_HEIGHT = { most: 52, least: 26 };
/**
 * On a 1080p projector, terms are up to 50 px and commands up to 38 px. Text below 26 px can't be read from the back of
 * a room.
 */
const TERM_FONT_SIZE = { most: 25, least: 15 };
/** `share` is the command's font size as a fraction of the term's. */
const COMMAND_FONT_SIZE = { share: 0.76, least: 13 };

/** Returns the row height and the font sizes that fit all servers in the given height. */
export function projectorRows(height: number, servers: number): ProjectorLogLayout {
  const row = Math.max(ROW_HEIGHT.least, Math.min(ROW_HEIGHT.most, Math.floor(height / Math.max(1, servers))));
  const cell = Math.round(row * 0.76);
  const term = Math.max(TERM_FONT_SIZE.least, Math.min(TERM_FONT_SIZE.most, Math.round(cell * 0.7)));
  return { row, cell, term, command: Math.max(COMMAND_FONT_SIZE.least, Math.round(term * COMMAND_FONT_SIZE.share)) };
}

/**
 * Shrinks the command font until the commands fit, down to the legible minimum. With `mayHideOld`, it also tries
 * showing only the newest entries.
 */
export function fitCommandFont(
  room: number,
  window: LogWindowData,
  rows: ProjectorLogLayout,
  mayHideOld = false,
): ProjectorLogLayout {
  const sizes = range(rows.command, COMMAND_FONT_SIZE.least - 1, -1).map((command) => ({ ...rows, command }));
  const newestOnlyLayouts = mayHideOld
    ? [MAX_ENTRIES_WITH_COMMANDS, MAX_ENTRIES_WITH_COMMANDS - 1].flatMap((newest) =>
        sizes.map((size) => ({ ...size, newest })),
      )
    : [];
  return [...sizes, ...newestOnlyLayouts].find((layout) => !projectorColumns(room, window, layout).termsOnly) ?? rows;
}

/** The maximum number of entries that are shown with their commands. */
const MAX_ENTRIES_WITH_COMMANDS = 4;
/** The width of a character, as a fraction of the font size. */
const LETTER_WIDTH_RATIO = 0.61;
const TEXT_GAP = 7;
const PADDING = 12;
const MAX_TERM_CELL_WIDTH = 64;

/** Lays out up to four entries with their commands. Longer logs show only terms, in as many columns as fit. */
export function projectorColumns(
  room: number,
  window: LogWindowData,
  { term, command, newest }: ProjectorLogLayout,
): LogColumns {
  // `longest` is the last index of the longest log.
  const { entries, longest } = window;
  const termWidth =
    Math.max(1, ...entries.map((entry) => String(entry.term).length)) * term * LETTER_WIDTH_RATIO + PADDING;
  const termsOnly = newest === undefined && longest > MAX_ENTRIES_WITH_COMMANDS;
  const maxColumns = Math.max(1, Math.floor((room + CELL_GAP) / (termWidth + CELL_GAP)));
  const columns = termsOnly ? Math.min(maxColumns, longest) : (newest ?? MAX_ENTRIES_WITH_COMMANDS);
  const stretchedPitch = Math.floor((room + CELL_GAP) / columns);
  const pitch = termsOnly ? Math.min(stretchedPitch, MAX_TERM_CELL_WIDTH + CELL_GAP) : stretchedPitch;
  const cell = pitch - CELL_GAP;
  const fits = (text: string) => termWidth + TEXT_GAP + widthInLetters(text) * command * LETTER_WIDTH_RATIO <= cell;
  return {
    columns,
    pitch,
    cell,
    // A truncated command would be useless, so omit the commands unless all of them fit.
    termsOnly: termsOnly || !entries.every((entry) => fits(shortEntryText(entry))),
    fitsFullCommands: entries.every((entry) => fits(fullEntryText(entry))),
  };
}
