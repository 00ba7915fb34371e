/** Decides what the logs view has room for, and where it goes. */
import type { ServerState } from '../../../../workers/simulation/frame/types.ts';
import type { Scene } from '../../../../workers/simulation/scene/types.ts';
import { fitsCommand } from '../../../geometry/picture/logs/entry-texts.ts';
import {
  cellBox,
  INDEX_ROW_HEIGHT,
  LABEL_HEIGHT,
  type LogColumns,
  type LogRows,
  MIN_PITCH_FOR_LABELS,
  MIN_ROW_PITCH,
  MIN_WIDTH_FOR_TWO_ENTRIES,
  placeLogRows,
  rowY,
} from '../../../geometry/picture/logs/grid.ts';
import { lineHeightOf, MIN_TEXT_SIZE, wrapText } from '../../../geometry/picture/text.ts';
import { printedFields } from '../state/field-values.ts';
import { chooseServers, omittedServersText } from '../state/shown-servers.ts';
import { type ColumnLayout, hasDeletedEntries, layOutColumns } from './column-layout.ts';
import { clientLines, conflictText, deletionLines, type FooterLine, partitionText } from './description.ts';
import { commandTexts } from './entry-text.ts';
import { messageSummaries } from './message-notes.ts';
import { POINTER_FIELDS, type RowPointer, rowPointers } from './row-pointers.ts';

export interface LogsLayout extends ColumnLayout {
  readonly margin: number;
  readonly servers: readonly ServerState[];
  readonly rows: LogRows;
  /** Narrow cells show only their terms, unless the cluster is small and all commands fit. */
  readonly showsCommands: boolean;
  /** The labeled pointers of each row. */
  readonly pointers: readonly (readonly RowPointer[])[];
  /** The rows that have a partition above them. */
  readonly partitionRows: readonly number[];
  /** Null if there is no room for the brackets that say which entries are committed. */
  readonly bracketY: number | null;
  readonly footer: { readonly top: number; readonly lines: readonly FooterLine[] };
}

/** Larger clusters show only the servers in the focus. */
const COMFORTABLE_SERVER_COUNT = 5;
const MIN_PITCH_WITH_BRACKETS = 56;
const MIN_WIDTH_FOR_COMMANDS = 100;
/** In a narrower view, the footer takes the place of the notes beside the logs. */
const MIN_WIDTH_FOR_NOTES = 900;
/** With more rows, there is no room to draw deleted entries below them. */
const MAX_HIGH_ROW_COUNT = 3;
/** The last row's labels and deleted entries take at most this height. */
const MAX_HEIGHT_BELOW_ROWS = 80;
const MAX_FOOTER_LINES = 5;
export const FOOTER_LINE_HEIGHT = lineHeightOf(MIN_TEXT_SIZE) + 3;

export function layOutLogs(scene: Scene, width: number, height: number, hidesVerdicts: boolean): LogsLayout {
  const isNarrow = width < MIN_WIDTH_FOR_NOTES;
  const [margin, left] = isNarrow ? [8, 104] : [32, 140];
  const maxRowCount = Math.max(1, Math.floor((height - INDEX_ROW_HEIGHT - FOOTER_LINE_HEIGHT) / MIN_ROW_PITCH));
  const { servers, omittedCount } = chooseServers(scene, COMFORTABLE_SERVER_COUNT, maxRowCount);

  const partitionRows = findPartitionRows(scene, servers);
  const conflict = hidesVerdicts ? '' : conflictText(scene);
  const footerTexts: readonly FooterLine[] = [
    ...(conflict ? [{ text: conflict, tone: 'danger' } as const] : []),
    ...(omittedCount > 0 ? [{ text: omittedServersText(omittedCount) }] : []),
    ...(partitionRows === null ? [{ text: partitionText(scene), draws: 'partition' }] : []),
    ...clientLines(scene, hidesVerdicts),
    ...(isNarrow
      ? [...(servers.length > MAX_HIGH_ROW_COUNT ? deletionLines(scene, servers) : []), ...messageSummaries(scene)]
      : []),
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
  // The focus decides whether there is space for messages, so that no entry moves when the first one is sent.
  const hasMessages = (scene.focus.messages ?? []).length > 0;
  const hasArrows = hasMessages && !(isNarrow && columnFields.length > 1);
  const layOutWith = (hasNotes: boolean): ColumnLayout =>
    layOutColumns(
      scene,
      { left, right: width - margin },
      { servers, fields: columnFields, hasArrows, hasNotes: hasNotes && !isNarrow },
    );
  const usualLayout = layOutWith(hasMessages);
  const canDrawDeletions = hasLabels || usualLayout.columns.cellWidth >= MIN_WIDTH_FOR_TWO_ENTRIES;
  const columnLayout = !canDrawDeletions && hasDeletedEntries(scene, servers) ? layOutWith(true) : usualLayout;

  const lastRowBottom = rowY(rows, servers.length - 1) + rows.cellHeight / 2;
  const rowsBottom = Math.min(INDEX_ROW_HEIGHT + rowsHeight, lastRowBottom + MAX_HEIGHT_BELOW_ROWS);
  return {
    margin,
    servers,
    rows,
    ...columnLayout,
    showsCommands: hasRoomForCommands(scene, columnLayout.columns, rows),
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

function hasRoomForCommands({ logs, servers }: Scene, columns: LogColumns, { cellHeight }: LogRows): boolean {
  if (columns.cellWidth >= MIN_WIDTH_FOR_COMMANDS) return true;
  if (servers.length > COMFORTABLE_SERVER_COUNT) return false;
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
