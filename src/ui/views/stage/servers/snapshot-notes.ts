/** What is said of a snapshot on its way: beside the link that it takes, where there is room. */
import { placeLinkLabel } from '../../../geometry/stage/link-labels.ts';
import type { Box } from '../../../geometry/plane.ts';
import { TOKEN_CLEARANCE_RADII } from '../../../geometry/stage/ring.ts';
import { textWidth } from '../../../geometry/text-width.ts';
import type { Selection } from '../../../store/index.ts';
import type { Arrangement } from '../layout/arrangement.ts';
import { type StageCluster, snapshotInFlightTo } from './status-lines.ts';
import { stageText } from '../text.ts';

/** What stays the same while its parts are sent. */
export interface StageSnapshotTransfer {
  readonly from: number;
  readonly to: number;
  /** It covers all entries up to here, in so many parts. */
  readonly last: number;
  readonly of: number;
  /** The last entry of the leader: what lies behind the snapshot is sent after it. */
  readonly lastIndex: number;
}
export interface SnapshotNote extends StageSnapshotTransfer {
  readonly box: Box;
  /** There is room for its parts alone. */
  readonly isBrief: boolean;
}

/** With more servers the stage is full: only what goes to the selected one is told. */
const MOST_SERVERS = 5;

/** As text, which is equal as long as they are; '' for none. */
export function snapshotTransfersKey(cluster: Pick<StageCluster, 'servers' | 'network'>, selection: Selection): string {
  const { servers } = cluster;
  if (!servers.some((leader) => leader?.sending)) return '';
  const chosen = selection.kind === 'server' ? selection.server : 0;
  const told = servers.slice(1).filter(({ id }) => servers.length - 1 <= MOST_SERVERS || id === chosen);
  return told
    .flatMap((server) => {
      const sent = snapshotInFlightTo(server, cluster);
      return sent ? [[sent.from, server.id, sent.last, sent.of, servers[sent.from]!.lastIndex].join(' ')] : [];
    })
    .join('\n');
}

const readSnapshot = (line: string): StageSnapshotTransfer => {
  const [from, to, last, of, lastIndex] = line.split(' ').map(Number) as [number, number, number, number, number];
  return { from, to, last, of, lastIndex };
};

/** Those of `snapshotTransfersKey` for which there is room. */
export function placeSnapshotNotes(snapshots: string, arrangement: Arrangement): readonly SnapshotNote[] {
  const { frame, ring, positions, texts, links } = arrangement;
  const notes: SnapshotNote[] = [];
  const stage = {
    frame,
    links,
    centre: ring.centre,
    tokens: positions.slice(1),
    reach: ring.radius * TOKEN_CLEARANCE_RADII,
  };
  for (const snapshot of snapshots.split('\n').filter(Boolean).map(readSnapshot)) {
    const ends = { a: positions[snapshot.from]!, b: positions[snapshot.to]! };
    const taken = [...texts, ...notes.map(({ box }) => box)];
    for (const isBrief of [false, true]) {
      const box = placeLinkLabel({
        ...stage,
        ...ends,
        width: widthOf(snapshot, isBrief),
        height: HEIGHT,
        texts: taken,
      });
      if (!box) continue;
      notes.push({ ...snapshot, box, isBrief });
      break;
    }
  }
  return notes;
}

export const NOTE_TITLE_FONT_SIZE = 15;
export const NOTE_ENTRY_FONT_SIZE = 13;
export const NOTE_CHUNK_BOX = { width: 22, height: 17, gap: 4 };
const HEIGHT = 44;
/** More parts are one bar, more entries are told by their range. */
export const MAX_DRAWN_CHUNKS = 8;
const MOST_ENTRIES = 3;

function widthOf(snapshot: StageSnapshotTransfer, isBrief: boolean): number {
  const { last, of } = snapshot;
  const title = isBrief ? stageText.part(of, of) : stageText.snapshot(last, of, of);
  return Math.max(
    textWidth(title, NOTE_TITLE_FONT_SIZE, true),
    isBrief ? chunksWidth(of) : snapshotNoteRow(snapshot).width,
  );
}

export const chunksWidth = (of: number): number =>
  Math.min(of, MAX_DRAWN_CHUNKS) * (NOTE_CHUNK_BOX.width + NOTE_CHUNK_BOX.gap) - NOTE_CHUNK_BOX.gap;

interface Behind {
  readonly x: number;
  readonly width: number;
  readonly text: string;
}

/** Below the title: the parts, a word, and the entries that follow. */
export function snapshotNoteRow({ last, of, lastIndex }: StageSnapshotTransfer) {
  const parts = chunksWidth(of);
  const count = Math.max(0, lastIndex - last);
  const texts =
    count > MOST_ENTRIES
      ? [stageText.entries(last + 1, lastIndex)]
      : Array.from({ length: count }, (_, i) => `${last + 1 + i}`);
  const then = parts + 9;
  let end = count === 0 ? parts : then + textWidth(stageText.then, NOTE_ENTRY_FONT_SIZE) + 7;
  const behind = texts.map((text): Behind => {
    const width = Math.max(NOTE_CHUNK_BOX.width, textWidth(text, NOTE_ENTRY_FONT_SIZE, true) + 8);
    const x = end;
    end += width + NOTE_CHUNK_BOX.gap;
    return { x, width, text };
  });
  return { then, behind, width: count === 0 ? end : end - NOTE_CHUNK_BOX.gap };
}
