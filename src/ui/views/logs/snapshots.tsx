import { useShallow } from 'zustand/shallow';
import { findIncomingSnapshot } from '../../components/incoming-snapshot.ts';
import { placeLogPrefix } from '../../geometry/logs/snapshots.ts';
import { formatUpTo } from '../../../narration/index.ts';
import { textWidth } from '../../geometry/text-width.ts';
import { type State, useStore } from '../../store/index.ts';
import { CoveredCell, type GridCellProps } from './cells.tsx';
import styles from './snapshots.module.css';
import type { LogProgress } from './use-log-progress.ts';
import type { VisibleLogs } from './use-visible-logs.ts';
import { logsText } from './text.ts';

/** Around the words hatching is left to be seen, so many sizes of their type. */
const AROUND = 1.7;

/** What a block of this width says; `whole`: also that it is a snapshot. */
export function snapshotBlockText(last: number, width: number, size: number) {
  const whole = textWidth(logsText.snapshot(last), size, true) <= width - AROUND * size;
  return { text: whole ? logsText.snapshot(last) : formatUpTo(last), whole };
}

/** Fills the box that it lies in. */
export const Hatching = () => (
  <svg className={styles.hatching}>
    <rect width="100%" height="100%" />
  </svg>
);

/** Of which log, and from which index on places are counted. */
interface RowPosition {
  readonly id: number;
  readonly visible: VisibleLogs;
  readonly base: number;
}

interface LogPrefixProps extends RowPosition, Pick<GridCellProps, 'place' | 'tabIndex'> {
  readonly known: LogProgress;
  /** It covers the entries up to here; 0: there is none. */
  readonly snapshot: number;
}

/** What a log begins with where that is not drawn entry by entry: a snapshot, and what has scrolled out of sight. */
export function LogPrefix({ id, visible, base, known, snapshot, ...cell }: LogPrefixProps) {
  const { first, folded } = visible;
  const { lastIndex, lastApplied, status } = known;
  const block = snapshot > 0 ? placeLogPrefix(visible, snapshot, base) : null;
  if (folded === 0)
    return block && <Block text={snapshotBlockText(snapshot, block.width, visible.size).text} {...block} />;
  const before = Math.min(first - 1, lastIndex);
  const place = placeLogPrefix(visible, first - 1, base)!;
  const isApplied = before > 0 && lastApplied >= before;
  const name = before > 0 ? logsText.earlierEntries(before, id) : logsText.noEarlier(id);
  return (
    <>
      {block ? (
        <Block text={snapshotBlockText(snapshot, block.width, visible.size).text} {...block} />
      ) : (
        <span className={styles.entries} style={place} aria-hidden="true">
          {before > 0 && formatUpTo(before)}
        </span>
      )}
      <CoveredCell
        {...cell}
        {...place}
        name={block ? logsText.inSnapshot(snapshot) : name}
        applied={isApplied ? (status === 'down' ? 'hollow' : 'yes') : 'no'}
      />
    </>
  );
}

interface BlockProps {
  readonly text: string;
  readonly left: number;
  readonly width: number;
}

/** The cells of its entries lie on it, and carry their names. */
const Block = ({ text, left, width }: BlockProps) => (
  <span className={styles.block} style={{ left, width }} aria-hidden="true">
    <span className={styles.sheet}>
      <Hatching />
      <span className={styles.range}>{text}</span>
    </span>
  </span>
);

export const useIncomingSnapshot = (id: number) =>
  useStore(useShallow((state: State) => findIncomingSnapshot(state, id)));

/** How much of a snapshot has arrived, below the places that it will take. */
export function IncomingSnapshotBar({ id, visible, base }: RowPosition) {
  const arriving = useIncomingSnapshot(id);
  const place = arriving && placeLogPrefix(visible, arriving.last, base);
  return (
    place && (
      <span className={styles.arriving} style={place} aria-hidden="true">
        <i style={{ width: `${(100 * arriving.parts) / arriving.of}%` }} />
      </span>
    )
  );
}
