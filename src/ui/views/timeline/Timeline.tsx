import { max, range } from 'd3';
import { memo, useCallback, useEffect, useMemo, useRef, useState } from 'react';
import { afterFirstPaint } from '../../components/loading/first-paint.ts';
import { Button, useTooltip } from '../../kit/controls/index.ts';
import { TermBullet } from '../../kit/glyphs/index.ts';
import { branchesHeight, type RowLayout } from '../../geometry/row-layout.ts';
import { partitionBandsOf } from '../../geometry/timeline/partition-bands.ts';
import { leaderPieces } from '../../geometry/timeline/role-bars.ts';
import { leftEdge } from '../../geometry/time-axis/scale.ts';
import { clampStep, heartbeatWindowStep, WINDOW_STEPS } from '../../geometry/time-axis/zoom-steps.ts';
import { type TimelineScale, timelineScale } from '../../geometry/timeline/viewport.ts';
import { useAutomaticStep } from '../../components/time-axis/use-automatic-step.ts';
import { leaderOf } from '../../../narration/index.ts';
import { lazyComponent } from '../../kit/lazy-component.tsx';
import { actions, type State, useStore } from '../../store/index.ts';
import { Deferred } from '../../components/loading/Deferred.tsx';
import { useCanFoldTimeline, useScreen } from '../../hooks/use-screen.ts';
import { useWidth } from '../../hooks/use-size.ts';
import { scrollRows, useServerRows } from '../../components/timeline/server-rows.tsx';
import {
  followPlayhead,
  getTimelineOrigin,
  panTimeline,
  selectIsScrolledAway,
  selectZoom,
  useTimelineViewport,
  zoomTimeline,
} from '../../store/viewports/timeline.ts';
import { commitsOf, marksOf, type TimelineTile } from '../../components/timeline/tiles.ts';
import { timelineText } from '../../components/timeline/text.ts';
import { BranchStrip } from '../branches/BranchStrip.tsx';
import { type TimelineRing, useSelectedEventChain } from './overlays.tsx';
import { TimelinePlot } from './TimelinePlot.tsx';
import { TimelineGrid } from './TimelineGrid.tsx';
import { useRowDrag, useTimelineWheel } from './use-timeline-pointer.ts';
import { useTiles } from './use-tiles.ts';
import { RunOverview } from './RunOverview.tsx';
import lines from '../../components/timeline/shapes.module.css';
import styles from '../../components/timeline/Timeline.module.css';

/** The margin to the right of the plot, which separates it from the logs. */
const MARGIN = 20;
/**
 * In a presentation, the timeline can be narrow. This many pixels are reserved so that the playhead's flag isn't
 * clipped.
 */
const FLAG_WIDTH = 66;
/** Below this width, the timeline shows a shorter time span, so that messages don't overlap. */
const NARROW_WIDTH = 480;
/** The width that is assumed until the timeline has been measured. */
const DEFAULT_WIDTH = 1020;

/** The timeline has a row for each server, with time running to the right and messages drawn between the rows. */
export const Timeline = memo(function Timeline() {
  const screen = useScreen();
  // Both `short` and `low` screens lack the height for all rows, but on a `low` screen the user can unfold them.
  if (screen !== 'low') return screen === 'short' ? <LeaderStrip /> : <FullTimeline />;
  return (
    <div className={styles.folded}>
      <LeaderStrip screen="low" />
      <Button look="quiet" onClick={() => actions.setTimelineUnfolded(true)}>
        {timelineText.unfold}
      </Button>
    </div>
  );
});

