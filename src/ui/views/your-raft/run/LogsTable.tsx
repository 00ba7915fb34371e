import { range } from 'd3';
import type { ReactNode } from 'react';
import type { RunMoment, ServerMoment } from '../../../../workers/log-viewer/queries/types.ts';
import { EntryBox } from '../../../components/log-entry/EntryBox.tsx';
import { IconButton, icons } from '../../../kit/controls/index.ts';
import styles from './ServerPane.module.css';
import { elide, runText } from './text.ts';

interface Props {
  readonly headingId: string;
  readonly rowHeaders: readonly ReactNode[];
  readonly moment: RunMoment;
  readonly entryCount: number;
  readonly showsCommands: boolean;
  readonly onFirstIndexChange: (index: number) => void;
}

const MAX_COMMAND_LENGTH = 8;

/** A few columns of each server's Raft log, with buttons that page through longer logs. */
export function LogsTable(props: Props): ReactNode {
  const { headingId, rowHeaders, moment, entryCount, showsCommands, onFirstIndexChange } = props;
  const { firstIndex, lastIndex, servers } = moment;
  const indexes = range(firstIndex, firstIndex + entryCount);
  return (
    <table aria-labelledby={headingId}>
      <thead>
        <tr>
          <th scope="col">
            {lastIndex > entryCount ? (
              <span className={styles.pager}>
                <IconButton
                  label={runText.earlierEntries}
                  variant="quiet"
                  unavailable={firstIndex === 1}
                  onClick={() => onFirstIndexChange(firstIndex - entryCount)}
                >
                  <icons.ChevronLeft />
                </IconButton>
                <IconButton
                  label={runText.laterEntries}
                  variant="quiet"
                  unavailable={firstIndex + entryCount > lastIndex}
                  onClick={() => onFirstIndexChange(firstIndex + entryCount)}
                >
                  <icons.ChevronRight />
                </IconButton>
              </span>
            ) : (
              runText.index
            )}
          </th>
          {indexes.map((index) => (
            <th key={index} scope="col">
              {index}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {servers.map((server, row) => (
          <tr key={row}>
            {rowHeaders[row]}
            <LogCells {...{ server, firstIndex, entryCount, showsCommands }} />
          </tr>
        ))}
      </tbody>
    </table>
  );
}

interface LogCellsProps extends Pick<Props, 'entryCount' | 'showsCommands'> {
  readonly server: ServerMoment;
  readonly firstIndex: number;
}

function LogCells({
  server: { log, commitIndex, lastIndex, applied },
  firstIndex,
  entryCount,
  showsCommands,
}: LogCellsProps) {
  if (log === null || lastIndex === null || lastIndex < firstIndex)
    return (
      <td colSpan={entryCount} data-unknown="">
        {log === null || lastIndex === null ? runText.notLogged : runText.logEnd(lastIndex)}
      </td>
    );
  const { snapshotIndex } = log;
  const snapshotColumns = Math.max(0, Math.min(entryCount, snapshotIndex - firstIndex + 1));
  const entries = log.entries.slice(0, entryCount - snapshotColumns);
  const emptyColumns = entryCount - snapshotColumns - entries.length;
  return (
    <>
      {snapshotColumns > 0 && (
        <td colSpan={snapshotColumns}>
          <EntryBox
            role="img"
            aria-label={runText.snapshotThrough(snapshotIndex)}
            title={runText.snapshotThrough(snapshotIndex)}
            look="snapshot"
            command={snapshotColumns * 3 >= entryCount ? runText.snapshot : ''}
            width={48 * snapshotColumns}
          />
        </td>
      )}
      {entries.map(({ index, term, command }) => {
        const isFilled = index <= (commitIndex ?? 0);
        const isApplied = index <= (applied.at(-1)?.index ?? 0);
        const description = runText.entry(term, command, isFilled, isApplied);
        return (
          <td key={index} data-applied={isApplied || undefined}>
            <EntryBox
              role="img"
              aria-label={description}
              title={description}
              term={term}
              look={isFilled ? 'committed' : 'unknown'}
              command={showsCommands ? elide(command ?? '', MAX_COMMAND_LENGTH) : ''}
            />
          </td>
        );
      })}
      {emptyColumns > 0 && (
        <td colSpan={emptyColumns}>
          <span className="visually-hidden">{runText.noEntry}</span>
        </td>
      )}
    </>
  );
}
