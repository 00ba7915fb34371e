/**
 * Layers that are drawn on top of the timeline's tiles: commits, the selection's causal chain, rings and the fork line.
 */
import { memo, useMemo } from 'react';
import { termColorSlot } from '../../kit/term-colors.ts';
import { chooseLabeledFlags } from '../../geometry/timeline/commit-flags.ts';
import { segmentsPath } from '../../geometry/paths.ts';
import { textWidth } from '../../geometry/text-width.ts';
import { layOutTileStrokes } from '../../geometry/timeline/strokes.ts';
import type { Micros } from '../../../sim/state/types.ts';
import type { EventRow } from '../../../history/describe/types.ts';
import { actions, type Bookmark, type ExplanationQuery, type State, useStore } from '../../store/index.ts';
import { leaderBarHalfHeight, timelineRowY } from '../../components/timeline/tile-layers.tsx';
import { commitsOf, type TimelineTile } from '../../components/timeline/tiles.ts';
import { useWorkerQuery } from '../../hooks/use-worker-query.ts';
import styles from '../../components/timeline/Timeline.module.css';

export interface TimelineLayerProps {
  readonly tiles: readonly TimelineTile[];
  /** The time at x = 0. */
  readonly base: Micros;
  /** Pixels per microsecond. */
  readonly scale: number;
  readonly ids: readonly number[];
  /** The height of a row, in pixels. */
  readonly row: number;
}

const FLAG_HEIGHT = 6;
const FONT_SIZE = 13;
/** Shorter rows have no room for labels below a leader's bar. */
const MIN_LABELED_ROW = 36;

/** Draws a flag below the leader's bar wherever it advanced commitIndex, labeled with the index if there is room. */
export const TimelineCommitFlags = memo(function TimelineCommitFlags({
  tiles,
  base: baseTime,
  scale,
  ids,
  row: rowHeight,
}: TimelineLayerProps) {
  const { lines, labels } = useMemo(() => {
    const flags = commitsOf(tiles).flatMap(({ event, server, at, index }) => {
      const y = timelineRowY(ids, rowHeight, server);
      return y === undefined
        ? []
        : [{ event, server, index, x: (at - baseTime) * scale, y: y + leaderBarHalfHeight(rowHeight) }];
    });
    const maxLabelWidth = Math.max(0, ...flags.map(({ index }) => textWidth(`${index}`, FONT_SIZE)));
    const labeledIndexes =
      rowHeight < MIN_LABELED_ROW ? new Set<number>() : chooseLabeledFlags(flags, maxLabelWidth + 12);
    return {
      lines: segmentsPath(flags.map(({ x, y }) => ({ a: { x, y }, b: { x, y: y + FLAG_HEIGHT } }))),
      labels: flags.filter((_, i) => labeledIndexes.has(i)),
    };
  }, [tiles, baseTime, scale, ids, rowHeight]);
  return (
    <g className={styles.commits}>
      <path d={lines} />
      {labels.map(({ event, x, y, index }) => (
        <text key={event} x={x + 4} y={y + FLAG_HEIGHT + 5}>
          {index}
        </text>
      ))}
    </g>
  );
});

/** A ring around a point in a row, or around a period if `until` is set. Row -1 is the header. */
export interface TimelineRing {
  readonly key: string;
  readonly row: number;
  readonly at: Micros;
  readonly until?: Micros;
}

interface RingsProps extends Pick<TimelineLayerProps, 'base' | 'scale' | 'row'> {
  readonly rings: readonly TimelineRing[];
}

/** Draws the focus and selection rings. */
export const TimelineRings = memo(function TimelineRings({ rings, base: baseTime, scale, row: rowHeight }: RingsProps) {
  return rings.map((ring) => {
    const x = (ring.at - baseTime) * scale;
    const y = ring.row < 0 ? -13 : (ring.row + 0.5) * rowHeight;
    if (ring.until === undefined)
      return <circle key={ring.key} className={styles.ring} cx={x} cy={y} r={ring.row < 0 ? 11 : 13} />;
    return (
      <rect
        key={ring.key}
        className={styles.ring}
        x={x}
        y={y - rowHeight / 2 + 3}
        width={Math.max(8, (ring.until - ring.at) * scale)}
        height={rowHeight - 6}
        rx="5"
      />
    );
  });
});

