import { sort } from 'd3';
import { memo, useEffect, useMemo } from 'react';
import type { Micros } from '../../../sim/state/types.ts';
import { actions, type Bookmark, useStore } from '../../store/index.ts';
import { type RovingCell, useRovingGrid } from '../../hooks/use-roving-grid.ts';
import { markLabel } from '../../components/timeline/TimelineHeader.tsx';
import { RowHeader, type ServerRows, scrollRows } from '../../components/timeline/server-rows.tsx';
import { commitsOf, marksOf, rowPieces, type TimelineTile } from '../../components/timeline/tiles.ts';
import { timelineText } from '../../components/timeline/text.ts';
import { type TimelineRing, useBranchBookmarks } from './overlays.tsx';
import lines from '../../components/timeline/shapes.module.css';
import styles from '../../components/timeline/Timeline.module.css';

/** So many commits of a server are walked one by one; while time goes on nobody walks far. */
const MOST_COMMITS = 150;
const MOST_WHILE_PLAYING = 12;

interface Props {
  readonly rows: ServerRows;
  readonly tiles: readonly TimelineTile[];
  readonly letters: boolean;
  /** Tells where the focus is, to be drawn on the strip. */
  readonly onRing: (ring: TimelineRing | null) => void;
}

/**
 * Names and focus for the timeline. Its row heads are seen; the cells, one for each piece of a row in view and for each
 * commit, are not: what they mean is drawn on the moving strip, and so is the focus ring. The first row holds the marks
 * of the header.
 */
export const TimelineGrid = memo(function TimelineGrid({ rows, tiles, letters, onRing }: Props) {
  const { layout, ids } = rows;
  const bookmarks = useBranchBookmarks();
  const most = useStore((state) => state.playing) ? MOST_WHILE_PLAYING : MOST_COMMITS;
  const cells = useMemo(
    () => [headerCells(tiles, bookmarks), ...ids.map((id) => serverCells(tiles, id, most))],
    [tiles, ids, bookmarks, most],
  );

  const choose = ({ row, column }: RovingCell) => {
    const cell = cells[row]?.[column - 1];
    const server = ids[row - 1];
    if (cell) cell.act();
    else if (server !== undefined) actions.select({ kind: 'server', server });
  };
  const { at, focused, gridProps, cellProps } = useRovingGrid(
    ids.length + 1,
    (row) => 1 + (cells[row]?.length ?? 0),
    (event, here) => {
      if (event.key === 'Enter' || event.key === ' ') {
        choose(here);
        return true;
      }
      if (event.key === 'ArrowDown' && here.row === ids.length && rows.above < rows.hidden) scrollRows(1, rows);
      else if (event.key === 'ArrowUp' && here.row === rows.pinned + 1 && rows.above > 0) scrollRows(-1, rows);
      else return false;
      return true;
    },
  );

  const cell = focused ? cells[at.row]?.[at.column - 1] : undefined;
  const ring = cell ? { key: 'focus', row: at.row - 1, at: cell.at, until: cell.until } : null;
  const ringText = JSON.stringify(ring);
  useEffect(() => onRing(JSON.parse(ringText) as TimelineRing | null), [ringText, onRing]);

  const named = (row: number) =>
    cells[row]?.map(({ key, name }, i) => (
      <span key={key} role="gridcell" className="visually-hidden" {...cellProps(row, i + 1)}>
        {name}
      </span>
    ));
  return (
    <div
      {...gridProps}
      role="grid"
      aria-label={timelineText.timeline}
      className={lines.grid}
      data-picture="heads"
      style={{ width: layout.gutter }}
    >
      <div role="row" className={lines.row} style={{ height: layout.header }}>
        <span role="rowheader" className={lines.rowHead} {...cellProps(0, 0)}>
          <span className="visually-hidden">{timelineText.marks}</span>
          {rows.hidden > 0 && (
            <span className={styles.count} aria-hidden="true">
              {timelineText.shownOf(ids.length, ids.length + rows.hidden)}
            </span>
          )}
        </span>
        {named(0)}
      </div>
      {ids.map((id, i) => (
        <div key={id} role="row" className={lines.row} style={{ height: layout.row }}>
          <span
            role="rowheader"
            className={lines.rowHead}
            onClick={() => actions.select({ kind: 'server', server: id })}
            {...cellProps(i + 1, 0)}
          >
            <RowHeader id={id} small={layout.row < 30 || ids.length > 5} letters={letters} />
          </span>
          {named(i + 1)}
        </div>
      ))}
    </div>
  );
});

/** The cells of the timeline's grid: what each is called, where it lies, and what it leads to. */
interface GridCell {
  readonly key: string;
  readonly name: string;
  readonly at: Micros;
  /** Of what lasts: where it ends. */
  readonly until?: Micros;
  readonly act: () => void;
}

/** Above the rows: marks, then the reader's own. */
const headerCells = (tiles: readonly TimelineTile[], bookmarks: readonly Bookmark[]): readonly GridCell[] => [
  ...marksOf(tiles).map((mark, i) => ({
    key: `mark ${i}`,
    name: timelineText.mark(markLabel(mark), mark.at),
    at: mark.at,
    act: () => actions.seekEvent(mark.event),
  })),
  ...bookmarks.map(({ id, note, moment }) => ({
    key: `bookmark ${id}`,
    name: timelineText.bookmark(note, moment.now),
    at: moment.now,
    act: () => actions.goToBookmark(id),
  })),
];

/** One server's life, and in the order of time what it committed: the newest `most` of it. */
function serverCells(tiles: readonly TimelineTile[], id: number, most: number): readonly GridCell[] {
  const [from, to] = [tiles[0]?.from ?? 0, tiles.at(-1)?.to ?? 0];
  const pieces = rowPieces(tiles, id);
  const life = pieces.map(({ role, status, term, at }, i) => ({
    key: `piece ${at}`,
    name: timelineText.piece(id, role, status, term, at),
    at: Math.max(at, from),
    until: pieces[i + 1]?.at ?? to,
    act: () => {
      actions.select({ kind: 'server', server: id });
      actions.seek(at);
    },
  }));
  const commits = commitsOf(tiles)
    .filter(({ server }) => server === id)
    .slice(-most)
    .map(({ event, index, at }) => ({
      key: `commit ${event}`,
      name: timelineText.commit(id, index, at),
      at,
      act: () => actions.seekEvent(event),
    }));
  return sort<GridCell>([...life, ...commits], (a, b) => a.at - b.at);
}
