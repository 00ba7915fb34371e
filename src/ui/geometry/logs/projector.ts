/** The rows, the columns and the text size of the log table in a presentation. All lengths are in pixels. */
import type { LogWindowData } from './cells.ts';
import { type LogColumns, logColumns } from './columns.ts';
import { type LogRowLayout, centeredRow } from './rows.ts';

const ROW_HEIGHT = { min: 20, max: 52, scrolling: 26 };
const CELL_SHARE_OF_ROW = 0.76;
/** The text grows with taller cells, so that with five servers, term numbers are about 48 px tall at 1080p. */
const UNSCALED_CELL_HEIGHT = 24;

/** Rows that don't fit at their minimum height scroll. */
export function projectorLogRows(availableHeight: number, serverCount: number): LogRowLayout {
  const heightPerServer = Math.floor(availableHeight / Math.max(1, serverCount));
  const rowHeight = heightPerServer < ROW_HEIGHT.min ? ROW_HEIGHT.scrolling : Math.min(ROW_HEIGHT.max, heightPerServer);
  return centeredRow(rowHeight, Math.round(CELL_SHARE_OF_ROW * rowHeight));
}

/**
 * Shrinks the text until the entries' commands fit. If they don't fit at any size, the cells show only terms, or with
 * `keepsCommands` the logs scroll.
 */
export function projectorLogColumns(
  availableWidth: number,
  window: LogWindowData,
  { cellHeight, keepsCommands }: { readonly cellHeight: number; readonly keepsCommands: boolean },
): { readonly textScale: number; readonly layout: LogColumns } {
  const largestScale = Math.max(1, cellHeight / UNSCALED_CELL_HEIGHT);
  for (const scale of [largestScale, (largestScale + 1) / 2, 1]) {
    const layout = logColumns(availableWidth, window, { commands: 'ifAllFit', scale });
    if (!layout.termsOnly) return { textScale: scale, layout };
  }
  const commands = keepsCommands ? 'always' : 'never';
  return { textScale: largestScale, layout: logColumns(availableWidth, window, { commands, scale: largestScale }) };
}
