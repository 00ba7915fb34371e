import { range } from 'd3';
import { type CSSProperties, memo, useMemo, useRef } from 'react';
import { useSize } from '../../hooks/use-size.ts';
import { useStoreFields } from '../../hooks/use-store-fields.ts';
import { projectorColumns, projectorRows, fitCommandFont } from '../../geometry/logs/projector-layout.ts';
import { centeredRow } from '../../geometry/logs/rows.ts';
import { LogLegend } from './LogLegend.tsx';
import { useVisibleLogs } from './use-visible-logs.ts';
import styles from './ProjectorLogs.module.css';
import { logsText } from './text.ts';
import { LogTable } from './LogTable.tsx';
import { useSideColumn } from './side-column.ts';

/** All lengths are in pixels. This size is assumed until the table's space has been measured. */
const DEFAULT_SIZE = { width: 500, height: 268 };
const HEADER_HEIGHT = 26;
const ROW_LABEL_WIDTH = 82;
const MARGIN = 14;
const LABEL_FONT_SIZE = 15;

/** The logs in the projector view, sized to be readable from the back of a classroom. */
export const ProjectorLogs = memo(function ProjectorLogs() {
  const scroller = useRef<HTMLDivElement>(null);
  const { width, height } = useSize(scroller, DEFAULT_SIZE);
  const { serverCount, logs: logWindow } = useStoreFields('serverCount', 'logs');
  const serverIds = useMemo(() => range(1, serverCount + 1), [serverCount]);
  const sideColumn = useSideColumn(LABEL_FONT_SIZE);
  const showsStateMachines = sideColumn?.kind === 'stateMachine';
  const availableWidth = Math.max(60, width - ROW_LABEL_WIDTH - MARGIN - (sideColumn?.width ?? 0));
  const sizes = useMemo(
    () =>
      fitCommandFont(availableWidth, logWindow, projectorRows(height - HEADER_HEIGHT, serverCount), showsStateMachines),
    [availableWidth, logWindow, height, serverCount, showsStateMachines],
  );
  const { rowHeight, cellHeight, termFontSize, commandFontSize } = sizes;
  const rows = useMemo(() => centeredRow(rowHeight, cellHeight), [rowHeight, cellHeight]);
  const layout = useMemo(() => projectorColumns(availableWidth, logWindow, sizes), [availableWidth, logWindow, sizes]);
  const visible = useVisibleLogs(logWindow, layout, commandFontSize);
  const fontSizes = {
    '--term-size': `${termFontSize}px`,
    '--command-size': `${commandFontSize}px`,
    '--label-size': `${LABEL_FONT_SIZE}px`,
  };
  return (
    <section className={styles.logs} style={fontSizes as CSSProperties} aria-label={logsText.logs}>
      <div ref={scroller} className={styles.scroller}>
        <LogTable
          {...{ visible, serverIds, layout, rows, availableWidth, sideColumn }}
          headerHeight={HEADER_HEIGHT}
          inset={MARGIN}
          glyphSize={24}
          left={ROW_LABEL_WIDTH}
        />
      </div>
      <div className={styles.footer}>
        {logWindow.longestLogLength === 0 ? (
          logsText.empty
        ) : (
          <LogLegend {...{ visible, layout, serverIds }} leader={0} showsApplied form="line" />
        )}
      </div>
    </section>
  );
});
