import { range } from 'd3';
import { type CSSProperties, memo, useMemo, useRef } from 'react';
import { useSize } from '../../hooks/use-size.ts';
import { useStoreFields } from '../../hooks/use-store-fields.ts';
import { logColumns } from '../../geometry/logs/columns.ts';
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
const ROW_HEIGHT = { min: 26, max: 52 };
const ROW_LABEL_WIDTH = 82;
const MARGIN = 14;
const LABEL_FONT_SIZE = 15;
/** The text grows with higher cells, so that five servers have terms of about 48 px on a 1080p projector. */
const UNSCALED_CELL_HEIGHT = 24;

/** The logs in the projector view, sized to be readable from the back of a classroom. */
export const ProjectorLogs = memo(function ProjectorLogs() {
  const scroller = useRef<HTMLDivElement>(null);
  const { width, height } = useSize(scroller, DEFAULT_SIZE);
  const { serverCount, logs: logWindow } = useStoreFields('serverCount', 'logs');
  const serverIds = useMemo(() => range(1, serverCount + 1), [serverCount]);
  const sideColumn = useSideColumn(LABEL_FONT_SIZE);
  const showsStateMachines = sideColumn?.kind === 'stateMachine';
  const availableWidth = Math.max(60, width - ROW_LABEL_WIDTH - MARGIN - (sideColumn?.width ?? 0));
  const sharedHeight = Math.floor((height - HEADER_HEIGHT) / Math.max(1, serverCount));
  const rowHeight = Math.max(ROW_HEIGHT.min, Math.min(ROW_HEIGHT.max, sharedHeight));
  const rows = useMemo(() => centeredRow(rowHeight, Math.round(0.76 * rowHeight)), [rowHeight]);
  const { scale, layout } = useMemo(() => {
    const largest = Math.max(1, rows.cellHeight / UNSCALED_CELL_HEIGHT);
    const choices = [largest, (largest + 1) / 2, 1].map((scale) => ({
      scale,
      layout: logColumns(availableWidth, logWindow, { commands: 'ifAllFit', scale }),
    }));
    // The text shrinks before the commands are dropped. Terms alone don't explain a client's response.
    const commands = showsStateMachines ? 'always' : 'never';
    const fallback = { scale: largest, layout: logColumns(availableWidth, logWindow, { commands, scale: largest }) };
    return choices.find(({ layout }) => !layout.termsOnly) ?? fallback;
  }, [availableWidth, logWindow, rows, showsStateMachines]);
  const visible = useVisibleLogs(logWindow, layout, 13 * scale);
  const fontSizes = {
    '--term-size': `${17 * scale}px`,
    '--command-size': `${13 * scale}px`,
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
