import { range } from 'd3';
import { type CSSProperties, memo, useMemo, useRef } from 'react';
import { useSize } from '../../hooks/use-size.ts';
import { useStoreFields } from '../../hooks/use-store-fields.ts';
import { projectorColumns, projectorRows, fitCommandFont } from '../../geometry/logs/projector-layout.ts';
import { useStore } from '../../store/index.ts';
import { LogLegend } from './LogLegend.tsx';
import { useVisibleLogs } from './use-visible-logs.ts';
import styles from './ProjectorLogs.module.css';
import { logsText } from './text.ts';
import { LogTable, selectSideColumn, sideColumnWidth } from './LogTable.tsx';
import { ServerHead } from './ServerHead.tsx';

/** What is drawn before the box has been measured. */
const UNMEASURED = { width: 500, height: 314 };
const HEADER = 26;
/** All that is drawn is explained: in one line where that is long enough, else in two. */
const legendOf = (width: number) => (width >= 560 ? { lines: 1, height: 28 } : { lines: 2, height: 46 });
/** A server's outline and id before its cells, and what stays free behind them. */
const HEAD = 82;
const LEGEND = { size: 14, between: 12, inset: 14 };
const BEHIND = 14;

const renderHead = (id: number) => <ServerHead id={id} glyphSize={24} className={styles.head} />;

/** The logs in front of a class: large enough for the last row. */
export const ProjectorLogs = memo(function ProjectorLogs() {
  const element = useRef<HTMLElement>(null);
  const { width, height } = useSize(element, UNMEASURED);
  const { size, logs: window } = useStoreFields('size', 'logs');
  const ids = useMemo(() => range(1, size + 1), [size]);
  const legend = legendOf(width);
  const sideColumn = useStore(selectSideColumn);
  const hasStores = sideColumn === 'stateMachine';
  const room = Math.max(60, width - HEAD - BEHIND - sideColumnWidth(sideColumn));
  const rows = useMemo(
    () => fitCommandFont(room, window, projectorRows(height - HEADER - legend.height, size), hasStores),
    [room, window, height, legend.height, size, hasStores],
  );
  const layout = useMemo(() => projectorColumns(room, window, rows), [room, window, rows]);
  const visible = useVisibleLogs(window, layout, rows.command);
  const type = { '--term-size': `${rows.term}px`, '--command-size': `${rows.command}px` };
  return (
    <section ref={element} className={styles.logs} aria-label={logsText.logs}>
      <LogTable
        {...{ visible, ids, layout, room, sideColumn, renderHead }}
        className={styles.rows}
        style={{ height: HEADER + size * rows.row + legend.height, ...type } as CSSProperties}
        row={rows.row}
        cell={rows.cell}
        header={HEADER}
        left={HEAD}
      >
        {window.longest === 0 ? (
          <p className={styles.empty}>{logsText.empty}</p>
        ) : (
          <LogLegend
            visible={visible}
            ids={ids}
            leader={0}
            width={width - LEGEND.inset}
            height={legend.height}
            type={{ ...LEGEND, lines: legend.lines }}
          />
        )}
      </LogTable>
    </section>
  );
});
