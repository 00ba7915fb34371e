import { bisector, least, range } from 'd3';
import { memo, useEffect, useMemo } from 'react';
import { RoleShape } from '../../kit/glyphs/index.ts';
import { termColorSlot } from '../../kit/term-colors.ts';
import { isKeyEvent } from '../../geometry/spacetime/event-marks.ts';
import { CLIENT_ROW_ID, type DiagramLayout } from '../../geometry/spacetime/rows.ts';
import { plainText, sentenceOf, spokenSentence } from '../../../narration/index.ts';
import { actions, type TimelineEvent, type Selection, useStore } from '../../store/index.ts';
import { type RovingCell, useSparseRovingGrid } from '../../hooks/use-roving-grid.ts';
import { useRowHeader } from '../../components/timeline/server-rows.tsx';
import { timelineText } from '../../components/timeline/text.ts';
import { ClientRowLabel } from './ClientRow.tsx';
import type { SpaceTimeData, DiagramEvent } from './diagram.ts';
import { bringIntoView, holdWindow, panBy, visibleWindow } from '../../store/viewports/space-time.ts';
import { windowRange } from '../../geometry/spacetime/window.ts';
import lines from '../../components/timeline/shapes.module.css';
import styles from './SpaceTime.module.css';
import { useEventRows } from './use-causal-chain.ts';
import { spaceTimeText } from './text.ts';

interface Props {
  readonly diagram: SpaceTimeData;
  /** Of servers, and `CLIENT_ROW_ID` when it has a row. */
  readonly ids: readonly number[];
  readonly layout: DiagramLayout;
  /** The sides of a partition cannot be hatched. */
  readonly letters: boolean;
  /** Tells where the focus is, to be drawn. */
  readonly onRing: (ring: DiagramEvent | null) => void;
}

/** More events in a row than this are not walked one by one: the telling ones are. */
const MOST_CELLS = 150;
/** While time goes on nobody walks far. */
const MOST_WHILE_PLAYING = 24;
/** Of so many events on either side of the focus the sentence is fetched before it is needed. */
const AHEAD = 3;
/** A cell's row is its server, its column its event; this one is the server itself, at the head of its row. */
const HEAD = -1;

const byEvent = bisector((dot: TimelineEvent) => dot.event);

/**
 * Names and focus of the diagram: a grid with one tab stop, a row for each server with a cell for each event in view.
 * Left and right go by event, up and down to the event of the next row that is nearest in time.
 */
export const EventGrid = memo(function EventGrid({ diagram, ids, layout, letters, onRing }: Props) {
  const selected = useStore((state) => (state.selection.kind === 'event' ? state.selection.event : -1));
  const most = useStore((state) => state.playing) ? MOST_WHILE_PLAYING : MOST_CELLS;
  const rows = useMemo(() => cellsOf(diagram.dots, ids, most), [diagram, ids, most]);
  const { focused, gridProps, cellProps, ...roving } = useSparseRovingGrid(
    (wanted) => nearestCell(wanted, rows, ids),
    ({ key }, from) => press(key, from, rows, ids),
  );
  const here = roving.at;
  const cells = rows.get(here.row) ?? [];
  const place = byEvent.left(cells, here.column);
  const near =
    here.column === HEAD ? [] : range(place - AHEAD, place + AHEAD + 1).flatMap((i) => cells[i]?.event ?? []);
  const known = useEventRows(focused ? near : []);

  const at = cells[place]?.event === here.column ? cells[place]!.at : null;
  useEffect(() => onRing(focused && at !== null ? { server: here.row, at } : null), [focused, at, here.row, onRing]);

  const name = (dot: TimelineEvent): string => {
    const row = known.get(dot.event);
    return row
      ? spaceTimeText.told(plainText(spokenSentence(sentenceOf(row))), row.at)
      : spaceTimeText.event(dot.event, dot.server, dot.at);
  };
  return (
    <div
      {...gridProps}
      role="grid"
      aria-label={spaceTimeText.grid}
      className={lines.grid}
      style={{ width: layout.gutter, paddingTop: layout.header }}
    >
      {ids.map((id) => (
        <div
          key={id}
          role="row"
          className={lines.row}
          style={{ height: id === CLIENT_ROW_ID ? layout.clientRow : layout.row }}
        >
          <span
            role="rowheader"
            className={lines.rowHead}
            onClick={() => actions.select(selectionOf(id))}
            {...cellProps(id, HEAD)}
          >
            {id === CLIENT_ROW_ID ? (
              <ClientRowLabel layout={layout} />
            ) : (
              <Head id={id} layout={layout} letters={letters} />
            )}
          </span>
          {(rows.get(id) ?? []).map((dot) => (
            <span
              key={dot.event}
              role="gridcell"
              className="visually-hidden"
              aria-selected={dot.event === selected}
              onClick={() => actions.select({ kind: 'event', event: dot.event })}
              {...cellProps(id, dot.event)}
            >
              {name(dot)}
            </span>
          ))}
        </div>
      ))}
    </div>
  );
});

