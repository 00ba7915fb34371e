/** How the rows of the space-time diagram share its height, and how thick lives are drawn in them (design §4.5). */
export interface DiagramLayout {
  /** Pixels above the first row: the times and the flag of now. */
  readonly header: number;
  readonly row: number;
  /** Pixels left of the plot for the servers themselves. */
  readonly gutter: number;
  /** Of the client's row, which is the last and has its room before it is there. */
  readonly clientRow: number;
  /** The clients whose history is drawn, each in such a row; none where a lone writer has it. */
  readonly clients: readonly number[];
  /** header + rows. */
  readonly height: number;
  /** Half the height of a message's box. */
  readonly unit: number;
  /** Of a term's bullet. */
  readonly bullet: number;
  /** Of a server in the gutter. */
  readonly token: number;
  readonly leader: number;
  readonly candidate: number;
  readonly follower: number;
}

/** Stands for the client where a server's id stands. */
export const CLIENT_ROW_ID = 0;

const MOST_ROW = 108;
/** On a tall screen rows need not stay at the top. */
const TALL = 780;
const TALL_ROW = 132;
const LEAST_ROW = 24;
const CLIENT_ROW = 36;
const SMALL_CLIENT_ROW = 32;

/** `height` is what there is for header and rows; more rows than fit are scrolled to. */
export function diagramLayout(
  servers: number,
  height: number,
  compact: boolean,
  clients: readonly number[] = [],
): DiagramLayout {
  const header = compact ? 48 : 62;
  const clientRow = compact ? SMALL_CLIENT_ROW : CLIENT_ROW;
  const below = clientRow * Math.max(1, clients.length);
  const row = Math.max(
    LEAST_ROW,
    Math.min(height > TALL ? TALL_ROW : MOST_ROW, Math.floor((height - header - below) / Math.max(1, servers))),
  );
  const gutter = compact ? 52 : 112;
  return {
    header,
    row,
    gutter,
    clientRow,
    clients,
    height: header + row * Math.max(1, servers) + below,
    unit: Math.max(9, Math.min(13, row * 0.17)),
    bullet: Math.max(9.5, Math.min(15, row * 0.2)),
    // A candidate's outline is 1.45 times as wide.
    token: Math.max(9, Math.min(22, row * 0.33, (gutter / 2 - 2) / 1.45)),
    leader: Math.round(row * 0.34),
    candidate: Math.round(row * 0.26),
    follower: Math.max(2.6, Math.round(row * 0.9) / 10),
  };
}

/** y of the client's line, below the rows of so many servers; below it is room for words. */
export const clientLineY = ({ row, clientRow }: Pick<DiagramLayout, 'row' | 'clientRow'>, servers: number): number =>
  servers * row + clientRow / 3;

/** How many clients get a row: they take up to a third of the height. */
export const clientRowCount = (height: number, clients: number): number =>
  Math.min(clients, Math.max(2, Math.floor(height / 3 / CLIENT_ROW)));

/** y at which the messages of a client begin and end: the top of its bars. Undefined while it is folded. */
export function clientMessageY(layout: DiagramLayout, servers: number, client: number): number | undefined {
  const { clients, clientRow, row } = layout;
  if (clients.length === 0) return clientLineY(layout, servers);
  return clients.includes(client) ? servers * row + (clients.indexOf(client) + 1 / 6) * clientRow : undefined;
}

/** y of the middle of a row that is the i-th from the top, below the header. */
export const diagramRowY = (place: number, row: number): number => (place + 0.5) * row;
