import type { ReactNode } from 'react';
import { selectHasMembershipChanged } from '../../components/quorum/configuration-names.ts';
import { type State, useStore } from '../../store/index.ts';
import styles from './Logs.module.css';
import { logsText } from './text.ts';

/** Selects the note in the header, which says how to read the logs. */
function selectNote(state: State): string {
  if (state.branches.length > 1) return logsText.branch(state.branch);
  if (!selectHasMembershipChanged(state)) return logsText.entryNote;
  // With `membersAtApply`, a configuration takes effect when it is applied instead of when it is appended.
  return state.network.options.membersAtApply ? logsText.usesApplied : logsText.usesLatest;
}

/** The title of the logs, with the controls for long logs if there are any, and otherwise a note. */
export function LogsHeader({ controls }: { readonly controls: ReactNode }) {
  const note = useStore(selectNote);
  return (
    <div className={styles.header}>
      <h2>{logsText.logs}</h2>
      {controls || <span className={styles.note}>{note}</span>}
    </div>
  );
}
