/** Draws the end of a log in a sequence figure, with the still picture's entries and marks. */
import { formatEntryRange } from '#narration/core/numbers.ts';
import type { Index } from '#raft/core/ids.ts';
import type { Cell, LogEnd } from '../story/types.ts';
import type { Coloring } from './glyphs.ts';
import { at, type Block, boxAt, inLines, type Shape, stack } from './shapes.ts';
import { drawEntry, leastEntryWidth, snapshotShapes } from './still/entry.ts';
import { markShapes } from './still/log-marks.ts';
import { BOLD, MUTED, textLine } from './text.ts';

export interface LogStyle {
  readonly coloring: Coloring;
  /** The cells that show their commands. */
  readonly labels: readonly Cell['label'][];
  /** A wider log takes several lines. */
  readonly lineWidth: number;
  readonly omitsContext?: boolean;
  /** Puts each term above its command. */
  readonly isStacked?: boolean;
  /** Saves width at the cost of height: notes and tags take more lines too. */
  readonly isNarrow?: boolean;
}

export const cellHeightOf = ({ isStacked }: LogStyle): number => (isStacked ? 32 : 19);

const INDEX_HEIGHT = 15;
const QUIET_WIDTH = 7;
const MIN_WIDTH = 15;
const CELL_GAP = 2;
const BAR_ROOM = 4;
const RING_ROOM = 3.5;

function cellBlock(cell: Cell, style: LogStyle, isDeleted = false): Block {
  const { coloring, labels, isStacked = false } = style;
  const height = cellHeightOf(style);
  const { term, text, look, label } = cell;
  if (look === 'snapshot') {
    const title = style.isNarrow ? 'snap.' : 'snapshot';
    const size = { width: textLine(title, BOLD).width + 10, height };
    return { ...size, shapes: snapshotShapes({ index: cell.index, titles: [title], details: [] }, size) };
  }
  const givesWay = isStacked && cell.kind === 'housekeeping' && label !== 'named';
  const command = labels.includes(label) && !givesWay ? text : '';
  const least = leastEntryWidth(term, command, height, 'numbers');
  const width = label === 'none' ? QUIET_WIDTH : Math.max(MIN_WIDTH, least + (isDeleted ? 12 : 3));
  return drawEntry(
    { ...cell, texts: [command], look: isDeleted ? 'deleted' : look, wasCommitted: look === 'committed' },
    { width, height },
    { coloring, terms: 'numbers' },
  );
}

interface Decorations {
  readonly index?: string;
  readonly isRinged?: boolean;
  readonly hasBarBefore?: boolean;
  readonly hasBarAfter?: boolean;
}

/** Puts the index above a box, and makes room for the marks around it. */
function decorated(block: Block, { index = '', isRinged, hasBarBefore, hasBarAfter }: Decorations): Block {
  const number = textLine(index, MUTED);
  const ringRoom = isRinged ? RING_ROOM : 0;
  const left = hasBarBefore ? BAR_ROOM + CELL_GAP : 0;
  const width = Math.max(block.width + 2 * ringRoom, number.width + 2);
  const box = boxAt(left + (width - block.width) / 2, INDEX_HEIGHT, block);
  const barAt = (right: number): readonly Shape[] => markShapes('commitIndex', { ...box, right });
  return {
    width: left + width + (hasBarAfter ? BAR_ROOM : 0),
    height: box.bottom,
    shapes: [
      at(left + (width - number.width) / 2, -ringRoom, number),
      at(box.left, box.top, block),
      ...(isRinged ? markShapes('violation', box) : []),
      ...(hasBarBefore ? barAt(1) : []),
      ...(hasBarAfter ? barAt(left + width + 1.5) : []),
    ],
  };
}

export function logBlock(
  { cells: all, firstNeeded, commitIndex }: LogEnd,
  style: LogStyle,
  ringedIndex?: Index,
): Block {
  const cells = all.filter(({ index }) => !style.omitsContext || index >= firstNeeded);
  if (cells.length === 0) return textLine('empty log', MUTED);
  const hiddenCount = cells[0]!.look === 'snapshot' ? 0 : cells[0]!.index - 1;
  const blocks = cells.map((cell, i) =>
    decorated(cellBlock(cell, style), {
      index: cell.label === 'none' ? '' : cell.look === 'snapshot' ? formatEntryRange(cell.index) : String(cell.index),
      isRinged: cell.index === ringedIndex,
      hasBarBefore: i === 0 && commitIndex === hiddenCount,
      hasBarAfter: cell.index === commitIndex,
    }),
  );
  const ellipsis = { ...textLine('…', MUTED), height: cellHeightOf(style) };
  const hidesBar = commitIndex !== undefined && commitIndex < hiddenCount;
  if (hidesBar || (hiddenCount > 0 && !style.isNarrow)) blocks.unshift(decorated(ellipsis, { hasBarBefore: hidesBar }));
  if (hidesBar && commitIndex > 0 && !style.isNarrow) blocks.unshift(decorated(ellipsis, {}));
  return stack(inLines(blocks, style.lineWidth, CELL_GAP), 3, 'middle');
}

/** The word "loses", and the deleted entries. */
export function lossBlock(cells: readonly Cell[], style: LogStyle): Block {
  const blocks = [textLine('loses', { color: 'danger' }), ...cells.map((cell) => cellBlock(cell, style, true))];
  return stack(inLines(blocks, style.lineWidth, 4), 2, 'middle');
}
