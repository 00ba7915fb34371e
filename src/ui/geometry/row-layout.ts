/**
 * Computes the rows that the timeline and the logs share. Each server has one row, with the same position and height in
 * both views.
 */
import type { ServerId } from '../../raft/core/types.ts';

/**
 * The layout breakpoints. 'low' is a small laptop, where the timeline collapses to leave room for the cluster view.
 * 'short' is even less tall, such as a phone in landscape. 'presentation' is the projector view.
 */
export type ScreenClass = 'wide' | 'desktop' | 'low' | 'tablet' | 'phone' | 'short' | 'presentation';

export interface RowLayout {
  readonly screen: ScreenClass;
  /** The height of a row. All lengths here are in pixels. */
  readonly rowHeight: number;
  /** The height of the header above the rows. `axisHeight` is the height of the time axis below them. */
  readonly headerHeight: number;
  readonly axisHeight: number;
  /** The width of the column of row headers to the left of the timeline. */
  readonly gutterWidth: number;
  /** The number of server rows that are visible at a time. */
  readonly visibleRowCount: number;
  /** The number of client rows below the server rows. `clientRowHeight` is the height of each. */
  readonly clientRowCount: number;
  readonly clientRowHeight: number;
  /** The total height of the header, the visible server rows, the client rows and the axis. */
  readonly height: number;
  /** The height of the overview of the whole run, below the axis. */
  readonly overviewHeight: number;
}

const MIN_ROW_HEIGHT = 26;
/** The minimum row height when the timeline has less than `TIGHT_HEIGHT` pixels, as on a laptop. */
const MIN_TIGHT_ROW_HEIGHT = 22;
const TIGHT_HEIGHT = 270;
/** The maximum height of the timeline, not counting the playback controls or the overview. */
const MAX_TIMELINE_HEIGHT = 280;
const TABLET_HEIGHT = 218;
const PHONE_HEIGHT = 150;
/** On touch screens, the overview must be tall enough to drag with a finger. */
const TOUCH_OVERVIEW_HEIGHT = 44;
const STRIP_HEIGHT = 28;
const LOW_STRIP_HEIGHT = 40;
/**
 * These heights refer to a presentation's 540 px layout, before it is scaled up. The smallest row keeps term numbers
 * legible with nine servers.
 */
const PROJECTOR_TIMELINE_HEIGHT = 156;
const MAX_PROJECTOR_TIMELINE_HEIGHT = 216;
const MIN_PROJECTOR_ROW_HEIGHT = 21;

/** From this height on, a wide page shows all views together. On a shorter page, the user switches between them. */
const MIN_LAPTOP_HEIGHT = 560;
/** Below this page height, a laptop's timeline collapses to a strip. */
const LOW_SCREEN_HEIGHT = 730;
/**
 * The cluster view gets this height before the timeline grows. If the user expands the timeline on a small laptop, the
 * cluster view can shrink to `MIN_STAGE_HEIGHT`.
 */
const STAGE_HEIGHT = 470;
const MIN_STAGE_HEIGHT = 320;
/** The heights of the playback controls, and of the compact and full headline bars. */
const PLAYBACK_CONTROLS_HEIGHT = 52;
const COMPACT_HEADLINE_HEIGHT = 56;
const FULL_HEADLINE_HEIGHT = 80;
const FULL_HEADLINE_MIN_PAGE_HEIGHT = 800;
/** This is more height than any timeline needs. */
const AMPLE_HEIGHT = 320;

/** Classifies a page size. `isExpanded` is whether the user has expanded the timeline on a small laptop. */
export function screenClassOf(width: number, height: number, isExpanded = false): ScreenClass {
  if (width >= 900 && height >= MIN_LAPTOP_HEIGHT && height < LOW_SCREEN_HEIGHT && !isExpanded) return 'low';
  if (height < (width >= 900 ? MIN_LAPTOP_HEIGHT : 640)) return 'short';
  if (width < 600) return 'phone';
  if (width < 900) return 'tablet';
  return width < 1800 ? 'desktop' : 'wide';
}

