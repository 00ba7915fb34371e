/** The row layout of the log table. Rows share the available height, and a shorter row shows less detail. */

export interface LogRowLayout {
  readonly rowHeight: number;
  /** The distance from the top of a row to the top of its cells. */
  readonly cellTop: number;
  readonly cellHeight: number;
  /** Whether a cell is tall enough to show the command below the term. */
  readonly showsCommandBelowTerm: boolean;
}

/** All lengths are in pixels. Below the minimum row height, the rows scroll. */
const ROW_HEIGHT = { min: 22, scrolling: 28, max: 76 };
/** A row uses the first style whose `minRowHeight` it reaches. */
const ROW_STYLES = [
  { minRowHeight: 54, cellTop: 6, heightAroundCells: 20, maxCellHeight: 48, isStacked: true },
  { minRowHeight: 40, cellTop: 3, heightAroundCells: 17, maxCellHeight: 32, isStacked: false },
  { minRowHeight: 32, cellTop: 2, heightAroundCells: 8, maxCellHeight: 28, isStacked: false },
  { minRowHeight: 0, cellTop: 2, heightAroundCells: 4, maxCellHeight: 26, isStacked: false },
];

export function logRows(availableHeight: number, serverCount: number): LogRowLayout {
  const sharedHeight = Math.floor(availableHeight / Math.max(1, serverCount));
  // Rows that scroll anyway don't need to be cramped.
  const rowHeight = sharedHeight < ROW_HEIGHT.min ? ROW_HEIGHT.scrolling : Math.min(ROW_HEIGHT.max, sharedHeight);
  const { cellTop, heightAroundCells, maxCellHeight, isStacked } = ROW_STYLES.find(
    (style) => rowHeight >= style.minRowHeight,
  )!;
  return {
    rowHeight,
    cellTop,
    cellHeight: Math.min(maxCellHeight, rowHeight - heightAroundCells),
    showsCommandBelowTerm: isStacked,
  };
}

/** Returns the free height below a row's cells, where markers such as nextIndex go. */
export const spaceBelowCells = ({ rowHeight, cellTop, cellHeight }: LogRowLayout): number =>
  rowHeight - cellTop - cellHeight;

/** Returns a row whose cells are slightly above center, to leave room for the line that marks the applied entries. */
export const centeredRow = (rowHeight: number, cellHeight: number): LogRowLayout => ({
  rowHeight,
  cellTop: (rowHeight - cellHeight) / 2 - 2.5,
  cellHeight,
  showsCommandBelowTerm: false,
});
