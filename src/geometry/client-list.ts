/** Clients for which there is no room around the ring stand in a list: at the right, or at the foot of a narrow stage. */
import { range } from 'd3';
import type { ClientPlace } from './client.ts';
import { type Box, middleOf } from './plane.ts';

export interface ClientList {
  readonly places: readonly ClientPlace[];
  /** What is left of the frame for the servers. */
  readonly rest: Box;
}

const MARGIN = 6;
/** The least that one of them takes: its token alone. */
const CELL = { width: 37, height: 24 };
const WITH_WORDS = 172;
const LEAST_WITH_WORDS = 120;
const HIGHEST_ROW = 48;
const TWO_LINES = 40;
const NARROW_ROW = 28;
const MOST_WORDY_ROWS = 2;

/** Where their words have no room, they fold to their tokens. */
export function listClients(count: number, frame: Box, compact: boolean): ClientList {
  const [width, height] = [frame.right - frame.left - 2 * MARGIN, frame.bottom - frame.top - 2 * MARGIN];
  if (compact) {
    const rowsOf = (cell: number) => Math.ceil(count / Math.max(1, Math.floor(width / cell)));
    const rows = rowsOf(rowsOf(LEAST_WITH_WORDS) <= MOST_WORDY_ROWS ? LEAST_WITH_WORDS : CELL.width);
    const top = frame.bottom - MARGIN - rows * NARROW_ROW;
    const columns = Math.ceil(count / rows);
    const first = { left: frame.left + MARGIN, top, width: width / columns, height: NARROW_ROW };
    return { places: grid(count, columns, first, compact), rest: { ...frame, bottom: top } };
  }
  const columns = Math.ceil(count / Math.max(1, Math.floor(height / CELL.height)));
  const rows = Math.ceil(count / columns);
  const cell = {
    width: columns === 1 ? WITH_WORDS : CELL.width + MARGIN,
    height: Math.min(HIGHEST_ROW, height / rows),
  };
  const left = frame.right - MARGIN - columns * cell.width;
  const top = frame.top + MARGIN + (height - rows * cell.height) / 2;
  return { places: grid(count, columns, { left, top, ...cell }, compact), rest: { ...frame, right: left } };
}

function grid(
  count: number,
  columns: number,
  first: Record<'left' | 'top' | 'width' | 'height', number>,
  isAtFoot: boolean,
): ClientPlace[] {
  const [width, height] = [Math.floor(first.width), Math.floor(first.height)];
  const lines = width < LEAST_WITH_WORDS ? 0 : height < TWO_LINES ? 1 : 2;
  const inset = Math.max(2, (height - 30) / 2);
  return range(count).map((i) => {
    const left = first.left + (i % columns) * width;
    const top = Math.floor(first.top) + Math.floor(i / columns) * height;
    const token = { left, right: left + Math.min(40, width - 4), top: top + inset, bottom: top + height - inset };
    const { x, y } = middleOf(token);
    const port = isAtFoot ? { x, y: token.top } : { x: left, y };
    return { id: i + 1, left, top, right: left + width, bottom: top + height, token, lines, port };
  });
}
