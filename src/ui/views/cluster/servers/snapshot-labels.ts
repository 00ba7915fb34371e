/** Places the label of each snapshot transfer next to its link, if there is room. */
import { placeLinkLabel } from '../../../geometry/cluster/link-labels.ts';
import type { Box } from '../../../geometry/plane.ts';
import { SERVER_CLEARANCE_RADII } from '../../../geometry/cluster/ring.ts';
import { textWidth } from '../../../geometry/text-width.ts';
import type { Selection } from '../../../store/index.ts';
import { NO_SERVER } from '../../../geometry/server-ids.ts';
import type { ClusterViewLayout } from '../layout/cluster-layout.ts';
import { type DisplayedCluster, snapshotInFlightTo } from './status-lines.ts';
import { clusterText } from '../text.ts';

/** The properties of a transfer that stay the same from chunk to chunk. */
export interface DisplayedSnapshotTransfer {
  readonly from: number;
  readonly to: number;
  /** The last index that the snapshot covers. */
  readonly lastIncludedIndex: number;
  readonly totalChunks: number;
  /** The leader's last log index. The entries after the snapshot are sent once it is installed. */
  readonly leaderLastIndex: number;
}
export interface SnapshotLabel extends DisplayedSnapshotTransfer {
  readonly box: Box;
  /** Whether there is room for only a short title and the chunks. */
  readonly isBrief: boolean;
}

/** With more servers than this, only a transfer to the selected server gets a label. */
const MAX_SERVERS_FOR_ALL_LABELS = 5;

/** Serializes the current transfers, so that equal transfers compare as equal. Returns '' if there are none. */
export function snapshotTransfersKey(
  cluster: Pick<DisplayedCluster, 'servers' | 'network'>,
  selection: Selection,
): string {
  const { servers } = cluster;
  if (!servers.some((leader) => leader?.outgoingSnapshots)) return '';
  const selectedServer = selection.kind === 'server' ? selection.server : NO_SERVER;
  // `servers` is indexed by server id, so index 0 is unused.
  const receivers = servers
    .slice(1)
    .filter(({ id }) => servers.length - 1 <= MAX_SERVERS_FOR_ALL_LABELS || id === selectedServer);
  return receivers
    .flatMap((server) => {
      const transfer = snapshotInFlightTo(server, cluster);
      return transfer
        ? [
            [
              transfer.from,
              server.id,
              transfer.lastIncludedIndex,
              transfer.totalChunks,
              servers[transfer.from]!.lastIndex,
            ].join(' '),
          ]
        : [];
    })
    .join('\n');
}

const parseTransfer = (line: string): DisplayedSnapshotTransfer => {
  const [from, to, lastIncludedIndex, totalChunks, leaderLastIndex] = line.split(' ').map(Number) as [
    number,
    number,
    number,
    number,
    number,
  ];
  return { from, to, lastIncludedIndex, totalChunks, leaderLastIndex };
};

/** Places the transfers in a key from `snapshotTransfersKey`, omitting those that don't fit. */
export function placeSnapshotLabels(transfersKey: string, clusterLayout: ClusterViewLayout): readonly SnapshotLabel[] {
  const { frame, ring, positions, occupiedBoxes, links } = clusterLayout;
  const labels: SnapshotLabel[] = [];
  const surroundings = {
    frame,
    links,
    center: ring.center,
    serverPositions: positions.slice(1),
    serverClearanceRadius: ring.serverRadius * SERVER_CLEARANCE_RADII,
  };
  for (const snapshot of transfersKey.split('\n').filter(Boolean).map(parseTransfer)) {
    const endpoints = { a: positions[snapshot.from]!, b: positions[snapshot.to]! };
    const obstacles = [...occupiedBoxes, ...labels.map(({ box }) => box)];
    for (const isBrief of [false, true]) {
      const box = placeLinkLabel({
        ...surroundings,
        ...endpoints,
        width: widthOf(snapshot, isBrief),
        height: LABEL_HEIGHT,
        occupiedBoxes: obstacles,
      });
      if (!box) continue;
      labels.push({ ...snapshot, box, isBrief });
      break;
    }
  }
  return labels;
}

export const TITLE_FONT_SIZE = 13.5;
export const ENTRY_FONT_SIZE = 13;
export const CHUNK_BOX = { width: 22, height: 17, gap: 4 };
const LABEL_HEIGHT = 44;
const IS_BOLD = true;
/** More chunks than this are drawn as one progress bar. */
export const MAX_DRAWN_CHUNKS = 8;
const MAX_DRAWN_ENTRIES = 3;

function widthOf(snapshot: DisplayedSnapshotTransfer, isBrief: boolean): number {
  const { lastIncludedIndex, totalChunks } = snapshot;
  const title = isBrief
    ? clusterText.shortSnapshotTitle(totalChunks, totalChunks)
    : clusterText.snapshotTitle(lastIncludedIndex, totalChunks, totalChunks);
  return Math.max(
    textWidth(title, TITLE_FONT_SIZE, IS_BOLD),
    isBrief ? chunksWidth(totalChunks) : layOutChunkRow(snapshot).width,
  );
}

export const chunksWidth = (totalChunks: number): number =>
  Math.min(totalChunks, MAX_DRAWN_CHUNKS) * (CHUNK_BOX.width + CHUNK_BOX.gap) - CHUNK_BOX.gap;

interface LaterEntry {
  readonly x: number;
  readonly width: number;
  readonly text: string;
}

/** Lays out the row below the title: the chunks, the word "then", and the entries after the snapshot. */
export function layOutChunkRow({ lastIncludedIndex, totalChunks, leaderLastIndex }: DisplayedSnapshotTransfer) {
  const chunksEnd = chunksWidth(totalChunks);
  const laterEntryCount = Math.max(0, leaderLastIndex - lastIncludedIndex);
  const texts =
    laterEntryCount > MAX_DRAWN_ENTRIES
      ? [clusterText.indexRange(lastIncludedIndex + 1, leaderLastIndex)]
      : Array.from({ length: laterEntryCount }, (_, i) => `${lastIncludedIndex + 1 + i}`);
  const separatorX = chunksEnd + 9;
  let end = laterEntryCount === 0 ? chunksEnd : separatorX + textWidth(clusterText.then, ENTRY_FONT_SIZE) + 7;
  const laterEntries = texts.map((text): LaterEntry => {
    const width = Math.max(CHUNK_BOX.width, textWidth(text, ENTRY_FONT_SIZE, IS_BOLD) + 8);
    const x = end;
    end += width + CHUNK_BOX.gap;
    return { x, width, text };
  });
  return { separatorX, laterEntries, width: laterEntryCount === 0 ? end : end - CHUNK_BOX.gap };
}
