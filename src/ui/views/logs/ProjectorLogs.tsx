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

/** The size to assume until the element has been measured. */
const DEFAULT_SIZE = { width: 500, height: 314 };
const HEADER_HEIGHT = 26;
/** Uses two lines in a narrow view, so that the legend can explain every visible symbol. */
const legendSize = (width: number) => (width >= 560 ? { lines: 1, height: 28 } : { lines: 2, height: 46 });
/** The width of the row labels, in pixels. */
const ROW_LABEL_WIDTH = 82;
const LEGEND = { size: 14, gap: 12, inset: 14 };
const RIGHT_MARGIN = 14;

const renderHead = (id: number) => <ServerHead id={id} glyphSize={24} className={styles.head} />;

/** The logs in the projector view, sized to be readable from the back of a classroom. */
export const ProjectorLogs = memo(function ProjectorLogs() {
  const element = useRef<HTMLElement>(null);
  const { width, height } = useSize(element, DEFAULT_SIZE);
  const { size, logs: window } = useStoreFields('size', 'logs');
  const ids = useMemo(() => range(1, size + 1), [size]);
  const legend = legendSize(width);
  const sideColumn = useStore(selectSideColumn);
  const showsStateMachines = sideColumn === 'stateMachine';
  const availableWidth = Math.max(60, width - ROW_LABEL_WIDTH - RIGHT_MARGIN - sideColumnWidth(sideColumn));
  // The row and cell heights and the font sizes of terms and commands, all in pixels.
  const rows = useMemo(
    () =>
      fitCommandFont(
        availableWidth,
        window,
        projectorRows(height - HEADER_HEIGHT - legend.height, size),
        showsStateMachines,
      ),
    [availableWidth, window, height, legend.height, size, showsStateMachines],
  );
  const layout = useMemo(() => projectorColumns(availableWidth, window, rows), [availableWidth, window, rows]);
  const visible = useVisibleLogs(window, layout, rows.command);
  const fontSizes = { '--term-size': `${rows.term}px`, '--command-size': `${rows.command}px` };
  return (
    <section ref={element} className={styles.logs} aria-label={logsText.logs}>
      <LogTable
        {...{ visible, ids, layout, availableWidth, sideColumn, renderHead }}
        className={styles.rows}
        style={{ height: HEADER_HEIGHT + size * rows.row + legend.height, ...fontSizes } as CSSProperties}
        rowHeight={rows.row}
        cell={rows.cell}
        headerHeight={HEADER_HEIGHT}
        left={ROW_LABEL_WIDTH}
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
            metrics={{ ...LEGEND, lines: legend.lines }}
          />
        )}
      </LogTable>
    </section>
  );
});
