import { range } from 'd3';
import type { ReactNode } from 'react';
import type { LogPuzzle } from '../../../formats/link/types.ts';
import { omittedEntriesText } from '../../../narration/log-text.ts';
import type { ServerLog } from '../../../narration/safety/impossible-logs.ts';
import { SmallLogTable, type SmallLogRow } from '../../components/log-entry/SmallLogTable.tsx';
import styles from './PuzzleLogs.module.css';

/** The logs of a puzzle, drawn without giving away which entries a future leader could overwrite. */
export function PuzzleLogs(props: { readonly puzzle: LogPuzzle; readonly logs: readonly ServerLog[] }): ReactNode {
  const { puzzle, logs } = props;
  const indexes = range(puzzle.firstIndex, Math.max(...logs.map(({ log }) => log.length)) + 1);
  const rows = logs.map(({ id, log, currentTerm }): SmallLogRow => ({
    header: `S${id}${puzzle.servers[id - 1]!.isDown ? ' (down)' : ''}`,
    // The look 'unknown' draws an entry as neither committed nor uncommitted.
    cells: log
      .slice(puzzle.firstIndex - 1)
      .map((term) => ({ entry: { className: styles.entry, term, look: 'unknown' } })),
    note: currentTerm,
  }));
  return (
    <div>
      <div className={styles.scroller} role="group" aria-label="Logs" tabIndex={0}>
        <SmallLogTable className={styles.logs} indexes={indexes} rows={rows} noteTitle="Current term" />
      </div>
      <p className={styles.hint}>
        Each entry shows its term. {puzzle.firstIndex > 1 && omittedEntriesText(puzzle.firstIndex)}
      </p>
    </div>
  );
}
