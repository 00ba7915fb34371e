/** The layout of several clients as a list, on the right of the cluster view or at the bottom of a narrow one. */
import { range } from 'd3';
import type { ClientPlacement } from './client-placement.ts';
import { type Box, boxCenter } from '../plane.ts';

export interface ClientListLayout {
  readonly places: readonly ClientPlacement[];
  /** The part of the frame that remains for the servers. */
  readonly rest: Box;
}

const MARGIN = 6;
/** The smallest space for one client, which fits its token but no label. */
const CELL = { width: 37, height: 24 };
const TOKEN = 40;
const WITH_LABEL = 172;
const MIN_WITH_LABEL = 120;
const MAX_ROW_HEIGHT = 48;
const TWO_LINES = 40;
const NARROW_ROW = 28;
const MAX_LABELED_ROWS = 2;

/** The space to keep free above and below a short list, for partition captions. */
const CORNER = 80;

/** Lays out the list. If the status labels don't fit, only the clients' tokens are shown. */
export const layOutClientList = (count: number, frame: Box, compact: boolean): ClientListLayout =>
  compact ? atBottom(count, frame) : atRight(count, frame);

function atBottom(count: number, frame: Box): ClientListLayout {
  const room = frame.right - frame.left - 2 * MARGIN;
  const rowsOf = (cell: number) => Math.ceil(count / Math.max(1, Math.floor(room / cell)));
  const rows = rowsOf(rowsOf(MIN_WITH_LABEL) <= MAX_LABELED_ROWS ? MIN_WITH_LABEL : CELL.width);
  const columns = Math.ceil(count / rows);
  // Center a single client, because lines from the corner would run through the nearest server.
  const indent = count === 1 ? Math.floor((room - TOKEN) / 2) : 0;
  const width = Math.floor((room - indent) / columns);
  const top = frame.bottom - MARGIN - rows * NARROW_ROW;
  const places = range(count).map((i) => {
    const place = placeAt(
      i + 1,
      frame.left + MARGIN + indent + (i % columns) * width,
      top + Math.floor(i / columns) * NARROW_ROW,
      width,
      NARROW_ROW,
    );
    return { ...place, port: { x: boxCenter(place.token).x, y: place.token.top } };
  });
  return { places, rest: { ...frame, bottom: top } };
}

/** Spreads the clients from top to bottom, so that their message lines stay apart. */
function atRight(count: number, frame: Box): ClientListLayout {
  const room = frame.bottom - frame.top - 2 * MARGIN;
  const columns = Math.ceil(count / Math.max(1, Math.floor(room / CELL.height)));
  const rows = Math.ceil(count / columns);
  // Offset the second column by half a row, so that its lines pass between the first column's tokens.
  const lower = columns === 2 ? 0.5 : 0;
  const width = columns === 1 ? WITH_LABEL : CELL.width + MARGIN;
  const height = Math.min(MAX_ROW_HEIGHT, Math.floor(room / (rows + lower)));
  const corner = Math.min(CORNER, Math.floor((room - (rows + lower) * height) / 2));
  const pitch = Math.floor((room - 2 * corner - height) / Math.max(1, rows - 1 + lower));
  const left = frame.right - MARGIN - columns * width;
  const places = range(count).map((i) => {
    const place = placeAt(
      i + 1,
      left + (i % columns) * width,
      frame.top + MARGIN + corner + (Math.floor(i / columns) + (i % columns) * lower) * pitch,
      width,
      height,
    );
    return { ...place, port: { x: lower > 0 ? left : place.left, y: boxCenter(place).y } };
  });
  return { places, rest: { ...frame, right: left } };
}

function placeAt(id: number, left: number, top: number, width: number, height: number): ClientPlacement {
  const lines = width < MIN_WITH_LABEL ? 0 : height < TWO_LINES ? 1 : 2;
  const inset = Math.max(2, (height - 30) / 2);
  const token = { left, right: left + Math.min(TOKEN, width - 4), top: top + inset, bottom: top + height - inset };
  return { id, left, top, right: left + width, bottom: top + height, token, lines };
}
