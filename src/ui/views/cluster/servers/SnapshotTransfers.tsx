import { range } from 'd3';
import { memo, useMemo } from 'react';
import { termColorSlot } from '../../../kit/term-colors.ts';
import type { Selection } from '../../../store/index.ts';
import type { ClusterViewLayout } from '../layout/arrangement.ts';
import styles from './notes.module.css';
import {
  ENTRY_FONT_SIZE,
  MAX_DRAWN_CHUNKS,
  CHUNK_BOX,
  chunksWidth,
  placeSnapshotLabels,
  layOutChunkRow,
  type SnapshotLabel,
  snapshotTransfersKey,
  TITLE_FONT_SIZE,
} from './snapshot-notes.ts';
import { type DisplayedCluster, snapshotInFlightTo } from './status-lines.ts';
import { clusterText } from '../text.ts';

/** Places the labels of snapshot transfers, and returns a layout that reserves their space. */
export function useSnapshotLabels(clusterLayout: ClusterViewLayout, cluster: DisplayedCluster, selection: Selection) {
  const transfersKey = useMemo(() => snapshotTransfersKey(cluster, selection), [cluster, selection]);
  return useMemo(() => {
    const notes = transfersKey === '' ? NONE : placeSnapshotLabels(transfersKey, clusterLayout);
    if (notes.length === 0) return { snapshotLabels: NONE, clusterLayout };
    return {
      snapshotLabels: notes,
      clusterLayout: {
        ...clusterLayout,
        occupiedBoxes: [...clusterLayout.occupiedBoxes, ...notes.map(({ box }) => box)],
      },
    };
  }, [transfersKey, clusterLayout]);
}

const NONE: readonly SnapshotLabel[] = [];

interface SnapshotTransfersProps {
  readonly snapshotLabels: readonly SnapshotLabel[];
  readonly cluster: DisplayedCluster;
  /** The server whose perspective is shown, or 0 for none. Transfers from other servers are dimmed. */
  readonly viewAs: number;
}

export function SnapshotTransfers({ snapshotLabels, cluster, viewAs }: SnapshotTransfersProps) {
  return snapshotLabels.map((label) => {
    const { from, to, totalChunks } = label;
    const { chunkNumber = totalChunks, receivedChunks = totalChunks } =
      snapshotInFlightTo(cluster.servers[to]!, cluster) ?? {};
    const { currentTerm } = cluster.servers[from]!;
    const isDimmed = viewAs !== 0 && viewAs !== from;
    return <Snapshot key={`${from} ${to}`} {...{ label, chunkNumber, receivedChunks, isDimmed }} term={currentTerm} />;
  });
}

interface SnapshotProps extends Pick<SnapshotChunksProps, 'receivedChunks'> {
  readonly label: SnapshotLabel;
  /** The number of the chunk being sent, starting at 1. */
  readonly chunkNumber: number;
  readonly term: number;
  /** Whether to dim the transfer, because the user is viewing as a server that didn't send it. */
  readonly isDimmed: boolean;
}

/** Draws a transfer's title, its chunks, and the log entries that will be sent after it. */
const Snapshot = memo(function Snapshot({ label, chunkNumber, receivedChunks, term, isDimmed }: SnapshotProps) {
  const { box, lastIncludedIndex, totalChunks, isBrief } = label;
  // `thenX` is the x of the word "then", which stands between the chunks and the later entries.
  const { thenX, laterEntries } = isBrief ? NO_LATER_ENTRIES : layOutChunkRow(label);
  const { height } = CHUNK_BOX;
  const baselineY = height - 4;
  return (
    <g
      className={styles.snapshot}
      data-term={termColorSlot(term)}
      data-unknown={isDimmed || undefined}
      textAnchor="start"
      transform={`translate(${box.left} ${box.top})`}
    >
      <text className={styles.title} y={TITLE_FONT_SIZE * 0.95} fontSize={TITLE_FONT_SIZE}>
        {isBrief
          ? clusterText.shortSnapshotTitle(chunkNumber, totalChunks)
          : clusterText.snapshotTitle(lastIncludedIndex, chunkNumber, totalChunks)}
      </text>
      <g transform="translate(0 25)">
        <SnapshotChunks receivedChunks={receivedChunks} totalChunks={totalChunks} />
        {laterEntries.length > 0 && (
          <text className={styles.then} x={thenX} y={baselineY} fontSize={ENTRY_FONT_SIZE}>
            {clusterText.then}
          </text>
        )}
        {laterEntries.map(({ x, width, text }) => (
          <g key={text} transform={`translate(${x} 0)`}>
            <rect className={styles.entry} width={width} height={height} rx="3" />
            <text className={styles.index} x={width / 2} y={baselineY} fontSize={ENTRY_FONT_SIZE} textAnchor="middle">
              {text}
            </text>
          </g>
        ))}
      </g>
    </g>
  );
});

const NO_LATER_ENTRIES = { thenX: 0, laterEntries: [] };

interface SnapshotChunksProps {
  readonly receivedChunks: number;
  readonly totalChunks: number;
}

/** Draws a box for each chunk, or one progress bar if there are many. Received chunks have a check mark. */
export function SnapshotChunks({ receivedChunks, totalChunks }: SnapshotChunksProps) {
  const { width, height, gap } = CHUNK_BOX;
  if (totalChunks <= MAX_DRAWN_CHUNKS)
    return range(totalChunks).map((i) => <Chunk key={i} x={i * (width + gap)} state={Math.sign(receivedChunks - i)} />);
  const barWidth = chunksWidth(totalChunks);
  return (
    <>
      <rect className={styles.part} width={barWidth} height={height} rx="3" />
      <rect className={styles.arrived} width={(barWidth * receivedChunks) / totalChunks} height={height} rx="3" />
    </>
  );
}

/** `state` is 1 if the chunk has arrived, 0 if it is next, and -1 otherwise. */
function Chunk({ x, state }: { readonly x: number; readonly state: number }) {
  const { width: w, height: h } = CHUNK_BOX;
  return (
    <g transform={`translate(${x} 0)`}>
      <rect
        className={state < 0 ? styles.waits : state === 0 ? styles.part : styles.arrived}
        width={w}
        height={h}
        rx="3"
      />
      {state === 0 && (
        <path className={styles.half} d={`M3,.8H${w / 2}V${h - 0.8}H3Q.8,${h - 0.8},.8,${h - 3}V3Q.8,.8,3,.8Z`} />
      )}
      {state > 0 && (
        <path className={styles.tick} d={`M${w * 0.28},${h * 0.52}l${w * 0.15},${h * 0.22}l${w * 0.28},${-h * 0.44}`} />
      )}
    </g>
  );
}
