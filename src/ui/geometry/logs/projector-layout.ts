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

const ROW = { most: 52, least: 26 };
/**
 * On a 1080p projector, terms are up to 50 px and commands up to 38 px. Text below 26 px can't be read from the back of
 * a room.
 */
const TERM = { most: 25, least: 15 };
const COMMAND = { share: 0.76, least: 13 };

/** Returns the row height and the font sizes that fit all servers in the given height. */
export function projectorRows(height: number, servers: number): ProjectorLogLayout {
  const row = Math.max(ROW.least, Math.min(ROW.most, Math.floor(height / Math.max(1, servers))));
  const cell = Math.round(row * 0.76);
  const term = Math.max(TERM.least, Math.min(TERM.most, Math.round(cell * 0.7)));
  return { row, cell, term, command: Math.max(COMMAND.least, Math.round(term * COMMAND.share)) };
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
  const sizes = range(rows.command, COMMAND.least - 1, -1).map((command) => ({ ...rows, command }));
  const fewer = mayHideOld
    ? [MAX_ENTRIES_WITH_COMMANDS, MAX_ENTRIES_WITH_COMMANDS - 1].flatMap((newest) =>
        sizes.map((size) => ({ ...size, newest })),
      )
    : [];
  return [...sizes, ...fewer].find((smaller) => !projectorColumns(room, window, smaller).termsOnly) ?? rows;
}

/** The maximum number of entries that are shown with their commands. */
const MAX_ENTRIES_WITH_COMMANDS = 4;
/** The width of a character, as a fraction of the font size. */
const LETTER = 0.61;
const TEXT_GAP = 7;
const PADDING = 12;
const WIDEST_TERM = 64;

/** Lays out up to four entries with their commands. Longer logs show only terms, in as many columns as fit. */
export function projectorColumns(
  room: number,
  window: LogWindowData,
  { term, command, newest }: ProjectorLogLayout,
): LogColumns {
  const { entries, longest } = window;
  const digits = Math.max(1, ...entries.map((entry) => String(entry.term).length)) * term * LETTER + PADDING;
  const termsOnly = newest === undefined && longest > MAX_ENTRIES_WITH_COMMANDS;
  const maxColumns = Math.max(1, Math.floor((room + CELL_GAP) / (digits + CELL_GAP)));
  const columns = termsOnly ? Math.min(maxColumns, longest) : (newest ?? MAX_ENTRIES_WITH_COMMANDS);
  const stretched = Math.floor((room + CELL_GAP) / columns);
  const pitch = termsOnly ? Math.min(stretched, WIDEST_TERM + CELL_GAP) : stretched;
  const cell = pitch - CELL_GAP;
  const fits = (text: string) => digits + TEXT_GAP + widthInLetters(text) * command * LETTER <= cell;
  return {
    columns,
    pitch,
    cell,
    // A truncated command would be useless, so omit the commands unless all of them fit.
    termsOnly: termsOnly || !entries.every((entry) => fits(shortEntryText(entry))),
    whole: entries.every((entry) => fits(fullEntryText(entry))),
  };
}
