import type { Term } from '../../../raft/core/types.ts';
import type { EntrySafetyRange } from '../../../narration/safety/impossible-logs.ts';
import { EntryBox } from '../../components/log-entry/EntryBox.tsx';
import styles from './LogEditor.module.css';

/**
 * An entry by its term, drawn as in the run: with a foot on a majority, dashed on fewer servers. What will become of it is
 * another question, and has marks of its own: a frame around what is safe, a stop on the corner of what will be removed.
 */
export function DraftCell(props: {
  readonly term: Term;
  /** The one that it is part of; undefined: nothing can be said of it. */
  readonly stretch: Pick<EntrySafetyRange, 'fate' | 'majority'> | undefined;
  /** It is what cannot be. */
  readonly wrong?: boolean;
}) {
  const { term, stretch, wrong = false } = props;
  return (
    <EntryBox
      className={styles.cell}
      term={term}
      state={stretch && (stretch.majority ? 'majority' : 'open')}
      doomed={stretch?.fate === 'removed'}
      data-fate={stretch?.fate}
      data-wrong={wrong || undefined}
    />
  );
}
