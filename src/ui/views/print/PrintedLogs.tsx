import { range } from 'd3';
import { configurationName, selectHasMembershipChanged } from '../../components/quorum/configuration-names.ts';
import { entryAt, fullEntryText } from '../../geometry/logs/cells.ts';
import { formatClock, formatUpTo } from '../../../narration/core/numbers.ts';
import type { State } from '../../store/index.ts';
import styles from './print.module.css';
import { handoutText } from './text.ts';

/** A moment as far as its logs are drawn. */
export type PrintedLogsState = Pick<State, 'logs' | 'servers' | 'clock' | 'members' | 'run' | 'size'>;

/** So many columns have room for commands, and for terms alone. */
const WITH_COMMANDS = 11;
const MOST = 18;
const LONGEST_COMMAND = 5;

/** The logs as figures of the paper have them: terms and commands, and no word on what is safe. */
export function PrintedLogs({ logs, servers, clock, ...others }: PrintedLogsState) {
  if (logs.longest === 0) return null;
  const indexes = range(Math.max(logs.first, logs.last - MOST + 1), logs.last + 1);
  const first = indexes[0]!;
  const membersChange = selectHasMembershipChanged(others);
  // What a snapshot covers may lie before all that has room.
  const isCut = first > 1 && servers.some((server) => server && server.snapshotIndex > 0);
  const isWide =
    indexes.length > WITH_COMMANDS || logs.entries.some((entry) => fullEntryText(entry).length > LONGEST_COMMAND);
  return (
    <figure>
      <figcaption>{handoutText.logs(formatClock(clock))}</figcaption>
      <table className={styles.logs}>
        <thead>
          <tr>
            <th scope="col">{handoutText.index}</th>
            {isCut && <th scope="col">…</th>}
            {indexes.map((index) => (
              <th key={index} scope="col">
                {index}
              </th>
            ))}
            {membersChange && <th scope="col">{handoutText.goesBy}</th>}
          </tr>
        </thead>
        <tbody>
          {servers.slice(1).map(({ id, status, snapshotIndex, lastIndex }) => (
            <tr key={id}>
              <th scope="row">{handoutText.server(id, status)}</th>
              {snapshotIndex > 0 && (isCut || snapshotIndex >= first) ? (
                <td
                  data-snapshot=""
                  colSpan={Math.max(0, Math.min(snapshotIndex, logs.last) - first + 1) + (isCut ? 1 : 0)}
                >
                  {handoutText.snapshot(snapshotIndex)}
                </td>
              ) : (
                isCut && <td>{lastIndex > 0 && formatUpTo(Math.min(lastIndex, first - 1))}</td>
              )}
              {indexes
                .filter((index) => index > snapshotIndex)
                .map((index) => {
                  const entry = entryAt(logs, id, index);
                  return (
                    <td key={index} data-entry={entry?.kind ?? (entry && '')}>
                      <b>{entry?.term}</b>
                      {!isWide && <span>{entry && (fullEntryText(entry) || handoutText.noop)}</span>}
                    </td>
                  );
                })}
              {membersChange && <td>{configurationName(others.members, id)}</td>}
            </tr>
          ))}
        </tbody>
      </table>
    </figure>
  );
}
