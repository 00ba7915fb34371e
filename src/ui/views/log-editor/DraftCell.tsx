import type { Term } from '../../../raft/core/types.ts';
import type { EntrySafetyRange } from '../../../narration/safety/impossible-logs.ts';
import { EntryBox } from '../../components/log-entry/EntryBox.tsx';
import styles from './LogEditor.module.css';

/**
 * Draws an entry as the log view does: with a colored base if it is on a majority, and dashed otherwise. Safety has
 * separate marks: a frame around a safe entry, and a stop sign on an entry that will be deleted.
 */
export function DraftCell(props: {
  readonly term: Term;
  /** The analyzed range that contains the entry, or undefined if there is no analysis. */
  readonly range: Pick<EntrySafetyRange, 'status' | 'isOnMajority'> | undefined;
  /** Whether this entry makes the logs impossible. */
  readonly isInvalid?: boolean;
}) {
  // The state 'open' means that the entry is not on a majority, and the status 'removed' that it will be deleted.
  const { term, range, isInvalid = false } = props;
  return (
    <EntryBox
      className={styles.cell}
      term={term}
      state={range && (range.isOnMajority ? 'majority' : 'open')}
      willBeOverwritten={range?.status === 'removed'}
      data-fate={range?.status}
      data-wrong={isInvalid || undefined}
    />
  );
}
