import { range } from 'd3';
import { type CSSProperties, memo, useMemo, useRef } from 'react';
import { NO_SERVER } from '../../geometry/server-ids.ts';
import { useSize } from '../../hooks/use-size.ts';
import { useStoreFields } from '../../hooks/use-store-fields.ts';
import { projectorLogColumns, projectorLogRows } from '../../geometry/logs/projector.ts';
import { LogLegend } from './LogLegend.tsx';
import { useVisibleLogs } from './use-visible-logs.ts';
import styles from './ProjectorLogs.module.css';
import { logsText } from './text.ts';
import { LogTable } from './LogTable.tsx';
import { useSideColumn } from './side-column.ts';

/** All lengths are in pixels. This size is assumed until the table's space has been measured. */
const DEFAULT_SIZE = { width: 500, height: 268 };
const HEADER_HEIGHT = 22;
const ROW_LABEL_WIDTH = 66;
const MARGIN = 7;
const LABEL_FONT_SIZE = 15;
const TERM_FONT_SIZE = 17;
const COMMAND_FONT_SIZE = 13;
const MIN_ENTRIES_WIDTH = 60;

/** The logs in the projector view, sized to be readable from the back of a classroom. */
export const ProjectorLogs = memo(function ProjectorLogs() {
  const scroller = useRef<HTMLDivElement>(null);
  const { width, height } = useSize(scroller, DEFAULT_SIZE);
  const { serverCount, logs: logWindow } = useStoreFields('serverCount', 'logs');
  const serverIds = useMemo(() => range(1, serverCount + 1), [serverCount]);
  const sideColumn = useSideColumn(LABEL_FONT_SIZE);
  // If the side column shows the state machines, the entries keep their commands, which explain the values there.
  const keepsCommands = sideColumn?.kind === 'stateMachine';
  const availableWidth = Math.max(MIN_ENTRIES_WIDTH, width - ROW_LABEL_WIDTH - MARGIN - (sideColumn?.width ?? 0));
  const rows = useMemo(() => projectorLogRows(height - HEADER_HEIGHT, serverCount), [height, serverCount]);
  const { cellHeight } = rows;
  const { textScale, layout } = useMemo(
    () => projectorLogColumns(availableWidth, logWindow, { cellHeight, keepsCommands }),
    [availableWidth, logWindow, cellHeight, keepsCommands],
  );
  const visibleLogs = useVisibleLogs(logWindow, layout, COMMAND_FONT_SIZE * textScale);
  const fontSizes = {
    '--term-size': `${TERM_FONT_SIZE * textScale}px`,
    '--command-size': `${COMMAND_FONT_SIZE * textScale}px`,
    '--label-size': `${LABEL_FONT_SIZE}px`,
  };
  return (
    <section className={styles.logs} style={fontSizes as CSSProperties} aria-label={logsText.logs}>
      <div ref={scroller} className={styles.scroller}>
        <LogTable
          visible={visibleLogs}
          serverIds={serverIds}
          layout={layout}
          rows={rows}
          availableWidth={availableWidth}
          sideColumn={sideColumn}
          headerHeight={HEADER_HEIGHT}
          inset={MARGIN}
          glyphSize={28}
          left={ROW_LABEL_WIDTH}
        />
      </div>
      <div className={styles.footer}>
        {logWindow.longestLogLength === 0 ? (
          logsText.empty
        ) : (
          <LogLegend
            visible={visibleLogs}
            layout={layout}
            serverIds={serverIds}
            leader={NO_SERVER}
            showsApplied
            form="minimal"
          />
        )}
      </div>
    </section>
  );
});