function FullTimeline() {
  const screen = useScreen();
  const rows = useServerRows(screen);
  const { layout, ids } = rows;
  const element = useRef<HTMLElement>(null);
  const width = useWidth(element, DEFAULT_WIDTH);
  const zoom = useTimelineViewport(selectZoom);
  const margin = screen === 'phone' ? 12 : MARGIN;
  const plotWidth = Math.max(120, width - layout.gutterWidth - margin);
  const automaticStep = useAutomaticStep() - (plotWidth < NARROW_WIDTH ? 1 : 0);
  // The zoom level, as an index into `WINDOW_STEPS`. A higher step shows a longer time span.
  const step = clampStep(automaticStep + zoom);
  const reservedWidth = screen === 'presentation' ? FLAG_WIDTH : 0;
  const time = useMemo(() => timelineScale(step, plotWidth, reservedWidth), [step, plotWidth, reservedWidth]);
  const zoomBy = (steps: number, x: number) => {
    const newStep = clampStep(step + steps);
    zoomTimeline(newStep - automaticStep, x, time, timelineScale(newStep, plotWidth, reservedWidth));
  };
  const latestZoomBy = useRef(zoomBy);
  useEffect(() => {
    latestZoomBy.current = zoomBy;
  });
  const onZoom = useCallback((steps: number, x: number) => latestZoomBy.current(steps, x), []);
  // A double click zooms in to one heartbeat round, and a second double click zooms back out.
  const onRound = useCallback(
    (x: number) => {
      const roundStep = heartbeatWindowStep(useStore.getState().network.dials.heartbeatInterval);
      latestZoomBy.current(step > roundStep ? roundStep - step : automaticStep - step, x);
    },
    [step, automaticStep],
  );
  useTimelineWheel(element, {
    gutter: layout.gutterWidth,
    onZoom: zoomBy,
    onPan: (pixels) => panTimeline(pixels, time),
    onScrollRows: (steps) => scrollRows(steps, rows),
  });
  const dragHandlers = useRowDrag(layout.rowHeight, (steps) => scrollRows(steps, rows));
  const tiles = useTiles(time);
  const chain = useSelectedEventChain();
  const canFold = useCanFoldTimeline();

  const isScrolledAway = useTimelineViewport(selectIsScrolledAway);
  const showsBranches = useStore((state) => state.branches.length > 1) && branchesHeight(2, screen) > 0;
  const [focusRing, setFocusRing] = useState<TimelineRing | null>(null);
  const selectedRing = useSelectedRing(tiles, ids, chain);
  const rings = useMemo(() => [selectedRing, focusRing].filter((ring) => ring !== null), [selectedRing, focusRing]);

  // A hatched band can show a partition only if each side's rows are adjacent. Otherwise, each row shows the letter of
  // its side.
  const sides = useStore((state) => state.network.sides);
  const showsSideLetters =
    sides.length > 0 && partitionBandsOf([{ at: 0, until: Infinity, sides }], ids, layout.rowHeight).length === 0;

  return (
    <div className={styles.dock} data-picture="timeline">
      {showsBranches && <BranchStrip layout={layout} time={time} />}
      <section
        ref={element}
        className={styles.timeline}
        style={{ height: layout.height }}
        data-screen={screen}
        aria-label={timelineText.timeline}
        {...dragHandlers}
      >
        <svg className={lines.still} aria-hidden="true" width="100%" height={layout.height}>
          {range(1, layout.visibleRowCount).map((rowIndex) => {
            const y = layout.headerHeight + rowIndex * layout.rowHeight;
            return <line key={rowIndex} className={styles.rules} x1={margin} x2="100%" y1={y} y2={y} />;
          })}
        </svg>
        <TimelinePlot
          rows={rows}
          time={time}
          tiles={tiles}
          rings={rings}
          chain={chain}
          onZoom={onZoom}
          onRound={onRound}
        />
        {isScrolledAway && (
          <Button className={styles.back} onClick={followPlayhead}>
            {timelineText.backToNow}
          </Button>
        )}
        <TimelineGrid rows={rows} tiles={tiles} showsSideLetters={showsSideLetters} onRing={setFocusRing} />
        <Clients layout={layout} time={time} />
        {layout.axisHeight >= 20 && (
          <div className={styles.zoom}>
            <ZoomButton
              label={timelineText.widen}
              iconPath="M4,8h8"
              isDisabled={step >= WINDOW_STEPS.length - 1}
              onClick={() => onZoom(1, time.nowX)}
            />
            <ZoomButton
              label={timelineText.narrow}
              iconPath="M4,8h8M8,4v8"
              isDisabled={step <= 0}
              onClick={() => onZoom(-1, time.nowX)}
            />
            {canFold && (
              <ZoomButton
                label={timelineText.fold}
                iconPath="M4,6l4,4l4,-4"
                isDisabled={false}
                onClick={() => actions.setTimelineUnfolded(false)}
              />
            )}
          </div>
        )}
      </section>
      {layout.overviewHeight > 0 && (
        <div style={{ height: layout.overviewHeight }}>
          <Deferred>
            <RunOverview layout={layout} time={time} />
          </Deferred>
        </div>
      )}
    </div>
  );
}

const ClientRows = lazyComponent(
  async () => (await import('../../components/client-bars/ClientRows.tsx')).ClientRows,
  afterFirstPaint,
);

function Clients({ layout, time }: { readonly layout: RowLayout; readonly time: TimelineScale }) {
  const {
    clientRowCount: clients,
    clientRowHeight: clientRow,
    headerHeight,
    visibleRowCount: visibleRows,
    rowHeight,
    gutterWidth: gutter,
  } = layout;
  const getLeftEdge = useCallback(() => leftEdge(getTimelineOrigin(time), time), [time]);
  if (clients === 0) return null;
  const placement = { top: headerHeight + visibleRows * rowHeight, gutter, width: time.width };
  return <ClientRows rows={clients} row={clientRow} {...placement} scale={time.scale} left={getLeftEdge} />;
}

