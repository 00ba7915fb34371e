/** Divides the box of the logs view among the logs, the notes about messages, the columns of fields and the footer. */
import type { ServerState } from '../../../../workers/simulation/frame/types.ts';
import type { Scene } from '../../../../workers/simulation/scene/types.ts';
import {
  cellBox,
  columnRight,
  extendColumns,
  INDEX_ROW_HEIGHT,
  LABEL_HEIGHT,
  type LogColumns,
  type LogRows,
  MIN_PITCH_FOR_LABELS,
  MIN_ROW_PITCH,
  MIN_WIDTH_FOR_TWO_ENTRIES,
  placeLogColumns,
  placeLogRows,
  rowY,
} from '../../../geometry/picture/logs/grid.ts';
import { fitsCommand } from '../../../geometry/picture/logs/entry-texts.ts';
import { lineHeightOf, lineWidth, MIN_TEXT_SIZE, wrapText } from '../../../geometry/picture/text.ts';

import { FIELD_TITLES, fieldValue, type PrintedField, printedFields } from '../state/field-values.ts';
import { chooseServers, omittedServersText } from '../state/shown-servers.ts';
import { clientLines, conflictText, deletionLines, type FooterLine, partitionText } from './description.ts';
import { commandTexts } from './entry-text.ts';
import { messageSummaries } from './message-notes.ts';
import { ARROWS_WIDTH } from './MessageArrows.tsx';
import { POINTER_FIELDS, rowPointers, type RowPointer } from './row-pointers.ts';

export interface LogsLayout {
  readonly margin: number;
  readonly servers: readonly ServerState[];
  readonly rows: LogRows;
  readonly columns: LogColumns;
  /** Narrow cells show only their terms, unless all commands fit. */
  readonly showsCommands: boolean;
  /** The right edge of the last column. */
  readonly logsRight: number;
  /** The labeled pointers of each row. */
  readonly pointers: readonly (readonly RowPointer[])[];
  /** In a narrow picture, columns of fields take the place of the arrows. */
  readonly hasArrows: boolean;
  /** The extent of the notes about messages, or null if the footer describes the messages instead. */
  readonly notes: { readonly left: number; readonly right: number } | null;
  readonly fieldColumns: readonly { readonly field: PrintedField; readonly left: number; readonly right: number }[];
  /** The rows that have a partition above them. */
  readonly partitionRows: readonly number[];
  /** Null if there is no room for the brackets that say which entries are committed. */
  readonly bracketY: number | null;
  readonly footer: { readonly top: number; readonly lines: readonly FooterLine[] };
}

/** Larger clusters show only the servers in the focus. */
const COMFORTABLE_SERVER_COUNT = 5;
const MIN_PITCH_WITH_BRACKETS = 56;
const NOTES_WIDTH = { min: 270, preferred: 370 };
const MIN_WIDTH_FOR_COMMANDS = 100;
/** Columns of fields leave at least this share of the width to the logs. */
const MIN_LOGS_SHARE = 0.22;
const MAX_FIELD_WIDTH = 250;
const FIELD_GAP = 12;
/** The last row's labels and deleted entries take at most this height. */
const MAX_HEIGHT_BELOW_ROWS = 80;
const MAX_FOOTER_LINES = 5;
export const FOOTER_LINE_HEIGHT = lineHeightOf(MIN_TEXT_SIZE) + 3;

