import { range } from 'd3';
import { type CSSProperties, memo, useMemo, useRef } from 'react';
import { useShallow } from 'zustand/shallow';
import { useSize } from '../../hooks/use-size.ts';
import { selectHasMembershipChanged } from '../../components/quorum/configuration-names.ts';
import { useStoreFields } from '../../hooks/use-store-fields.ts';
import { RoleGlyph } from '../../kit/glyphs/index.ts';
import { projectorColumns, projectorRows, fitCommandFont } from '../../geometry/logs/projector-layout.ts';
import { type State, useStore } from '../../store/index.ts';
import { CONFIGURATION_COLUMN_WIDTH, ConfigurationColumn } from './ConfigurationColumn.tsx';
import { LogLegend } from './LogLegend.tsx';
import { LogGrid } from './LogGrid.tsx';
import { useVisibleLogs } from './use-visible-logs.ts';
import styles from './ProjectorLogs.module.css';
import { selectShowsStateMachines, StateMachineColumn, STATE_MACHINE_COLUMN_WIDTH } from './StateMachineColumn.tsx';
import { logsText } from './text.ts';

/** What is drawn before the box has been measured. */
const UNMEASURED = { width: 500, height: 314 };
const HEADER = 26;
/** All that is drawn is explained: in one line where that is long enough, else in two. */
const legendOf = (width: number) => (width >= 560 ? { lines: 1, height: 28 } : { lines: 2, height: 46 });
/** A server's outline and id before its cells, and what stays free behind them. */
const HEAD = 82;
const LEGEND = { size: 14, between: 12, inset: 14 };
const BEHIND = 14;
/** Cells stand so much above the middle of their rows: below them is what is applied. */
const RAISED = 2.5;

const look = (id: number) => (state: State) => {
  const server = state.servers[id];
  return [server?.role ?? 'follower', server?.status ?? 'up', server?.currentTerm ?? 0] as const;
};

/** The logs in front of a class: large enough for the last row. */
export const ProjectorLogs = memo(function ProjectorLogs() {
  const element = useRef<HTMLElement>(null);
  const { width, height } = useSize(element, UNMEASURED);
  const { size, logs: window } = useStoreFields('size', 'logs');
  const ids = useMemo(() => range(1, size + 1), [size]);
  const legend = legendOf(width);
  const hasGoesBy = useStore(selectHasMembershipChanged);
  const hasStores = useStore(selectShowsStateMachines);
  const room = Math.max(
    60,
    width - HEAD - BEHIND - (hasGoesBy ? CONFIGURATION_COLUMN_WIDTH : hasStores ? STATE_MACHINE_COLUMN_WIDTH : 0),
  );
  const rows = useMemo(
    () => fitCommandFont(room, window, projectorRows(height - HEADER - legend.height, size), hasStores),
    [room, window, height, legend.height, size, hasStores],
  );
  const layout = useMemo(() => projectorColumns(room, window, rows), [room, window, rows]);
  const seen = useVisibleLogs(window, layout, rows.command);
  const type = { '--term-size': `${rows.term}px`, '--command-size': `${rows.command}px` };
  return (
    <section ref={element} className={styles.logs} aria-label={logsText.logs}>
      <div
        className={styles.rows}
        style={{ height: HEADER + size * rows.row + legend.height, ...type } as CSSProperties}
      >
        <div className={styles.heads} style={{ top: HEADER - RAISED }} aria-hidden="true">
          {ids.map((id) => (
            <Head key={id} id={id} height={rows.row} />
          ))}
        </div>
        <LogGrid
          seen={seen}
          ids={ids}
          layout={layout}
          row={rows.row}
          cell={rows.cell}
          header={HEADER}
          left={HEAD}
          room={room}
          leader={0}
        />
        {hasStores && <StateMachineColumn ids={ids} header={HEADER} row={rows.row} />}
        {hasGoesBy && <ConfigurationColumn ids={ids} header={HEADER} row={rows.row} />}
        {window.longest === 0 ? (
          <p className={styles.empty}>{logsText.empty}</p>
        ) : (
          <LogLegend
            seen={seen}
            ids={ids}
            leader={0}
            width={width - LEGEND.inset}
            height={legend.height}
            type={{ ...LEGEND, lines: legend.lines }}
          />
        )}
      </div>
    </section>
  );
});

/** The rows of the grid carry the names. */
function Head({ id, height }: { readonly id: number; readonly height: number }) {
  const [role, status, term] = useStore(useShallow(look(id)));
  return (
    <span className={styles.head} style={{ height }}>
      <RoleGlyph role={role} status={status} term={term} size={24} />S{id}
    </span>
  );
}
