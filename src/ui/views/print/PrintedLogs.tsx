import { configurationName, selectHasMembershipChanged } from '../../components/quorum/configuration-names.ts';
import { SubscriptText } from '../../components/text/SubscriptText.tsx';
import { fullEntryText } from '../../geometry/logs/cells.ts';
import { formatClock, formatEntryRange } from '../../../narration/core/numbers.ts';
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

/** The parts of the state that are needed to print the logs. */
export type PrintedLogsState = Pick<State, 'logs' | 'servers' | 'clock' | 'membership' | 'run' | 'serverCount'>;

/** The number of columns that fit with commands, and with only terms. */
const MAX_COLUMNS_WITH_COMMANDS = 11;
const MAX_COLUMNS = 18;
const MAX_COMMAND_LENGTH = 5;

/**
 * Prints the logs like the paper's figures, with terms and commands. It doesn't mark committed entries, which could
 * reveal an answer.
 */
export function PrintedLogs({ logs, servers, clock, ...membershipState }: PrintedLogsState) {
  if (logs.longestLogLength === 0) return null;
  // An entry in the `covered` state is in a snapshot, so it gets no cell of its own.
  const columns = lastColumns(logs, MAX_COLUMNS);
  const { first: firstIndex } = columns;
  const indexes = columnIndexes(columns);
  const showsConfiguration = selectHasMembershipChanged(membershipState);
  // A snapshot may end before the first printed index, so it needs an extra column.
  const hasLeadingColumn = firstIndex > 1 && servers.some((server) => server && server.snapshotIndex > 0);
  const hidesCommands =
    indexes.length > MAX_COLUMNS_WITH_COMMANDS ||
    logs.entries.some((entry) => fullEntryText(entry).length > MAX_COMMAND_LENGTH);
  return (
    <figure>
      <figcaption>{handoutText.logs(formatClock(clock))}</figcaption>
      <table className={styles.logs}>
        <thead>
          <tr>
            <th scope="col">{handoutText.index}</th>
            {hasLeadingColumn && <th scope="col">…</th>}
            {indexes.map((index) => (
              <th key={index} scope="col">
                {index}
              </th>
            ))}
            {showsConfiguration && <th scope="col">{handoutText.configuration}</th>}
          </tr>
        </thead>
        <tbody>
          {servers.slice(1).map(({ id, status, snapshotIndex, lastIndex }) => (
            <tr key={id}>
              <th scope="row">{handoutText.server(id, status)}</th>
              {snapshotIndex > 0 && (hasLeadingColumn || snapshotIndex >= firstIndex) ? (
                <td data-snapshot="" colSpan={countCoveredColumns(columns, snapshotIndex) + (hasLeadingColumn ? 1 : 0)}>
                  {handoutText.snapshot(snapshotIndex)}
                </td>
              ) : (
                hasLeadingColumn && <td>{lastIndex > 0 && formatEntryRange(Math.min(lastIndex, firstIndex - 1))}</td>
              )}
              {logRowCells(logOfServer(logs, id, snapshotIndex), columns).map(
                ({ index, state, entry }) =>
                  state !== 'covered' && (
                    <td key={index} data-entry={entry ? (entry.kind ?? '') : undefined}>
                      <b>{entry?.term}</b>
                      {!hidesCommands && (
                        <span>{entry && <SubscriptText text={fullEntryText(entry) || handoutText.noop} />}</span>
                      )}
                    </td>
                  ),
              )}
              {showsConfiguration && (
                <td>
                  <SubscriptText text={configurationName(membershipState.membership, id)} />
                </td>
              )}
            </tr>
          ))}
        </tbody>
      </table>
    </figure>
  );
}
