import type { ReactNode } from 'react';
import { selectShowsVerdicts } from '../../components/question/lesson-selectors.ts';
import { selectHasMembershipChanged } from '../../components/quorum/configuration-names.ts';
import { type State, useStore } from '../../store/index.ts';
import styles from './Logs.module.css';
import { logsText } from './text.ts';

/** Returns the last committed entry that is beyond the commitIndex of every running server, or 0 if there is none. */
function committedAheadOfServers({ servers, logs }: State): number {
  const known = Math.max(
    0,
    ...servers.slice(1).map(({ status, commitIndex }) => (status === 'down' ? 0 : commitIndex)),
  );
  return Math.max(0, ...logs.entries.map(({ index, committed }) => (committed && index > known ? index : 0)));
}

/** Selects the note in the header, which says how to read the logs. */
function selectNote(state: State): string {
  // During playback this note would flash with every write, and during a lesson's question it could be the answer.
  const committedIndex = !state.playing && selectShowsVerdicts(state) ? committedAheadOfServers(state) : 0;
  if (committedIndex > 0) return logsText.committedAhead(committedIndex);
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