/**
 * Selects the time at which the two compared branches diverge, or -1 if there is no comparison or neither is the
 * other's parent.
 */
const selectFork = ({ branch, branches, comparedBranch }: State): Micros => {
  if (comparedBranch === 0) return -1;
  const [currentBranch, otherBranch] = [branch, comparedBranch].map((id) => branches.find((item) => item.id === id));
  if (currentBranch?.parent === comparedBranch) return currentBranch.fork.now;
  return otherBranch?.parent === branch ? otherBranch.fork.now : -1;
};

/** Draws a vertical line where the compared branches diverge. The `base` prop is the time at x = 0. */
export const ForkLine = memo(function ForkLine(props: { base: Micros; scale: number; height: number }) {
  const { base: baseTime, scale, height } = props;
  const fork = useStore(selectFork);
  if (fork < 0) return null;
  return <path className={styles.forkLine} d={`M${(fork - baseTime) * scale},0V${height}`} />;
});

/** Highlights the selected event's causes and effects, and the messages that connect them. */
export const CausalChainOverlay = memo(function CausalChainOverlay(
  props: TimelineLayerProps & { readonly chain: readonly EventRow[] },
) {
  const { chain, tiles, base: baseTime, scale, ids, row: rowHeight } = props;
  const paths = useMemo(() => {
    const events = new Set(chain.map(({ id }) => id));
    // `sentBy` and `endedBy` are the events that sent and ended a message. `endedBy` is negative while it is in flight.
    const strokes = tiles.flatMap((tile) =>
      tile.timeline.messages.filter(
        ({ sentAt, sentBy, endedBy }) =>
          sentAt >= tile.from && sentAt < tile.to && events.has(sentBy) && (endedBy < 0 || events.has(endedBy)),
      ),
    );
    // Positions are relative to `baseTime`, like everything else in the strip.
    const range = { from: baseTime, to: tiles.at(-1)?.to ?? 0, scale };
    return layOutTileStrokes(strokes, range, (server) => timelineRowY(ids, rowHeight, server)).paths;
  }, [chain, tiles, baseTime, scale, ids, rowHeight]);
  return (
    <>
      {paths.map(({ key, look, term, lines }) => (
        <g key={key} data-term={termColorSlot(term)} data-look={look} className={styles.chain}>
          <path className={styles.halo} d={lines} />
          <path d={lines} />
        </g>
      ))}
      {chain.map(({ id, server, at }) => {
        const y = timelineRowY(ids, rowHeight, server);
        return y === undefined ? null : (
          <circle key={id} className={styles.haloPoint} cx={(at - baseTime) * scale} cy={y} r="12" />
        );
      })}
    </>
  );
});

/** Returns the causes and effects of the selected event, or null if no event is selected or they haven't loaded. */
export function useSelectedEventChain(): readonly EventRow[] | null {
  const event = useStore((state) => (state.selection.kind === 'event' ? state.selection.event : -1));
  const query = useMemo((): ExplanationQuery | null => (event < 0 ? null : { about: 'event', event }), [event]);
  const explanation = useWorkerQuery(actions.fetchExplanation, query);
  return useMemo(
    () => (explanation ? [...explanation.causes.map(({ row }) => row), ...explanation.effects] : null),
    [explanation],
  );
}

/** Returns the user's bookmarks on the current branch. */
export function useBranchBookmarks(): readonly Bookmark[] {
  const bookmarks = useStore((state) => state.bookmarks);
  const branch = useStore((state) => state.branch);
  return useMemo(() => bookmarks.filter((item) => item.branch === branch), [bookmarks, branch]);
}
