import { range } from 'd3';
import type { ReactNode } from 'react';
import type { LogPuzzle } from '../../../formats/link/types.ts';
import { omittedEntriesText } from '../../../narration/log-text.ts';
import type { ServerLog } from '../../../narration/safety/impossible-logs.ts';
import { EntryBox } from '../../components/log-entry/EntryBox.tsx';
import styles from './PuzzleLogs.module.css';

/** The logs of a puzzle, without any mark that says whether an entry is safe. */
export function PuzzleLogs(props: { readonly puzzle: LogPuzzle; readonly logs: readonly ServerLog[] }): ReactNode {
  const { puzzle, logs } = props;
  const indexes = range(puzzle.firstIndex, Math.max(...logs.map(({ log }) => log.length)) + 1);
  return (
    <div>
      <div className={styles.scroller} role="group" aria-label="Logs" tabIndex={0}>
        <table className={styles.logs}>
          <thead>
            <tr>
              <th scope="col">Index</th>
              {indexes.map((index) => (
                <th key={index} scope="col">
                  {index}
                </th>
              ))}
              <th scope="col">Current term</th>
            </tr>
          </thead>
          <tbody>
            {logs.map(({ id, log, currentTerm }) => (
              <tr key={id}>
                <th scope="row">
                  S{id}
                  {puzzle.servers[id - 1]!.isDown && ' (down)'}
                </th>
                {indexes.map((index) => (
                  <td key={index}>
                    {index <= log.length && <EntryBox className={styles.entry} term={log[index - 1]!} look="unknown" />}
                  </td>
                ))}
                <td>{currentTerm}</td>
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      <p className={styles.hint}>
        Each entry shows its term. {puzzle.firstIndex > 1 && omittedEntriesText(puzzle.firstIndex)}
      </p>
    </div>
  );
}