export function layOutLogs(scene: Scene, width: number, height: number, hidesVerdicts: boolean): LogsLayout {
  const isNarrow = width < 900;
  const [margin, left] = isNarrow ? [8, 104] : [32, 140];
  const maxRowCount = Math.max(1, Math.floor((height - INDEX_ROW_HEIGHT - FOOTER_LINE_HEIGHT) / MIN_ROW_PITCH));
  const { servers, omittedCount } = chooseServers(scene, COMFORTABLE_SERVER_COUNT, maxRowCount);

  // The focus decides whether there are notes, so that nothing moves when the first message is sent.
  const hasMessages = (scene.focus.messages ?? []).length > 0;
  const partitionRows = findPartitionRows(scene, servers);
  const conflict = hidesVerdicts ? '' : conflictText(scene);
  const footerTexts: readonly FooterLine[] = [
    ...(conflict ? [{ text: conflict, tone: 'danger' } as const] : []),
    ...(omittedCount > 0 ? [{ text: omittedServersText(omittedCount) }] : []),
    ...(partitionRows === null ? [{ text: partitionText(scene), draws: 'partition' }] : []),
    ...clientLines(scene, hidesVerdicts),
    ...(isNarrow ? [...(servers.length > 3 ? deletionLines(scene, servers) : []), ...messageSummaries(scene)] : []),
  ];
  const freeHeight = height - INDEX_ROW_HEIGHT - servers.length * MIN_ROW_PITCH;
  const footerLines = wrapFooter(footerTexts, width - 2 * margin, Math.floor(freeHeight / FOOTER_LINE_HEIGHT));
  const footerTop = height - footerLines.length * FOOTER_LINE_HEIGHT - (footerLines.length > 0 ? 4 : 10);
  const hasBrackets =
    !conflict && footerTop - INDEX_ROW_HEIGHT - LABEL_HEIGHT >= servers.length * MIN_PITCH_WITH_BRACKETS;
  const rowsHeight = footerTop - INDEX_ROW_HEIGHT - (hasBrackets ? LABEL_HEIGHT : 0);

  const rows = placeLogRows(rowsHeight, servers.length);
  const hasLabels = rows.pitch >= MIN_PITCH_FOR_LABELS;
  const fields = printedFields(scene);
  const pointerFields = hasLabels
    ? fields.filter((field) => POINTER_FIELDS.includes(field)).slice(0, isNarrow ? 1 : 2)
    : [];
  const pointers = servers.map((server) => (hasLabels ? rowPointers(scene, server, pointerFields, hidesVerdicts) : []));

  // The snapshot is drawn in the log itself.
  const columnFields = fields.filter((field) => !pointerFields.includes(field) && field !== 'snapshot');
  const hasDeletions = servers.some(({ id }) => scene.logDetails[id - 1]!.deletedEntries.length > 0);
  const hasArrows = hasMessages && !(isNarrow && columnFields.length > 1);
  const divideWidth = (hasNotes: boolean) => {
    const arrowsWidth = hasArrows ? ARROWS_WIDTH : hasNotes ? FIELD_GAP : 0;
    const fieldColumns = placeFieldColumns(scene, servers, columnFields, {
      left: left + MIN_LOGS_SHARE * width + arrowsWidth + (hasNotes ? NOTES_WIDTH.min : 0),
      right: width - margin,
    });
    const fieldsLeft = (fieldColumns[0]?.left ?? width - margin + FIELD_GAP) - FIELD_GAP;
    const notesWidth = hasNotes
      ? fieldColumns.length > 0 || !hasMessages
        ? NOTES_WIDTH.min
        : NOTES_WIDTH.preferred
      : 0;
    const chosenColumns = chooseColumns(scene, left, fieldsLeft - notesWidth - arrowsWidth);
    const isUnused = scene.messages.length === 0 && !hasDeletions && chosenColumns.last >= scene.logs.longestLogLength;
    const columns = isUnused ? extendColumns(chosenColumns, fieldsLeft) : chosenColumns;
    const logsRight = columnRight(columns, columns.last);
    const notes = hasNotes ? { left: logsRight + arrowsWidth, right: fieldsLeft } : null;
    return { columns, logsRight, notes, fieldColumns };
  };
  const usualDivision = divideWidth(hasMessages && !isNarrow);
  const needsNoteForDeletions =
    !hasLabels && usualDivision.columns.cellWidth < MIN_WIDTH_FOR_TWO_ENTRIES && hasDeletions;
  const division = needsNoteForDeletions && !isNarrow ? divideWidth(true) : usualDivision;
  const { columns } = division;
  const lastRowBottom = rowY(rows, servers.length - 1) + rows.cellHeight / 2;
  const rowsBottom = Math.min(INDEX_ROW_HEIGHT + rowsHeight, lastRowBottom + MAX_HEIGHT_BELOW_ROWS);
  return {
    margin,
    servers,
    rows,
    ...division,
    showsCommands: columns.cellWidth >= MIN_WIDTH_FOR_COMMANDS || allCommandsFit(scene, columns, rows),
    hasArrows,
    pointers,
    partitionRows: partitionRows ?? [],
    bracketY: hasBrackets ? rowsBottom + LABEL_HEIGHT / 2 : null,
    footer: { top: footerTop, lines: footerLines },
  };
}

/** Returns null if the rows of some side of the partition are not next to each other. */
function findPartitionRows({ network }: Scene, servers: readonly ServerState[]): readonly number[] | null {
  const sideByRow = servers.map(({ id }) => network.sides.findIndex((side) => side.includes(id)));
  const starts = sideByRow.flatMap((side, row) => (row > 0 && side !== sideByRow[row - 1] ? [row] : []));
  return starts.length < new Set(sideByRow).size ? starts : null;
}

function allCommandsFit({ logs }: Scene, columns: LogColumns, { cellHeight }: LogRows): boolean {
  const box = cellBox(columns, columns.first, 0, cellHeight);
  return logs.entries.every((entry) => entry.kind !== 'command' || fitsCommand(entry.term, commandTexts(entry), box));
}

/** Keeps as many of the texts as fit completely. */
function wrapFooter(texts: readonly FooterLine[], width: number, maxLineCount: number): readonly FooterLine[] {
  const lines: FooterLine[] = [];
  for (const line of texts) {
    const wrapped = wrapText(line.text, width, MIN_TEXT_SIZE, true);
    if (lines.length + wrapped.length > Math.min(MAX_FOOTER_LINES, maxLineCount)) break;
    lines.push(...wrapped.map((text) => ({ ...line, text })));
  }
  return lines;
}

/** Aligns the columns with the right edge, and leaves out those that don't fit. */
function placeFieldColumns(
  scene: Scene,
  servers: readonly ServerState[],
  fields: readonly PrintedField[],
  space: { readonly left: number; readonly right: number },
): LogsLayout['fieldColumns'] {
  const columns: LogsLayout['fieldColumns'][number][] = [];
  let used = 0;
  for (const field of fields) {
    const titleWidth = lineWidth(FIELD_TITLES[field], MIN_TEXT_SIZE, true) + 8;
    const valueWidths = servers.map((server) => lineWidth(fieldValue(scene, server, field).texts[0]!, 24, true) + 16);
    const freeWidth = space.right - space.left - used;
    if (titleWidth > freeWidth) break;
    const width = Math.max(titleWidth, Math.min(freeWidth, MAX_FIELD_WIDTH, Math.max(...valueWidths)));
    columns.push({ field, left: used, right: used + width });
    used += width + FIELD_GAP;
  }
  const offset = space.right - used + FIELD_GAP;
  return columns.map(({ field, left, right }) => ({ field, left: left + offset, right: right + offset }));
}

function chooseColumns({ logs, logDetails, focus }: Scene, left: number, right: number): LogColumns {
  const deletedIndexes = logDetails.flatMap(({ deletedEntries }) => deletedEntries.map(({ index }) => index));
  const pointedIndexes = (focus.entries ?? []).map(({ index }) => index);
  const last = Math.max(logs.last, ...deletedIndexes);
  return placeLogColumns({ left, right }, { first: logs.first, last }, Math.min(...pointedIndexes));
}
