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

/** The width of hatching that must stay visible around the label, as a multiple of the font size. */
const LABEL_PADDING = 1.7;

/** Returns the label for a snapshot block of the given width. `whole` is true if the word "snapshot" fits too. */
export function snapshotBlockText(lastIndex: number, width: number, fontSize: number) {
  const whole = textWidth(logsText.snapshot(lastIndex), fontSize, true) <= width - LABEL_PADDING * fontSize;
  return { text: whole ? logsText.snapshot(lastIndex) : formatUpTo(lastIndex), whole };
}

/** Fills its positioned parent with diagonal lines. */
export const Hatching = () => (
  <svg className={styles.hatching}>
    <rect width="100%" height="100%" />
  </svg>
);

/** Identifies a log row. `originIndex` is the log index at x = 0. */
interface RowPosition {
  readonly id: number;
  readonly visible: VisibleLogs;
  readonly originIndex: number;
}

interface LogPrefixProps extends RowPosition, Pick<GridCellProps, 'place' | 'tabIndex'> {
  readonly progress: LogProgress;
  /** The last index in the server's snapshot, or 0 if it has none. */
  readonly snapshot: number;
}

/** Draws the start of a log as one block, if it is in a snapshot or has scrolled out of view. */
export function LogPrefix({ id, visible, originIndex, progress, snapshot, ...cell }: LogPrefixProps) {
  // `mergedColumnCount` is the number of columns that summarize the entries before index `first`.
  const { first, mergedColumnCount } = visible;
  const { lastIndex, lastApplied, status } = progress;
  const block = snapshot > 0 ? placeLogPrefix(visible, snapshot, originIndex) : null;
  if (mergedColumnCount === 0)
    return block && <Block text={snapshotBlockText(snapshot, block.width, visible.size).text} {...block} />;
  const lastHidden = Math.min(first - 1, lastIndex);
  const bounds = placeLogPrefix(visible, first - 1, originIndex)!;
  const isApplied = lastHidden > 0 && lastApplied >= lastHidden;
  const name = lastHidden > 0 ? logsText.earlierEntries(lastHidden, id) : logsText.noEarlier(id);
  return (
    <>
      {block ? (
        <Block text={snapshotBlockText(snapshot, block.width, visible.size).text} {...block} />
      ) : (
        <span className={styles.entries} style={bounds} aria-hidden="true">
          {lastHidden > 0 && formatUpTo(lastHidden)}
        </span>
      )}
      <CoveredCell
        {...cell}
        {...bounds}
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

/** Hidden from screen readers, because the cells on top of the block have the accessible names. */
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

/** A progress bar for an incoming snapshot, drawn below the entries that the snapshot covers. */
export function IncomingSnapshotBar({ id, visible, originIndex }: RowPosition) {
  const incomingSnapshot = useIncomingSnapshot(id);
  const bounds = incomingSnapshot && placeLogPrefix(visible, incomingSnapshot.last, originIndex);
  return (
    bounds && (
      <span className={styles.arriving} style={bounds} aria-hidden="true">
        <i style={{ width: `${(100 * incomingSnapshot.receivedChunks) / incomingSnapshot.totalChunks}%` }} />
      </span>
    )
  );
}