/** Returns the height that is left for the timeline and its overview on a page of the given height. */
export function availableTimelineHeight(height: number): number {
  const headline = height < FULL_HEADLINE_MIN_PAGE_HEIGHT ? COMPACT_HEADLINE_HEIGHT : FULL_HEADLINE_HEIGHT;
  return Math.min(
    AMPLE_HEIGHT,
    height - headline - PLAYBACK_CONTROLS_HEIGHT - (height < LOW_SCREEN_HEIGHT ? MIN_STAGE_HEIGHT : STAGE_HEIGHT),
  );
}

/** Computes the rows for a cluster. */
export function rowLayout(
  serverCount: number,
  screen: ScreenClass,
  availableHeight = AMPLE_HEIGHT,
  clientCount = 0,
): RowLayout {
  const withoutClients = serverRows(serverCount, screen, availableHeight);
  if (clientCount === 0) return { ...withoutClients, clientRowCount: 0, clientRowHeight: 0 };
  const isRoomy = (screen === 'desktop' || screen === 'wide') && availableHeight >= TIGHT_HEIGHT;
  const clients = clientCount <= MAX_CLIENTS_ALWAYS_SHOWN ? clientCount : isRoomy ? MAX_CLIENT_ROWS : TIGHT_CLIENT_ROWS;
  const clientRow = isRoomy && clients < MAX_CLIENT_ROWS ? CLIENT_ROW_HEIGHT : SMALL_CLIENT_ROW_HEIGHT;
  // Shrink the server rows before taking any height from the cluster view.
  const { headerHeight, axisHeight, visibleRowCount } = withoutClients;
  const minRow = Math.min(
    withoutClients.rowHeight,
    isRoomy || visibleRowCount === 1 ? MIN_ROW_HEIGHT : MIN_TIGHT_ROW_HEIGHT,
  );
  const rowHeight = Math.max(minRow, withoutClients.rowHeight - Math.ceil((clients * clientRow) / visibleRowCount));
  return {
    ...withoutClients,
    rowHeight,
    clientRowCount: clients,
    clientRowHeight: clientRow,
    height: headerHeight + visibleRowCount * rowHeight + clients * clientRow + axisHeight,
  };
}

/**
 * The number of client rows with and without ample room. Other clients are hidden. Two rows are enough for a stale read
 * and the write that it missed.
 */
const MAX_CLIENT_ROWS = 4;
const TIGHT_CLIENT_ROWS = 2;
const MAX_CLIENTS_ALWAYS_SHOWN = 3;
const CLIENT_ROW_HEIGHT = 36;
const SMALL_CLIENT_ROW_HEIGHT = 27;

/** Returns the combined height of the server rows and the client rows. */
export const allRowsHeight = ({ height, headerHeight, axisHeight }: RowLayout): number =>
  height - headerHeight - axisHeight;

type ServerRowSizes = Omit<RowLayout, 'clientRowCount' | 'clientRowHeight'>;