const selectionOf = (row: number): Selection =>
  row === CLIENT_ROW_ID ? { kind: 'client', client: 1 } : { kind: 'server', server: row };

type Rows = ReadonlyMap<number, readonly TimelineEvent[]>;

function cellsOf(dots: readonly TimelineEvent[], ids: readonly number[], most: number): Rows {
  const few = (own: readonly TimelineEvent[]) => (own.length <= most ? own : own.filter(isKeyEvent).slice(-most));
  return new Map(ids.map((id) => [id, few(dots.filter(({ server }) => server === id))]));
}

/** What has gone from view gives the focus to the event that is nearest, or to its row's head. */
function nearestCell({ row: server, column }: RovingCell, rows: Rows, ids: readonly number[]): RovingCell {
  const row = rows.has(server) ? server : (ids[0] ?? 1);
  const cells = rows.get(row) ?? [];
  if (column === HEAD || cells.length === 0) return { row, column: HEAD };
  return { row, column: cells[Math.min(cells.length - 1, byEvent.left(cells, column))]!.event };
}

/** Where a key leads; true when it did all there is to do, false when it is none of the grid's. */
function press(key: string, { row, column }: RovingCell, rows: Rows, ids: readonly number[]): boolean | RovingCell {
  const cells = rows.get(row) ?? [];
  const place = column === HEAD ? -1 : byEvent.left(cells, column);
  const to = (dot: TimelineEvent): RovingCell => {
    bringIntoView(dot.at);
    return { row: dot.server, column: dot.event };
  };
  switch (key) {
    case 'ArrowRight':
    case 'ArrowLeft': {
      const by = key === 'ArrowRight' ? 1 : -1;
      const next = cells[place + by];
      if (next) return to(next);
      if (place === 0 && by < 0 && windowRange(visibleWindow()).from <= 0) return { row, column: HEAD };
      // What lies beyond is fetched, and the next press goes on.
      if (place >= 0) panBy(0.5 * by * visibleWindow().span);
      return true;
    }
    case 'ArrowUp':
    case 'ArrowDown': {
      const server = ids[ids.indexOf(row) + (key === 'ArrowDown' ? 1 : -1)];
      if (server === undefined) return true;
      const at = cells[place]?.at;
      const nearest = at === undefined ? undefined : least(rows.get(server) ?? [], (dot) => Math.abs(dot.at - at));
      return nearest ? to(nearest) : { row: server, column: HEAD };
    }
    case 'Home':
      return { row, column: HEAD };
    case 'End':
      return cells.length === 0 || to(cells.at(-1)!);
    case ' ':
    case 'Enter':
      if (column === HEAD) actions.select(selectionOf(row));
      else {
        holdWindow();
        actions.seekEvent(column);
      }
      return true;
    default:
      return false;
  }
}

/** The server of a row as it is now: its role's outline with its id inside, its side before it. */
const Head = memo(function Head(props: { id: number; layout: DiagramLayout; letters: boolean }) {
  const { id, layout, letters } = props;
  const { role, standing, status, term, letter, selected, unknown } = useRowHeader(id);
  const { token, gutter, row } = layout;
  return (
    <>
      <span className="visually-hidden">{timelineText.server(id, role, status, term, '')}</span>
      <svg width={gutter} height={row} aria-hidden="true">
        {letters && letter !== '' && gutter > 80 && (
          <text className={styles.side} x="10" y={row / 2 + 5}>
            {letter}
          </text>
        )}
        <g transform={`translate(${gutter / 2} ${row / 2})`} data-term={termColorSlot(term)}>
          {selected && <circle className={styles.focus} r={token * 1.45} />}
          <g data-unknown={unknown || undefined}>
            <RoleShape role={role} standing={standing} status={status} term={term} radius={token} />
          </g>
          {status !== 'up' && (
            <rect
              className={styles.plate}
              x={-0.7 * token}
              y={-0.42 * token}
              width={1.4 * token}
              height={0.84 * token}
            />
          )}
          <text
            className={styles.id}
            data-filled={(status === 'up' && (role === 'leader' || role === 'candidate') && !unknown) || undefined}
            y={token * (role === 'leader' && status !== 'down' ? 0.45 : 0.32)}
            fontSize={Math.max(12, token * 0.82)}
          >
            S{id}
          </text>
        </g>
      </svg>
    </>
  );
});
