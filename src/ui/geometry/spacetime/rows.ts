import { CLIENT_ENDPOINT } from '../server-ids.ts';

/** The row heights and shape sizes of the space-time diagram, in pixels. */
export interface DiagramLayout {
  /** The height above the first row, which holds the time labels and the label of the current time. */
  readonly headerHeight: number;
  readonly rowHeight: number;
  /** The width of the column of servers to the left of the plot. */
  readonly gutterWidth: number;
  /** The height of a client's row. One such row is always reserved at the bottom, even before a client appears. */
  readonly clientRowHeight: number;
  /** The clients that get a row with a bar for each operation. Empty if the run has one client that never reads. */
  readonly clients: readonly number[];
  /** The total height of the header and all rows. */
  readonly height: number;
  /** Half the height of the symbol that represents a message. */
  readonly glyphHalfHeight: number;
  /** The radius of the circle that shows a term's number. */
  readonly bulletRadius: number;
  /** The radius of a server's symbol in the gutter. */
  readonly serverRadius: number;
  /** The thickness of a server's line while the server has each role. */
  readonly leaderThickness: number;
  readonly candidateThickness: number;
  readonly followerThickness: number;
}

/** A placeholder server id for the client's row. */
export const CLIENT_ROW_ID = CLIENT_ENDPOINT;

const MAX_ROW_HEIGHT = 108;
/** Above this height, rows may grow taller, so that they fill the screen. */
const TALL_VIEW_HEIGHT = 780;
const TALL_VIEW_ROW_HEIGHT = 132;
const MIN_ROW_HEIGHT = 24;
/** A gutter up to this width has room only for the servers' symbols. */
export const MAX_COMPACT_GUTTER_WIDTH = 80;
const CLIENT_ROW_HEIGHT = 36;
const SMALL_CLIENT_ROW_HEIGHT = 32;

/**
 * Fits the header and the rows into `height`. If the rows don't fit at their minimum height, the result is taller and
 * the diagram scrolls.
 */
export function diagramLayout(
  serverCount: number,
  height: number,
  compact: boolean,
  clients: readonly number[] = [],
): DiagramLayout {
  const header = compact ? 48 : 62;
  const clientRow = compact ? SMALL_CLIENT_ROW_HEIGHT : CLIENT_ROW_HEIGHT;
  const clientRowsHeight = clientRow * Math.max(1, clients.length);
  const row = Math.max(
    MIN_ROW_HEIGHT,
    Math.min(
      height > TALL_VIEW_HEIGHT ? TALL_VIEW_ROW_HEIGHT : MAX_ROW_HEIGHT,
      Math.floor((height - header - clientRowsHeight) / Math.max(1, serverCount)),
    ),
  );
  const gutter = compact ? 52 : 112;
  return {
    headerHeight: header,
    rowHeight: row,
    gutterWidth: gutter,
    clientRowHeight: clientRow,
    clients,
    height: header + row * Math.max(1, serverCount) + clientRowsHeight,
    // The smallest glyph still has room for an entry count in 13 px type.
    glyphHalfHeight: Math.max(10.4, Math.min(13, row * 0.17)),
    bulletRadius: Math.max(9.5, Math.min(15, row * 0.2)),
    // A candidate's outline is 1.45 times as wide as a follower's, and must still fit in the gutter.
    serverRadius: Math.max(9, Math.min(22, row * 0.33, (gutter / 2 - 2) / 1.45)),
    leaderThickness: Math.round(row * 0.34),
    candidateThickness: Math.round(row * 0.26),
    followerThickness: Math.max(2.6, Math.round(row * 0.9) / 10),
  };
}

/** Returns the y of the client's line, which is below the server rows and leaves room for labels underneath. */
export const clientLineY = (
  { rowHeight, clientRowHeight }: Pick<DiagramLayout, 'rowHeight' | 'clientRowHeight'>,
  serverCount: number,
): number => serverCount * rowHeight + clientRowHeight / 3;

/** Returns how many clients get a row. Client rows take up to a third of the height. */
export const clientRowCount = (height: number, clientCount: number): number =>
  Math.min(clientCount, Math.max(2, Math.floor(height / 3 / CLIENT_ROW_HEIGHT)));

/**
 * Returns the y at which a client's messages start and end, which is the top of its bars. Returns undefined if the
 * client has no row.
 */
export function clientMessageY(layout: DiagramLayout, serverCount: number, client: number): number | undefined {
  const { clients, clientRowHeight, rowHeight } = layout;
  if (clients.length === 0) return clientLineY(layout, serverCount);
  return clients.includes(client)
    ? serverCount * rowHeight + (clients.indexOf(client) + 1 / 6) * clientRowHeight
    : undefined;
}

/** Returns the y of the middle of the row at a zero-based position, measured from the bottom of the header. */
export const diagramRowY = (position: number, rowHeight: number): number => (position + 0.5) * rowHeight;
