/**
 * The sizes of the log table in a presentation, as large as the space allows. They refer to a layout that is 540 px
 * high and then scaled up.
 */
import { range } from 'd3';
import type { LogColumns } from './columns.ts';
import { CELL_GAP, shortEntryText, widthInCharacters, fullEntryText, type LogWindowData } from './cells.ts';

export interface ProjectorLogLayout {
  /**
   * If set, only this many of the newest entries are shown, so that their commands fit. Terms alone don't explain a
   * client's response.
   */
  readonly maxVisibleEntries?: number;
  readonly rowHeight: number;
  readonly cellHeight: number;
  readonly termFontSize: number;
  readonly commandFontSize: number;
}

const ROW_HEIGHT = { max: 52, min: 26 };
/**
 * On a 1080p projector, terms are up to 50 px and commands up to 38 px. Text below 26 px can't be read from the back of
 * a room.
 */
const TERM_FONT_SIZE = { max: 25, min: 15 };
const COMMAND_FONT_SIZE = { ratioToTerm: 0.76, min: 13 };

/** Returns the row height and the font sizes that fit all servers in the given height. */
export function projectorRows(height: number, serverCount: number): ProjectorLogLayout {
  const rowHeight = Math.max(ROW_HEIGHT.min, Math.min(ROW_HEIGHT.max, Math.floor(height / Math.max(1, serverCount))));
  const cellHeight = Math.round(rowHeight * 0.76);
  const termFontSize = Math.max(TERM_FONT_SIZE.min, Math.min(TERM_FONT_SIZE.max, Math.round(cellHeight * 0.7)));
  return {
    rowHeight,
    cellHeight,
    termFontSize,
    commandFontSize: Math.max(COMMAND_FONT_SIZE.min, Math.round(termFontSize * COMMAND_FONT_SIZE.ratioToTerm)),
  };
}

/**
 * Shrinks the command font until the commands fit, down to the legible minimum. With `mayHideOldEntries`, it also tries
 * showing only the newest entries.
 */
export function fitCommandFont(
  availableWidth: number,
  window: LogWindowData,
  rows: ProjectorLogLayout,
  mayHideOldEntries = false,
): ProjectorLogLayout {
  const sizes = range(rows.commandFontSize, COMMAND_FONT_SIZE.min - 1, -1).map((commandFontSize) => ({
    ...rows,
    commandFontSize,
  }));
  const newestOnlyLayouts = mayHideOldEntries
    ? [MAX_ENTRIES_WITH_COMMANDS, MAX_ENTRIES_WITH_COMMANDS - 1].flatMap((maxVisibleEntries) =>
        sizes.map((size) => ({ ...size, maxVisibleEntries })),
      )
    : [];
  return (
    [...sizes, ...newestOnlyLayouts].find((layout) => !projectorColumns(availableWidth, window, layout).termsOnly) ??
    rows
  );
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
  availableWidth: number,
  window: LogWindowData,
  { termFontSize, commandFontSize, maxVisibleEntries }: ProjectorLogLayout,
): LogColumns {
  const { entries, longestLogLength } = window;
  const termWidth =
    Math.max(1, ...entries.map((entry) => String(entry.term).length)) * termFontSize * LETTER_WIDTH_RATIO + PADDING;
  const isTooLong = maxVisibleEntries === undefined && longestLogLength > MAX_ENTRIES_WITH_COMMANDS;
  const maxColumns = Math.max(1, Math.floor((availableWidth + CELL_GAP) / (termWidth + CELL_GAP)));
  const columnCount = isTooLong
    ? Math.min(maxColumns, longestLogLength)
    : (maxVisibleEntries ?? MAX_ENTRIES_WITH_COMMANDS);
  const stretchedPitch = Math.floor((availableWidth + CELL_GAP) / columnCount);
  const columnPitch = isTooLong ? Math.min(stretchedPitch, MAX_TERM_CELL_WIDTH + CELL_GAP) : stretchedPitch;
  const cellWidth = columnPitch - CELL_GAP;
  const fits = (text: string) =>
    termWidth + TEXT_GAP + widthInCharacters(text) * commandFontSize * LETTER_WIDTH_RATIO <= cellWidth;
  // A truncated command would be useless, so omit the commands unless all of them fit.
  const termsOnly = isTooLong || !entries.every((entry) => fits(shortEntryText(entry)));
  const fitsFullCommands = entries.every((entry) => fits(fullEntryText(entry)));
  const commandOf: LogColumns['commandOf'] = (entry) =>
    termsOnly ? '' : (fitsFullCommands && fullEntryText(entry)) || shortEntryText(entry);
  return { columnCount, columnPitch, cellWidth, termsOnly, commandOf };
}
