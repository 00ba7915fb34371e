import { memo, useCallback, useEffect, useMemo } from 'react';
import { formatClock } from '../../../narration/index.ts';
import type { Micros } from '../../../sim/state/types.ts';
import { live, useStore } from '../../store/index.ts';
import { wakeAnimationLoop } from '../../kit/animation-loop.ts';
import { useWholeRunTimeline } from '../../components/timeline/refresh.ts';
import { PartitionBands } from '../../components/timeline/shapes.tsx';
import { windowRange } from '../../geometry/spacetime/window.ts';
import { NO_SERVER } from '../../geometry/server-ids.ts';
import { MAX_COMPACT_GUTTER_WIDTH } from '../../geometry/spacetime/rows.ts';
import { diagramOf, useStrokePlacement } from './diagram.ts';
import { type LifelineLayout, Lifelines } from './lifelines.tsx';
import { panDiagramBy, getVisibleDiagramWindow, useDiagramViewport } from '../../store/viewports/space-time.ts';
import { OverviewSlider } from '../../components/time-axis/OverviewSlider.tsx';
import { MessageStrokes } from './strokes.tsx';
import { spaceTimeText } from './text.ts';
import shapeStyles from '../../components/timeline/shapes.module.css';
import styles from './MiniMap.module.css';

interface Props {
  /** The ids of the servers, one for each row. */
  readonly ids: readonly number[];
  readonly gutterWidth: number;
  readonly width: number;
  /** The duration that the viewport shows. */
  readonly span: Micros;
}

/** The maximum height of all rows together, in pixels. */
const MAX_HEIGHT = 66;
const MAX_ROW_HEIGHT = 13;
const VERTICAL_PADDING = 7;
/** Some space stays free to the right of the run's end. */
const RUN_SHARE_OF_WIDTH = 0.86;
/** A narrower frame would be too hard to drag. */
const MIN_FRAME_WIDTH = 10;
/** The frame can stick out a few pixels past the left edge. */
const MIN_FRAME_X = -4;

/** A thumbnail of the whole run, with the viewport as a draggable frame. Screen readers see it as a time slider. */
export const MiniMap = memo(function MiniMap({ ids, gutterWidth, width, span }: Props) {
  const endTime = useStore((state) => Math.max(state.recordedEnd.now, state.currentTime, 1));
  const currentTime = useStore((state) => state.currentTime);
  const positionText = spaceTimeText.sliderValue(formatClock(currentTime), formatClock(endTime));
  const scale = (width * RUN_SHARE_OF_WIDTH) / endTime;
  const rowHeight = Math.min(MAX_ROW_HEIGHT, MAX_HEIGHT / Math.max(1, ids.length));
  const frameWidth = Math.max(MIN_FRAME_WIDTH, Math.min(width, span * scale));
  const maxFrameX = width - frameWidth;
  const getPositions = useCallback(
    () => ({
      frame: roundToTenth(
        Math.max(MIN_FRAME_X, Math.min(maxFrameX, windowRange(getVisibleDiagramWindow()).from * scale)),
      ),
      now: roundToTenth(live.playhead * scale),
    }),
    [scale, maxFrameX],
  );
  useEffect(() => useDiagramViewport.subscribe(wakeAnimationLoop), []);
  // Dragging pans the viewport. A drag that starts outside the frame first centers the viewport there.
  const onDrag = (x: number, previousX: number | null) => {
    const { from, to } = windowRange(getVisibleDiagramWindow());
    const at = x / scale;
    if (previousX !== null) panDiagramBy((x - previousX) / scale);
    else if (at < from || at > to) panDiagramBy(at - (from + to) / 2);
  };
  return (
    <div className={styles.miniMap} style={{ height: rowHeight * ids.length + 2 * VERTICAL_PADDING }}>
      <span className={styles.label} style={{ width: gutterWidth }}>
        {gutterWidth > MAX_COMPACT_GUTTER_WIDTH && (
          <>
            {spaceTimeText.wholeRun}
            <br />
            <span className="mono">{spaceTimeText.runDuration(endTime)}</span>
          </>
        )}
      </span>
      <OverviewSlider
        label={spaceTimeText.wholeRun}
        frameWidth={frameWidth}
        {...{ currentTime, end: endTime, positionText, width, getPositions, onDrag }}
      >
        <RunThumbnail
          ids={ids}
          width={width}
          rowHeight={rowHeight}
          verticalPadding={VERTICAL_PADDING}
          endTime={endTime}
          scale={scale}
        />
      </OverviewSlider>
    </div>
  );
});

const roundToTenth = (x: number) => Math.round(x * 10) / 10;

interface RunThumbnailProps {
  readonly ids: readonly number[];
  readonly width: number;
  readonly rowHeight: number;
  /** The padding above the first row and below the last, in pixels. */
  readonly verticalPadding: number;
  /** The end of the simulated part of the run. */
  readonly endTime: Micros;
  /** Pixels per microsecond. */
  readonly scale: number;
}

/** With more messages than this, their lines are not drawn, because they would blur together. */
const MAX_DRAWN_MESSAGES = 400;

/** Draws the whole run in rows a few pixels high, with roles, messages and partitions. */
export const RunThumbnail = memo(function RunThumbnail({
  ids,
  width,
  rowHeight,
  verticalPadding,
  endTime,
  scale,
}: RunThumbnailProps) {
  const timeline = useWholeRunTimeline(MAX_DRAWN_MESSAGES);
  const diagram = useMemo(() => diagramOf(timeline ? [{ ...timeline, to: endTime }] : []), [timeline, endTime]);
  const placement = { diagram, ids, rowHeight, originTime: 0, scale };
  const { partitionBands, placedStrokes } = useStrokePlacement({
    ...placement,
    collapsesHeartbeats: false,
    heartbeatTickHalfHeight: rowHeight * 0.3,
    earliestHeldDeliveryAt: null,
  });
  return (
    <svg width={width} height={rowHeight * ids.length + 2 * verticalPadding} aria-hidden="true">
      <g transform={`translate(0 ${verticalPadding})`}>
        {ids.map((id) => (
          <path key={id} className={shapeStyles.dotted} d={`M${endTime * scale},${(id - 0.5) * rowHeight}H${width}`} />
        ))}
        <PartitionBands bands={partitionBands} from={0} to={width / scale} scale={scale} rowHeight={rowHeight} />
        <g className={styles.strokes}>
          <MessageStrokes strokes={placedStrokes.strokes} emphasis="plain" isAfterPlayhead={false} />
        </g>
        <Lifelines
          diagram={diagram}
          serverIds={ids}
          layout={thumbnailLayout(rowHeight)}
          originTime={0}
          scale={scale}
          endTime={endTime}
          viewpointServer={NO_SERVER}
        />
      </g>
    </svg>
  );
});

const thumbnailLayout = (rowHeight: number): LifelineLayout => ({
  rowHeight,
  leaderThickness: rowHeight * 0.4,
  candidateThickness: rowHeight * 0.32,
  followerThickness: Math.min(2.6, rowHeight * 0.22),
});
