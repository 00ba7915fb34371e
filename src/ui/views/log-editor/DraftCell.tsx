import type { Term } from '../../../raft/core/types.ts';
import type { EntrySafetyRange } from '../../../narration/safety/impossible-logs.ts';
import { EntryBox } from '../../components/log-entry/EntryBox.tsx';
import styles from './LogEditor.module.css';

/**
 * Logs that a user typed in have no history, so every entry's commitment is unknown. Safety has separate marks: a frame
 * around a safe entry, and a stop sign on an entry that will be overwritten.
 */
export function DraftCell(props: {
  readonly term: Term;
  /** Undefined if there is no analysis. */
  readonly status: EntrySafetyRange['status'] | undefined;
  /** Whether this entry makes the logs impossible. */
  readonly isInvalid?: boolean;
  readonly size?: { readonly width: number; readonly height: number };
}) {
  const { term, status, isInvalid = false, size } = props;
  return (
    <EntryBox
      className={styles.cell}
      look="unknown"
      term={term}
      willBeOverwritten={status === 'removed'}
      {...size}
      data-fate={status}
      data-wrong={isInvalid || undefined}
    />
  );
}
