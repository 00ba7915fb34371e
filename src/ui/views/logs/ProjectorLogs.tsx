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
const LEGEND = { fontSize: 14, gap: 12, inset: 14 };
const RIGHT_MARGIN = 14;

const renderRowLabel = (id: number) => <ServerHead id={id} glyphSize={24} className={styles.head} />;

/** The logs in the projector view, sized to be readable from the back of a classroom. */
export const ProjectorLogs = memo(function ProjectorLogs() {
  const element = useRef<HTMLElement>(null);
  const { width, height } = useSize(element, DEFAULT_SIZE);
  const { serverCount, logs: logWindow } = useStoreFields('serverCount', 'logs');
  const serverIds = useMemo(() => range(1, serverCount + 1), [serverCount]);
  const legend = legendSize(width);
  const sideColumn = useStore(selectSideColumn);
  const showsStateMachines = sideColumn === 'stateMachine';
  const availableWidth = Math.max(60, width - ROW_LABEL_WIDTH - RIGHT_MARGIN - sideColumnWidth(sideColumn));
  const rows = useMemo(
    () =>
      fitCommandFont(
        availableWidth,
        logWindow,
        projectorRows(height - HEADER_HEIGHT - legend.height, serverCount),
        showsStateMachines,
      ),
    [availableWidth, logWindow, height, legend.height, serverCount, showsStateMachines],
  );
  const layout = useMemo(() => projectorColumns(availableWidth, logWindow, rows), [availableWidth, logWindow, rows]);
  const visible = useVisibleLogs(logWindow, layout, rows.commandFontSize);
  const fontSizes = { '--term-size': `${rows.termFontSize}px`, '--command-size': `${rows.commandFontSize}px` };
  return (
    <section ref={element} className={styles.logs} aria-label={logsText.logs}>
      <LogTable
        {...{ visible, serverIds, layout, availableWidth, sideColumn, renderRowLabel }}
        className={styles.rows}
        style={{ height: HEADER_HEIGHT + serverCount * rows.rowHeight + legend.height, ...fontSizes } as CSSProperties}
        rowHeight={rows.rowHeight}
        cellHeight={rows.cellHeight}
        headerHeight={HEADER_HEIGHT}
        left={ROW_LABEL_WIDTH}
      >
        {logWindow.longestLogLength === 0 ? (
          <p className={styles.empty}>{logsText.empty}</p>
        ) : (
          <LogLegend
            visible={visible}
            serverIds={serverIds}
            // No leader's nextIndex and matchIndex are shown.
            leader={0}
            width={width - LEGEND.inset}
            height={legend.height}
            metrics={{ ...LEGEND, lineCount: legend.lines }}
          />
        )}
      </LogTable>
    </section>
  );
});
