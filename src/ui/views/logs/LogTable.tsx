import type { CSSProperties, ReactNode } from 'react';
import { selectHasMembershipChanged } from '../../components/quorum/configuration-names.ts';
import type { State } from '../../store/index.ts';
import { CONFIGURATION_COLUMN_WIDTH, ConfigurationColumn } from './ConfigurationColumn.tsx';
import { LogGrid, type LogGridProps } from './LogGrid.tsx';
import { selectShowsStateMachines, STATE_MACHINE_COLUMN_WIDTH, StateMachineColumn } from './StateMachineColumn.tsx';
import styles from './Logs.module.css';

const SIDE_COLUMNS = {
  configuration: { Column: ConfigurationColumn, width: CONFIGURATION_COLUMN_WIDTH },
  stateMachine: { Column: StateMachineColumn, width: STATE_MACHINE_COLUMN_WIDTH },
} as const;

/** The column to the right of the entries. */
export type LogSideColumn = keyof typeof SIDE_COLUMNS | null;

export const selectSideColumn = (state: State): LogSideColumn =>
  selectHasMembershipChanged(state) ? 'configuration' : selectShowsStateMachines(state) ? 'stateMachine' : null;

export const sideColumnWidth = (column: LogSideColumn): number => (column ? SIDE_COLUMNS[column].width : 0);

interface LogTableProps extends LogGridProps {
  /** The class must make the element the containing block of the table's parts. */
  readonly className: string | undefined;
  readonly style: CSSProperties;
  /** Drawn under the table. */
  readonly backdrop?: ReactNode;
  /** Draws the label at the left of a row. Screen readers get the row's name from the grid instead. */
  readonly renderRowLabel?: ((id: number) => ReactNode) | undefined;
  readonly sideColumn?: LogSideColumn;
  /** Drawn over the table: the legend, or a note. */
  readonly children?: ReactNode;
}

/** The logs of the current run: row labels, the grid of entries and a side column. The caller chooses the sizes. */
export function LogTable({ className, style, backdrop, renderRowLabel, sideColumn, children, ...grid }: LogTableProps) {
  const { serverIds, headerHeight, rowHeight } = grid;
  const Column = sideColumn && SIDE_COLUMNS[sideColumn].Column;
  return (
    <div className={className} style={style}>
      {backdrop}
      {renderRowLabel && (
        <div className={styles.heads} style={{ top: headerHeight }} aria-hidden="true">
          {serverIds.map((id) => (
            <div key={id} style={{ height: rowHeight }}>
              {renderRowLabel(id)}
            </div>
          ))}
        </div>
      )}
      <LogGrid {...grid} />
      {Column && <Column serverIds={serverIds} headerHeight={headerHeight} rowHeight={rowHeight} />}
      {children}
    </div>
  );
}
