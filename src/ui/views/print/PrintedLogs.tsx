import { configurationName, selectHasMembershipChanged } from '../../components/quorum/configuration-names.ts';
import { SubscriptText } from '../../components/text/SubscriptText.tsx';
import { fullEntryText } from '../../geometry/logs/cells.ts';
import { formatClock, formatUpTo } from '../../../narration/core/numbers.ts';
import type { State } from '../../store/index.ts';
import {
  columnIndexes,
  countCoveredColumns,
  lastColumns,
  logOfServer,
  logRowCells,
} from '../../geometry/logs/table.ts';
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
  const columns = lastColumns(logs, MOST);
  const { first } = columns;
  const indexes = columnIndexes(columns);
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
            {membersChange && <th scope="col">{handoutText.configuration}</th>}
          </tr>
        </thead>
        <tbody>
          {servers.slice(1).map(({ id, status, snapshotIndex, lastIndex }) => (
            <tr key={id}>
              <th scope="row">{handoutText.server(id, status)}</th>
              {snapshotIndex > 0 && (isCut || snapshotIndex >= first) ? (
                <td data-snapshot="" colSpan={countCoveredColumns(columns, snapshotIndex) + (isCut ? 1 : 0)}>
                  {handoutText.snapshot(snapshotIndex)}
                </td>
              ) : (
                isCut && <td>{lastIndex > 0 && formatUpTo(Math.min(lastIndex, first - 1))}</td>
              )}
              {logRowCells(logOfServer(logs, id, snapshotIndex), columns).map(
                ({ index, state, entry }) =>
                  state !== 'covered' && (
                    <td key={index} data-entry={entry ? (entry.kind ?? '') : undefined}>
                      <b>{entry?.term}</b>
                      {!isWide && (
                        <span>{entry && <SubscriptText text={fullEntryText(entry) || handoutText.noop} />}</span>
                      )}
                    </td>
                  ),
              )}
              {membersChange && (
                <td>
                  <SubscriptText text={configurationName(others.members, id)} />
                </td>
              )}
            </tr>
          ))}
        </tbody>
      </table>
    </figure>
  );
}
