/** The rows that timeline and logs share: one row, one server, the same order and the same height (design §1, §2). */
import type { ServerId } from '../../raft/core/types.ts';

/**
 * The breakpoints of design §2; `short` is any page less than 640 px high, `low` a laptop's, where the cluster needs the height
 * of the timeline, `presentation` the picture in front of a class.
 */
export type ScreenClass = 'wide' | 'desktop' | 'low' | 'tablet' | 'phone' | 'short' | 'presentation';

export interface RowLayout {
  readonly screen: ScreenClass;
  /** Pixels per row. */
  readonly row: number;
  /** Pixels above the first row and below the last. */
  readonly header: number;
  readonly axis: number;
  /** Pixels left of the timeline for glyph and id. */
  readonly gutter: number;
  /** Rows that are seen at once. */
  readonly visible: number;
  /** Rows of clients below those of the servers, and the pixels of each. */
  readonly clients: number;
  readonly clientRow: number;
  /** header + visible rows + those of clients + axis. */
  readonly height: number;
  /** Pixels below the axis for the whole run. */
  readonly overview: number;
}

const SMALLEST_ROW = 26;
/** On a laptop, below so many pixels for all of the timeline. */
const SMALLEST_TIGHT_ROW = 22;
const TIGHT = 270;
/** With the transport, 52, the timeline is at most 332 px high; the whole run lies below it. */
const MOST_TIMELINE = 280;
const TABLET_TIMELINE = 218;
const PHONE_TIMELINE = 150;
/** The whole run is a slider under a finger there. */
const TOUCHED = 44;
const STRIP = 28;
const LOW_STRIP = 40;
/** Of the 540 px that a presentation is high before it is enlarged; nine rows are as low as their terms stay legible. */
const PROJECTOR_TIMELINE = 156;
const MAX_PROJECTOR_TIMELINE = 216;
const SMALLEST_PROJECTOR_ROW = 21;

/** From 560 px on a page that is wide enough has the same parts as a higher one; below, they take turns. */
const LOWEST_LAPTOP = 560;
/** Up to here the timeline of a laptop is a strip. */
const LOW = 730;
/** The cluster has so much before anything else grows; where the reader has unfolded the timeline, so much at least. */
const STAGE = 470;
const LEAST_STAGE = 320;
/** Transport, and the sign with one line or with two. */
const TRANSPORT = 52;
const HEADLINE = 56;
const FULL_HEADLINE = 80;
const FULL_HEADLINE_FROM = 800;
/** More than any timeline takes. */
const PLENTY = 320;

/** `unfolded`: the reader wants the rows of the timeline on a low page. */
export function screenClassOf(width: number, height: number, unfolded = false): ScreenClass {
  if (width >= 900 && height >= LOWEST_LAPTOP && height < LOW && !unfolded) return 'low';
  if (height < (width >= 900 ? LOWEST_LAPTOP : 640)) return 'short';
  if (width < 600) return 'phone';
  if (width < 900) return 'tablet';
  return width < 1800 ? 'desktop' : 'wide';
}

/** Pixels that the cluster leaves to timeline and whole run on a page so high. */
export function availableTimelineHeight(height: number): number {
  const sign = height < FULL_HEADLINE_FROM ? HEADLINE : FULL_HEADLINE;
  return Math.min(PLENTY, height - sign - TRANSPORT - (height < LOW ? LEAST_STAGE : STAGE));
}

/** How high the rows of a cluster are on a screen; `room` is what the cluster leaves them. */
export function rowLayout(servers: number, screen: ScreenClass, room = PLENTY, clientCount = 0): RowLayout {
  const alone = serverRows(servers, screen, room);
  if (clientCount === 0) return { ...alone, clients: 0, clientRow: 0 };
  const isRoomy = (screen === 'desktop' || screen === 'wide') && room >= TIGHT;
  const clients = clientCount <= NEVER_FOLDED ? clientCount : isRoomy ? MOST_CLIENTS : FEW_CLIENTS;
  const clientRow = isRoomy && clients < MOST_CLIENTS ? CLIENT_ROW : SMALL_CLIENT_ROW;
  // The servers move closer together before the cluster gives up any room.
  const { header, axis, visible } = alone;
  const least = Math.min(alone.row, isRoomy || visible === 1 ? SMALLEST_ROW : SMALLEST_TIGHT_ROW);
  const row = Math.max(least, alone.row - Math.ceil((clients * clientRow) / visible));
  return { ...alone, row, clients, clientRow, height: header + visible * row + clients * clientRow + axis };
}

