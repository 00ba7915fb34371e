import { range } from 'd3';
import { memo, useMemo } from 'react';
import { termColorSlot } from '../../../kit/term-colors.ts';
import type { Selection } from '../../../store/index.ts';
import type { Arrangement } from '../layout/arrangement.ts';
import styles from './notes.module.css';
import {
  NOTE_ENTRY_FONT_SIZE,
  MAX_DRAWN_CHUNKS,
  NOTE_CHUNK_BOX,
  chunksWidth,
  placeSnapshotNotes,
  snapshotNoteRow,
  type SnapshotNote,
  snapshotTransfersKey,
  NOTE_TITLE_FONT_SIZE,
} from './snapshot-notes.ts';
import { type StageCluster, snapshotInFlightTo } from './status-lines.ts';
import { stageText } from '../text.ts';

/** The notes, and the picture with room for them. */
export function useSnapshotNotes(arrangement: Arrangement, cluster: StageCluster, selection: Selection) {
  const sent = useMemo(() => snapshotTransfersKey(cluster, selection), [cluster, selection]);
  return useMemo(() => {
    const notes = sent === '' ? NONE : placeSnapshotNotes(sent, arrangement);
    if (notes.length === 0) return { snapshots: NONE, arrangement };
    return {
      snapshots: notes,
      arrangement: { ...arrangement, texts: [...arrangement.texts, ...notes.map(({ box }) => box)] },
    };
  }, [sent, arrangement]);
}

const NONE: readonly SnapshotNote[] = [];

interface SnapshotTransfersProps {
  readonly snapshots: readonly SnapshotNote[];
  readonly cluster: StageCluster;
  /** The server through whose eyes we look, 0 = nobody's: whoever sends knows how far it is. */
  readonly viewAs: number;
}

export function SnapshotTransfers({ snapshots, cluster, viewAs }: SnapshotTransfersProps) {
  return snapshots.map((note) => {
    const { from, to, of } = note;
    const { part = of, arrived = of } = snapshotInFlightTo(cluster.servers[to]!, cluster) ?? {};
    const { currentTerm } = cluster.servers[from]!;
    const unknown = viewAs !== 0 && viewAs !== from;
    return <Snapshot key={`${from} ${to}`} {...{ note, part, arrived, unknown }} term={currentTerm} />;
  });
}

interface NoteProps extends Pick<SnapshotChunksProps, 'arrived'> {
  readonly note: SnapshotNote;
  /** The one that is sent, counted from 1. */
  readonly part: number;
  readonly term: number;
  readonly unknown: boolean;
}

/** What a snapshot covers, its parts, those that have arrived with a tick, and what will follow it. */
const Snapshot = memo(function Snapshot({ note, part, arrived, term, unknown }: NoteProps) {
  const { box, last, of, isBrief } = note;
  const { then, behind } = isBrief ? NOTHING_BEHIND : snapshotNoteRow(note);
  const { height } = NOTE_CHUNK_BOX;
  const base = height - 4;
  return (
    <g
      className={styles.snapshot}
      data-term={termColorSlot(term)}
      data-unknown={unknown || undefined}
      textAnchor="start"
      transform={`translate(${box.left} ${box.top})`}
    >
      <text className={styles.title} y={NOTE_TITLE_FONT_SIZE * 0.95} fontSize={NOTE_TITLE_FONT_SIZE}>
        {isBrief ? stageText.part(part, of) : stageText.snapshot(last, part, of)}
      </text>
      <g transform="translate(0 25)">
        <SnapshotChunks arrived={arrived} of={of} />
        {behind.length > 0 && (
          <text className={styles.then} x={then} y={base} fontSize={NOTE_ENTRY_FONT_SIZE}>
            {stageText.then}
          </text>
        )}
        {behind.map(({ x, width, text }) => (
          <g key={text} transform={`translate(${x} 0)`}>
            <rect className={styles.entry} width={width} height={height} rx="3" />
            <text className={styles.index} x={width / 2} y={base} fontSize={NOTE_ENTRY_FONT_SIZE} textAnchor="middle">
              {text}
            </text>
          </g>
        ))}
      </g>
    </g>
  );
});

const NOTHING_BEHIND = { then: 0, behind: [] };

interface SnapshotChunksProps {
  readonly arrived: number;
  readonly of: number;
}

/** A box for each part of a snapshot: those that have arrived have a tick, the next one is half full. */
export function SnapshotChunks({ arrived, of }: SnapshotChunksProps) {
  const { width, height, gap } = NOTE_CHUNK_BOX;
  if (of <= MAX_DRAWN_CHUNKS)
    return range(of).map((i) => <Chunk key={i} x={i * (width + gap)} state={Math.sign(arrived - i)} />);
  const whole = chunksWidth(of);
  return (
    <>
      <rect className={styles.part} width={whole} height={height} rx="3" />
      <rect className={styles.arrived} width={(whole * arrived) / of} height={height} rx="3" />
    </>
  );
}

/** `state`: 1 it has arrived, 0 it comes next, -1 it waits. */
function Chunk({ x, state }: { readonly x: number; readonly state: number }) {
  const { width: w, height: h } = NOTE_CHUNK_BOX;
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