function ZoomButton(props: { label: string; iconPath: string; isDisabled: boolean; onClick: () => void }) {
  const { label, iconPath, isDisabled, onClick } = props;
  const { handlers, tip } = useTooltip(label);
  return (
    <>
      <button
        type="button"
        aria-label={label}
        {...handlers}
        {...(isDisabled ? { 'aria-disabled': true } : { onClick })}
      >
        <svg width="16" height="16" fill="none" aria-hidden="true">
          <path d={iconPath} stroke="currentColor" strokeWidth="2" />
        </svg>
      </button>
      {tip}
    </>
  );
}

/** Returns the ring around the selected event, or null until the event's time and server are known. */
function useSelectedRing(
  tiles: readonly TimelineTile[],
  ids: readonly number[],
  chain: ReturnType<typeof useSelectedEventChain>,
) {
  const selection = useStore((state) => state.selection);
  const eventRows = useStore((state) => state.eventList.rows);
  // Whether client operations are drawn as bars. Client events have server id 0.
  const hasBars = useStore((state) => state.verdict.clients > 0);
  return useMemo((): TimelineRing | null => {
    if (selection.kind !== 'event') return null;
    const row = eventRows.find(({ id }) => id === selection.event);
    const mark = [...marksOf(tiles), ...commitsOf(tiles)].find(({ event }) => event === selection.event);
    const selectedEvent = row ?? mark ?? chain?.find(({ id }) => id === selection.event);
    // A client's event has no mark in the header, so its operation bar gets the ring instead.
    if (hasBars && !mark && selectedEvent?.server === 0) return null;
    return selectedEvent ? { key: 'selected', row: ids.indexOf(selectedEvent.server), at: selectedEvent.at } : null;
  }, [selection, eventRows, tiles, ids, chain, hasBars]);
}

const selectLeader = (state: State) => leaderOf(state)?.id ?? 0;
const selectTerm = (state: State) =>
  state.servers[selectLeader(state)]?.currentTerm ?? max(state.servers, (server) => server?.currentTerm) ?? 0;

/** The placeholder server id for the single row that shows all leaders. */
const LEADERS_ROW_ID = 0;

/** The timeline for short screens: a single row that shows the terms and their leaders. */
export const LeaderStrip = memo(function LeaderStrip({ screen = 'short' }: { readonly screen?: 'short' | 'low' }) {
  const { layout } = useServerRows(screen);
  const element = useRef<HTMLElement>(null);
  const width = useWidth(element, 800);
  const step = useAutomaticStep() - (layout.clientRowCount > 0 && width < NARROW_WIDTH ? 1 : 0);
  const time = useMemo(
    () => timelineScale(step, Math.max(120, width - layout.gutterWidth - 12)),
    [step, width, layout],
  );
  const tiles = useTiles(time);
  const leaderTiles = useMemo(() => tiles.map(onlyLeaders), [tiles]);
  const leader = useStore(selectLeader);
  const term = useStore(selectTerm);
  const rows = useMemo(
    () => ({ layout, ids: [LEADERS_ROW_ID], hiddenCount: 0, hiddenAboveCount: 0, pinned: 0 }),
    [layout],
  );
  return (
    <section
      ref={element}
      className={styles.timeline}
      style={{ height: layout.height }}
      data-screen={screen}
      aria-label={timelineText.timeline}
    >
      <div className={styles.leads} style={{ width: layout.gutterWidth, height: layout.rowHeight }}>
        <TermBullet term={term} size={20} />
        {leader === 0 ? timelineText.noLeader : timelineText.leader(leader)}
      </div>
      <TimelinePlot
        rows={rows}
        time={time}
        tiles={leaderTiles}
        rings={NO_RINGS}
        chain={null}
        onZoom={noop}
        onRound={noop}
      />
      <Clients layout={layout} time={time} />
    </section>
  );
});

const NO_RINGS: readonly never[] = [];
/** The single-row timeline doesn't zoom. */
const noop = () => undefined;

function onlyLeaders(tile: TimelineTile): TimelineTile {
  const pieces = leaderPieces(tile.timeline.tracks);
  return {
    ...tile,
    timeline: {
      ...tile.timeline,
      tracks: [{ server: LEADERS_ROW_ID, pieces }],
      messages: [],
      partitions: [],
      configurations: [],
      marks: [],
    },
  };
}
