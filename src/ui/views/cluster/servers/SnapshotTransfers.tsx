import { range } from 'd3';
import { memo, useMemo } from 'react';
import { termColorSlot } from '../../../kit/term-colors.ts';
import type { Selection } from '../../../store/index.ts';
import { isUnknownInViewAsMode } from '../../../geometry/server-ids.ts';
import type { ClusterViewLayout } from '../layout/cluster-layout.ts';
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
} from './snapshot-labels.ts';
import { type DisplayedCluster, snapshotInFlightTo } from './status-lines.ts';
import { clusterText } from '../text.ts';

/** Places the labels of snapshot transfers, and returns a layout that reserves their space. */
export function useSnapshotLabels(clusterLayout: ClusterViewLayout, cluster: DisplayedCluster, selection: Selection) {
  // The key is the transfers in serialized form, or '' if there are none. Labels are placed again only if it changes.
  const transfersKey = useMemo(() => snapshotTransfersKey(cluster, selection), [cluster, selection]);
  return useMemo(() => {
    const labels = transfersKey === '' ? NO_LABELS : placeSnapshotLabels(transfersKey, clusterLayout);
    if (labels.length === 0) return { snapshotLabels: NO_LABELS, clusterLayout };
    return {
      snapshotLabels: labels,
      clusterLayout: {
        ...clusterLayout,
        occupiedBoxes: [...clusterLayout.occupiedBoxes, ...labels.map(({ box }) => box)],
      },
    };
  }, [transfersKey, clusterLayout]);
}

const NO_LABELS: readonly SnapshotLabel[] = [];

interface SnapshotTransfersProps {
  readonly snapshotLabels: readonly SnapshotLabel[];
  readonly cluster: DisplayedCluster;
  /** The server that was chosen with "View as", or `NO_SERVER`. Transfers from other servers are dimmed. */
  readonly viewpointServer: number;
}

export function SnapshotTransfers({ snapshotLabels, cluster, viewpointServer }: SnapshotTransfersProps) {
  return snapshotLabels.map((label) => {
    const { from, to, totalChunks } = label;
    const { chunkNumber = totalChunks, receivedChunks = totalChunks } =
      snapshotInFlightTo(cluster.servers[to]!, cluster) ?? {};
    const { currentTerm } = cluster.servers[from]!;
    const isDimmed = isUnknownInViewAsMode(from, viewpointServer);
    return (
      <SnapshotTransfer
        key={`${from} ${to}`}
        {...{ label, chunkNumber, receivedChunks, isDimmed }}
        term={currentTerm}
      />
    );
  });
}

interface SnapshotTransferProps extends Pick<SnapshotChunksProps, 'receivedChunks'> {
  readonly label: SnapshotLabel;
  /** The number of the chunk being sent, starting at 1. */
  readonly chunkNumber: number;
  readonly term: number;
  /** Whether to dim the transfer, because the user is viewing as a server that didn't send it. */
  readonly isDimmed: boolean;
}

/** Draws a transfer's title, its chunks, and the log entries that will be sent after it. */
const SnapshotTransfer = memo(function SnapshotTransfer({
  label,
  chunkNumber,
  receivedChunks,
  term,
  isDimmed,
}: SnapshotTransferProps) {
  const { box, lastIncludedIndex, totalChunks, isBrief } = label;
  const { separatorX, laterEntries } = isBrief ? NO_LATER_ENTRIES : layOutChunkRow(label);
  const { height } = CHUNK_BOX;
  const baselineY = height - 4;
  return (
    <g
      className={styles.snapshot}
      data-term={termColorSlot(term)}
      data-outside-viewpoint={isDimmed || undefined}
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
          <text className={styles.then} x={separatorX} y={baselineY} fontSize={ENTRY_FONT_SIZE}>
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

const NO_LATER_ENTRIES = { separatorX: 0, laterEntries: [] };

interface SnapshotChunksProps {
  readonly receivedChunks: number;
  readonly totalChunks: number;
}

/** Draws a box for each chunk, or one progress bar if there are many. Received chunks have a check mark. */
export function SnapshotChunks({ receivedChunks, totalChunks }: SnapshotChunksProps) {
  const { width, height, gap } = CHUNK_BOX;
  if (totalChunks <= MAX_DRAWN_CHUNKS)
    return range(totalChunks).map((i) => (
      <Chunk
        key={i}
        x={i * (width + gap)}
        state={i < receivedChunks ? 'received' : i === receivedChunks ? 'next' : 'later'}
      />
    ));
  const barWidth = chunksWidth(totalChunks);
  return (
    <>
      <rect className={styles.pendingChunk} width={barWidth} height={height} rx="3" />
      <rect className={styles.receivedChunk} width={(barWidth * receivedChunks) / totalChunks} height={height} rx="3" />
    </>
  );
}

function Chunk({ x, state }: { readonly x: number; readonly state: 'received' | 'next' | 'later' }) {
  const { width: w, height: h } = CHUNK_BOX;
  return (
    <g transform={`translate(${x} 0)`}>
      <rect
        className={
          state === 'later' ? styles.laterChunk : state === 'next' ? styles.pendingChunk : styles.receivedChunk
        }
        width={w}
        height={h}
        rx="3"
      />
      {state === 'next' && (
        <path className={styles.halfFill} d={`M3,.8H${w / 2}V${h - 0.8}H3Q.8,${h - 0.8},.8,${h - 3}V3Q.8,.8,3,.8Z`} />
      )}
      {state === 'received' && (
        <path className={styles.tick} d={`M${w * 0.28},${h * 0.52}l${w * 0.15},${h * 0.22}l${w * 0.28},${-h * 0.44}`} />
      )}
    </g>
  );
}