function serverRows(serverCount: number, screen: ScreenClass, availableHeight: number): ServerRowSizes {
  const count = Math.max(1, serverCount);
  switch (screen) {
    case 'short':
    case 'low': {
      const rowHeight = screen === 'low' ? LOW_STRIP_HEIGHT : STRIP_HEIGHT;
      return {
        screen,
        rowHeight,
        headerHeight: 0,
        axisHeight: 0,
        gutterWidth: 96,
        visibleRowCount: 1,
        height: rowHeight,
        overviewHeight: 0,
      };
    }
    case 'phone':
      return fitRows(
        screen,
        count,
        26,
        26,
        { headerHeight: 20, axisHeight: 0, gutterWidth: 54, overviewHeight: TOUCH_OVERVIEW_HEIGHT },
        PHONE_HEIGHT,
      );
    case 'tablet':
      return fitRows(
        screen,
        count,
        30,
        MIN_ROW_HEIGHT,
        { headerHeight: 26, axisHeight: 27, gutterWidth: 92, overviewHeight: TOUCH_OVERVIEW_HEIGHT },
        TABLET_HEIGHT,
      );
    case 'presentation':
      return fitRows(
        screen,
        count,
        count <= 5 ? 34 : 26,
        MIN_PROJECTOR_ROW_HEIGHT,
        { headerHeight: 26, axisHeight: 0, gutterWidth: 92, overviewHeight: 0 },
        count <= 5 ? PROJECTOR_TIMELINE_HEIGHT : MAX_PROJECTOR_TIMELINE_HEIGHT,
      );
    case 'desktop':
    case 'wide': {
      const maxRow = screen === 'wide' && count <= 5 ? 46 : 39;
      const roomyMargins = { headerHeight: 26, axisHeight: 27, gutterWidth: 96, overviewHeight: 24 };
      const roomyMarginHeight = roomyMargins.headerHeight + roomyMargins.axisHeight + roomyMargins.overviewHeight;
      if (count <= 5 && roomyMarginHeight + count * maxRow <= availableHeight)
        return fitRows(screen, count, maxRow, MIN_ROW_HEIGHT, roomyMargins, Infinity);
      const tightMargins = {
        headerHeight: 22,
        axisHeight: 22,
        gutterWidth: count > 9 ? 112 : count > 5 ? 104 : 96,
        overviewHeight: 20,
      };
      const minRow = availableHeight < TIGHT_HEIGHT ? MIN_TIGHT_ROW_HEIGHT : MIN_ROW_HEIGHT;
      const budget = Math.max(
        tightMargins.headerHeight + tightMargins.axisHeight + 5 * minRow,
        Math.min(MAX_TIMELINE_HEIGHT, availableHeight - tightMargins.overviewHeight),
      );
      return fitRows(screen, count, maxRow, minRow, tightMargins, budget);
    }
  }
}

function fitRows(
  screen: ScreenClass,
  count: number,
  maxRow: number,
  minRow: number,
  margins: Pick<RowLayout, 'headerHeight' | 'axisHeight' | 'gutterWidth' | 'overviewHeight'>,
  budget: number,
): ServerRowSizes {
  const room = budget - margins.headerHeight - margins.axisHeight;
  const rowHeight = Math.max(minRow, Math.min(maxRow, Math.floor(room / count)));
  const visibleRowCount = Math.min(count, Math.floor(Math.max(room, rowHeight) / rowHeight));
  return {
    screen,
    rowHeight,
    ...margins,
    visibleRowCount,
    height: margins.headerHeight + visibleRowCount * rowHeight + margins.axisHeight,
  };
}

/** The height of one branch in the list above the timeline. */
export const BRANCH_HEIGHT = 28;
const MAX_BRANCHES = 4;

/**
 * Returns the height of the branch list. The list is shown only on large screens, and only if the run has several
 * branches.
 */
export function branchListHeight(branchCount: number, screen: ScreenClass): number {
  const isShown = branchCount > 1 && (screen === 'desktop' || screen === 'wide');
  return isShown ? Math.min(MAX_BRANCHES, branchCount) * BRANCH_HEIGHT + 8 : 0;
}

interface RowServer {
  readonly id: ServerId;
  /** Whether the row stays at the top when not all rows fit. This is set for leaders and candidates. */
  readonly isPinned: boolean;
}

/**
 * Returns the servers that have a visible row, from top to bottom. `scrollOffset` is the number of rows scrolled off the top.
 */
export function chooseVisibleRows(
  servers: readonly RowServer[],
  visibleRowCount: number,
  scrollOffset: number,
): readonly ServerId[] {
  const ids = (list: readonly RowServer[]) => list.map(({ id }) => id);
  if (servers.length <= visibleRowCount) return ids(servers);
  // Keep some rows scrollable, even if every server is a candidate.
  const pinned = ids(servers.filter((server) => server.isPinned)).slice(0, Math.max(1, visibleRowCount - 2));
  const scrollableIds = ids(servers).filter((id) => !pinned.includes(id));
  const room = visibleRowCount - pinned.length;
  const from = Math.max(0, Math.min(scrollOffset, scrollableIds.length - room));
  return [...pinned, ...scrollableIds.slice(from, from + room)];
}