/** Other clients are folded. Two rows hold a stale read and the write that it missed. */
const MOST_CLIENTS = 4;
const FEW_CLIENTS = 2;
const NEVER_FOLDED = 3;
const CLIENT_ROW = 36;
const SMALL_CLIENT_ROW = 27;

/** Pixels of all rows, of servers and clients. */
export const allRowsHeight = ({ height, header, axis }: RowLayout): number => height - header - axis;

type ServerRowSizes = Omit<RowLayout, 'clients' | 'clientRow'>;

function serverRows(servers: number, screen: ScreenClass, room: number): ServerRowSizes {
  const count = Math.max(1, servers);
  switch (screen) {
    case 'short':
    case 'low': {
      const row = screen === 'low' ? LOW_STRIP : STRIP;
      return { screen, row, header: 0, axis: 0, gutter: 96, visible: 1, height: row, overview: 0 };
    }
    case 'phone':
      return fitted(screen, count, 26, 26, { header: 20, axis: 0, gutter: 54, overview: TOUCHED }, PHONE_TIMELINE);
    case 'tablet':
      return fitted(
        screen,
        count,
        30,
        SMALLEST_ROW,
        { header: 26, axis: 27, gutter: 92, overview: TOUCHED },
        TABLET_TIMELINE,
      );
    case 'presentation':
      return fitted(
        screen,
        count,
        count <= 5 ? 34 : 26,
        SMALLEST_PROJECTOR_ROW,
        { header: 26, axis: 0, gutter: 92, overview: 0 },
        count <= 5 ? PROJECTOR_TIMELINE : MAX_PROJECTOR_TIMELINE,
      );
    case 'desktop':
    case 'wide': {
      const most = screen === 'wide' && count <= 5 ? 46 : 39;
      const roomy = { header: 26, axis: 27, gutter: 96, overview: 24 };
      if (count <= 5 && 77 + count * most <= room) return fitted(screen, count, most, SMALLEST_ROW, roomy, Infinity);
      const tight = { header: 22, axis: 22, gutter: count > 9 ? 112 : count > 5 ? 104 : 96, overview: 20 };
      const least = room < TIGHT ? SMALLEST_TIGHT_ROW : SMALLEST_ROW;
      const budget = Math.max(tight.header + tight.axis + 5 * least, Math.min(MOST_TIMELINE, room - tight.overview));
      return fitted(screen, count, most, least, tight, budget);
    }
  }
}

function fitted(
  screen: ScreenClass,
  count: number,
  most: number,
  least: number,
  around: Pick<RowLayout, 'header' | 'axis' | 'gutter' | 'overview'>,
  budget: number,
): ServerRowSizes {
  const room = budget - around.header - around.axis;
  const row = Math.max(least, Math.min(most, Math.floor(room / count)));
  const visible = Math.min(count, Math.floor(Math.max(room, row) / row));
  return { screen, row, ...around, visible, height: around.header + visible * row + around.axis };
}

/** Futures of the run above the timeline, one below the other; none while there is only one. */
export const BRANCH_HEIGHT = 28;
const MOST_BRANCHES = 4;

/** Pixels of the strip of branches: only where the frame is wide enough for it. */
export function branchesHeight(branches: number, screen: ScreenClass): number {
  const isShown = branches > 1 && (screen === 'desktop' || screen === 'wide');
  return isShown ? Math.min(MOST_BRANCHES, branches) * BRANCH_HEIGHT + 8 : 0;
}

interface RowServer {
  readonly id: ServerId;
  /** Leaders and candidates stay on top when not all rows fit. */
  readonly pinned: boolean;
}

/** The servers whose rows are seen, from the top; `first` counts the rows scrolled away. */
export function chooseVisibleRows(servers: readonly RowServer[], visible: number, first: number): readonly ServerId[] {
  const ids = (of: readonly RowServer[]) => of.map(({ id }) => id);
  if (servers.length <= visible) return ids(servers);
  // Even a cluster of candidates leaves rows to scroll through.
  const pinned = ids(servers.filter((server) => server.pinned)).slice(0, Math.max(1, visible - 2));
  const others = ids(servers).filter((id) => !pinned.includes(id));
  const room = visible - pinned.length;
  const from = Math.max(0, Math.min(first, others.length - room));
  return [...pinned, ...others.slice(from, from + room)];
}
