import { type ReactNode, useId } from 'react';
import type { RunMoment, RunOutline } from '../../../../workers/log-viewer/queries/types.ts';
import { LogsTable } from './LogsTable.tsx';
import type { PanelLayout, ServerView } from './panel-layout.ts';
import panelStyles from './RunPanel.module.css';
import { ServerName } from './ServerName.tsx';
import styles from './ServerPane.module.css';
import { elide, runText } from './text.ts';

interface Props {
  readonly outline: RunOutline;
  readonly layout: PanelLayout;
  readonly moment: RunMoment;
  readonly view: ServerView;
  readonly onViewChange: (view: ServerView) => void;
  readonly onFirstIndexChange: (index: number) => void;
}

/** A wider name is left out next to the timeline, whose rows already have it. */
const MAX_REPEATED_NAME_WIDTH = 56;
const MAX_VOTE_LENGTH = 30;

/** What each server has last logged, up to the selected line: its Raft log or its variables. */
export function ServerPane({ outline, layout, moment, view, onViewChange, onFirstIndexChange }: Props): ReactNode {
  const { features, serverLabels } = outline;
  const { line } = moment.position;
  const headingId = useId();
  const views: readonly ServerView[] = features.has('commands') ? ['terms', 'commands', 'state'] : ['terms', 'state'];
  const rowHeaders = layout.names.map((name, row) => (
    <th key={row} scope="row">
      <ServerName row={row} label={serverLabels[row]!} name={name} />
    </th>
  ));
  return (
    <div className={panelStyles.pane}>
      <div className={panelStyles.header}>
        <h2 id={headingId}>{view === 'state' ? runText.stateAt(line) : runText.logsAt(line)}</h2>
        {features.has('logs') && (
          <select
            className={styles.viewPicker}
            aria-label={runText.view}
            value={view}
            onChange={(event) => onViewChange(event.currentTarget.value as ServerView)}
          >
            {views.map((choice) => (
              <option key={choice} value={choice}>
                {runText.views[choice]}
              </option>
            ))}
          </select>
        )}
      </div>
      <div
        className={styles.tableBox}
        data-view={view}
        data-long-names={layout.nameWidth > MAX_REPEATED_NAME_WIDTH || undefined}
      >
        {view === 'state' ? (
          <StateTable {...{ headingId, rowHeaders, moment, features }} />
        ) : (
          <LogsTable
            {...{ headingId, rowHeaders, moment, onFirstIndexChange }}
            entryCount={layout.entryCount}
            showsCommands={view === 'commands'}
          />
        )}
      </div>
    </div>
  );
}

interface StateTableProps extends Pick<RunOutline, 'features'> {
  readonly headingId: string;
  readonly rowHeaders: readonly ReactNode[];
  readonly moment: RunMoment;
}

function StateTable({ headingId, rowHeaders, moment, features }: StateTableProps): ReactNode {
  const optional = (['vote', 'commitIndex', 'lastIndex'] as const).filter((column) => features.has(column));
  const columns = ['role', 'term', ...optional] as const;
  return (
    <table aria-labelledby={headingId}>
      <thead>
        <tr>
          <th scope="col">
            <span>{runText.server}</span>
          </th>
          {columns.map((column) => (
            <th key={column} scope="col" data-column={column}>
              {runText.columns[column]}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {moment.servers.map((server, row) => (
          <tr key={row}>
            {rowHeaders[row]}
            {columns.map((column) => {
              const text = column === 'role' || column === 'vote' ? runText[column](server) : server[column];
              return (
                <td key={column} data-unknown={text === null || undefined}>
                  {elide(String(text ?? runText.unknown), MAX_VOTE_LENGTH)}
                </td>
              );
            })}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
