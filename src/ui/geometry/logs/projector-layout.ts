/** The logs in front of a class: as large as their room lets them be, in a box 540 px high that is then enlarged. */
import { range } from 'd3';
import type { LogColumns } from './columns.ts';
import { CELL_GAP, shortEntryText, widthInLetters, fullEntryText, type LogWindowData } from './cells.ts';

export interface ProjectorLogLayout {
  /** Only so many entries are seen, with their commands: where clients' answers matter, terms alone tell nothing. */
  readonly newest?: number;
  /** Pixels per row, and of a cell in it. */
  readonly row: number;
  readonly cell: number;
  /** Sizes of type: of terms and of commands. */
  readonly term: number;
  readonly command: number;
}

const ROW = { most: 52, least: 26 };
/** At 1080 px these are 50 and 38; less than 26 cannot be read from the last row. */
const TERM = { most: 25, least: 15 };
const COMMAND = { share: 0.76, least: 13 };

/** The rows of a cluster in so much height, and the type that fits into them. */
export function projectorRows(height: number, servers: number): ProjectorLogLayout {
  const row = Math.max(ROW.least, Math.min(ROW.most, Math.floor(height / Math.max(1, servers))));
  const cell = Math.round(row * 0.76);
  const term = Math.max(TERM.least, Math.min(TERM.most, Math.round(cell * 0.7)));
  return { row, cell, term, command: Math.max(COMMAND.least, Math.round(term * COMMAND.share)) };
}

/** With commands as small as it takes to tell them, so long as the last row can read them. */
export function fitCommandFont(
  room: number,
  window: LogWindowData,
  rows: ProjectorLogLayout,
  mayHideOld = false,
): ProjectorLogLayout {
  const sizes = range(rows.command, COMMAND.least - 1, -1).map((command) => ({ ...rows, command }));
  const fewer = mayHideOld
    ? [WITH_COMMANDS, WITH_COMMANDS - 1].flatMap((newest) => sizes.map((size) => ({ ...size, newest })))
    : [];
  return [...sizes, ...fewer].find((smaller) => !projectorColumns(room, window, smaller).termsOnly) ?? rows;
}

/** So many entries have room for their commands. */
const WITH_COMMANDS = 4;
/** A digit or a letter is so wide, in sizes of its type. */
const LETTER = 0.61;
const BETWEEN = 7;
const PADDING = 12;
const WIDEST_TERM = 64;

/** Up to four entries tell their commands; from five on cells tell terms alone, as many as fit. */
export function projectorColumns(
  room: number,
  window: LogWindowData,
  { term, command, newest }: ProjectorLogLayout,
): LogColumns {
  const { entries, longest } = window;
  const digits = Math.max(1, ...entries.map((entry) => String(entry.term).length)) * term * LETTER + PADDING;
  const termsOnly = newest === undefined && longest > WITH_COMMANDS;
  const most = Math.max(1, Math.floor((room + CELL_GAP) / (digits + CELL_GAP)));
  const columns = termsOnly ? Math.min(most, longest) : (newest ?? WITH_COMMANDS);
  const stretched = Math.floor((room + CELL_GAP) / columns);
  const pitch = termsOnly ? Math.min(stretched, WIDEST_TERM + CELL_GAP) : stretched;
  const cell = pitch - CELL_GAP;
  const fits = (text: string) => digits + BETWEEN + widthInLetters(text) * command * LETTER <= cell;
  return {
    columns,
    pitch,
    cell,
    // A command that is cut off tells nothing.
    termsOnly: termsOnly || !entries.every((entry) => fits(shortEntryText(entry))),
    whole: entries.every((entry) => fits(fullEntryText(entry))),
  };
}
