import { range } from 'd3';
import { memo, useMemo, useRef } from 'react';
import { afterFirstPaint } from '../../components/loading/first-paint.ts';
import { useLogsPlacement, useScreenClass } from '../../hooks/use-screen.ts';
import { useWidth } from '../../hooks/use-size.ts';
import { RowHeader, useServerRows } from '../../components/timeline/server-rows.tsx';
import { selectHasMembershipChanged } from '../../components/quorum/configuration-names.ts';
import { useStoreFields } from '../../hooks/use-store-fields.ts';
import { Button, IconButton, icons } from '../../kit/controls/index.ts';
import { logColumns } from '../../geometry/logs/columns.ts';
import { CELL_GAP } from '../../geometry/logs/cells.ts';
import { formatClock, leaderOf } from '../../../narration/index.ts';
import { lazyComponent } from '../../kit/lazy-component.tsx';
import { type LogWindow, type State, useStore } from '../../store/index.ts';
import type { LogSideColumnProps } from './ConfigurationColumn.tsx';
import { LogLegend } from './LogLegend.tsx';
import { DISK_STATUS_WIDTH, selectShowsDiskStatus } from './LogGrid.tsx';
import styles from './Logs.module.css';
import { useLogProgress } from './use-log-progress.ts';
import { scrollLogsTo } from './use-log-scroll.ts';
import { selectHasSnapshot, useVisibleLogs } from './use-visible-logs.ts';
import { logsText } from './text.ts';
import { LogTable, selectSideColumn, sideColumnWidth } from './LogTable.tsx';

/**
 * Returns the leader whose nextIndex and matchIndex are shown, or 0 for none. That is the selected leader, or the
 * current leader if the Inspect tab is open with nothing selected.
 */
const selectInspectedLeader = (state: State): number => {
  const { selection, servers, viewAsServer } = state;
  // When viewing as one server, show these indexes only if that server is a leader.
  if (viewAsServer !== 0) return servers[viewAsServer]?.role === 'leader' ? viewAsServer : 0;
  const selectedServer = selection.kind === 'server' ? servers[selection.server] : undefined;
  if (selectedServer?.role === 'leader' && selectedServer.status !== 'down') return selectedServer.id;
  const isInspecting = state.panelTab === 'details' && state.panelOpen && selection.kind === 'none';
  return isInspecting ? (leaderOf(state)?.id ?? 0) : 0;
};

const BarLegend = lazyComponent(
  async () => (await import('../../components/client-bars/BarLegend.tsx')).BarLegend,
  afterFirstPaint,
);

/** The width in pixels to assume until the element has been measured. */
const DEFAULT_WIDTH = 420;
const MIN_WIDTH_FOR_COMMANDS = 370;
/** Width of the commitIndex and lastApplied columns. */
const INDEX_COLUMNS_WIDTH = 176;
/** Row sizes for layouts without a timeline next to the logs. On their own page, the rows are tall enough to tap. */
const STANDALONE_ROWS = {
  ownPage: { rowHeight: 48, headerHeight: 30, axisHeight: 34 },
  panelFooter: { rowHeight: 25, headerHeight: 18, axisHeight: 0 },
};

/**
 * The logs of all servers. Their rows normally line up with the timeline next to them. Phones, tablet sheets and
 * short windows have no timeline there, so the logs label their own rows.
 */
export const Logs = memo(function Logs() {
  const screen = useScreenClass();
  // Set only if the logs have no timeline next to them.
  const placement = useLogsPlacement();
  const timelineRows = useServerRows(screen);
  const { serverCount, logs: window } = useStoreFields('serverCount', 'logs');
  const allIds = useMemo(() => range(1, serverCount + 1), [serverCount]);
  const serverIds = placement ? allIds : timelineRows.ids;
  const {
    rowHeight,
    headerHeight,
    axisHeight: legendHeight,
  } = placement ? STANDALONE_ROWS[placement] : timelineRows.layout;

  const element = useRef<HTMLElement>(null);
  const width = useWidth(element, DEFAULT_WIDTH);
  const hasViolation = useStore((state) => state.violations.length > 0) && !placement;
  const isNarrow = !placement && width < MIN_WIDTH_FOR_COMMANDS;
  const left = placement ? 88 : isNarrow ? 14 : 24;
  const sideColumn = useStore(selectSideColumn);
  const sideWidth = sideColumnWidth(sideColumn);
  const rightMargin = sideWidth > 0 ? sideWidth + 12 : hasViolation ? INDEX_COLUMNS_WIDTH : placement ? 12 : 24;
  const availableWidth = Math.max(60, width - left - rightMargin);
  const diskStatusWidth = useStore(selectShowsDiskStatus) ? DISK_STATUS_WIDTH + CELL_GAP + 1 : 0;
  const hasSnapshot = useStore(selectHasSnapshot);
  const layout = useMemo(
    () => logColumns(availableWidth, window, isNarrow, { reservedWidth: diskStatusWidth, hasSnapshot }),
    [availableWidth, window, isNarrow, diskStatusWidth, hasSnapshot],
  );
  const visible = useVisibleLogs(window, layout);

  const leader = useStore(selectInspectedLeader);
  const rowsHeight = (placement ? serverIds.length : timelineRows.layout.visibleRowCount) * rowHeight;
  const height = headerHeight + rowsHeight + legendHeight;
  const separatorYs = range(1, Math.round(rowsHeight / rowHeight)).map((i) => headerHeight + i * rowHeight);

  return (
    <section
      ref={element}
      className={styles.logs}
      aria-label={logsText.logs}
      data-alone={placement ?? undefined}
      data-picture="logs"
    >
      <LogsHeader
        termsOnly={layout.termsOnly}
        columns={layout.columnCount}
        mergedColumnCount={visible.mergedColumnCount}
        lastVisibleIndex={visible.last}
        longestLogLength={window.longestLogLength}
      />
      <LogTable
        {...{ visible, serverIds, layout, rowHeight, headerHeight, left, availableWidth, leader, sideColumn }}
        className={styles.body}
        style={{ height }}
        backdrop={
          <svg className={styles.rules} width="100%" height={height} aria-hidden="true">
            {separatorYs.map((y) => (
              <line key={y} x1={placement ? 12 : 0} x2={Math.max(0, width - 20)} y1={y} y2={y} />
            ))}
          </svg>
        }
        renderRowLabel={
          placement
            ? (id) => <RowHeader id={id} isSmall={placement === 'panelFooter'} showsPartitionSide={false} />
            : undefined
        }
      >
        {hasViolation && sideColumn === null && (
          <IndexColumns serverIds={serverIds} headerHeight={headerHeight} rowHeight={rowHeight} window={window} />
        )}
        {window.longestLogLength === 0 && serverCount > 0 ? (
          <p className={styles.empty} style={{ top: headerHeight + rowsHeight / 2 - 15 }}>
            {logsText.empty}
          </p>
        ) : (
          legendHeight >= 20 && (
            <LogLegend
              visible={visible}
              serverIds={serverIds}
              leader={leader}
              width={width - 18}
              height={legendHeight}
            />
          )
        )}
      </LogTable>
      {!placement && timelineRows.layout.clientRowCount > 0 && (
        <div className={styles.bars}>
          <BarLegend />
        </div>
      )}
    </section>
  );
});

interface LogsHeaderProps {
  readonly termsOnly: boolean;
  readonly columns: number;
  /** The number of columns that summarize the entries that have scrolled out of view. */
  readonly mergedColumnCount: number;
  readonly lastVisibleIndex: number;
  readonly longestLogLength: number;
}

/** Selects the note in the header, which says how to read the logs. */
const selectNote =
  (termsOnly: boolean) =>
  (state: State): string => {
    const { branch, branches, servers } = state;
    if (branches.length > 1) return logsText.branch(branch);
    // With `membersAtApply`, a configuration takes effect when it is applied instead of when it is appended.
    if (selectHasMembershipChanged(state))
      return state.network.options.membersAtApply ? logsText.usesApplied : logsText.usesLatest;
    return servers.some((server) => server?.status === 'down')
      ? logsText.crashNote
      : logsText[termsOnly ? 'termOnlyNote' : 'entryNote'];
  };

/** The header: the current time, and either a note or the buttons that scroll through long logs. */
const LogsHeader = memo(function LogsHeader({
  termsOnly,
  columns,
  mergedColumnCount,
  lastVisibleIndex,
  longestLogLength,
}: LogsHeaderProps) {
  const note = useStore(selectNote(termsOnly));
  const pageSize = Math.max(1, columns - mergedColumnCount - 1);
  return (
    <div className={styles.head}>
      <Title />
      {longestLogLength <= columns ? (
        <span className={styles.note}>{note}</span>
      ) : (
        <span className={styles.scroll}>
          <IconButton
            variant="quiet"
            label={logsText.earlier}
            unavailable={lastVisibleIndex <= columns}
            onClick={() => scrollLogsTo(lastVisibleIndex - pageSize, columns)}
          >
            <icons.ChevronLeft />
          </IconButton>
          <IconButton
            variant="quiet"
            label={logsText.later}
            unavailable={lastVisibleIndex >= longestLogLength}
            onClick={() => scrollLogsTo(lastVisibleIndex + pageSize, columns)}
          >
            <icons.ChevronRight />
          </IconButton>
          <Button unavailable={lastVisibleIndex >= longestLogLength} onClick={() => scrollLogsTo(Infinity, columns)}>
            {logsText.newest}
          </Button>
        </span>
      )}
    </div>
  );
});

function Title() {
  return <h2>{useStore((state) => logsText.logsAt(formatClock(state.clock)))}</h2>;
}

/** The commitIndex and lastApplied of each server as numbers. Shown after a safety violation. */
const IndexColumns = memo(function IndexColumns({
  serverIds,
  headerHeight,
  rowHeight,
  window,
}: LogSideColumnProps & { readonly window: LogWindow }) {
  return (
    <div className={styles.indexColumns} aria-hidden="true">
      <div className={styles.indexColumnsRow} data-head="" style={{ height: headerHeight }}>
        <span>{logsText.commitIndex}</span>
        <span>{logsText.lastApplied}</span>
      </div>
      {serverIds.map((id) => (
        <IndexColumnsRow key={id} id={id} height={rowHeight} window={window} />
      ))}
    </div>
  );
});

function IndexColumnsRow({ id, height, window }: { id: number; height: number; window: LogWindow }) {
  const { commitIndex, lastApplied, status, isCommitUnsafe } = useLogProgress(id, window);
  const isDown = status === 'down';
  return (
    <div
      className={styles.indexColumnsRow}
      style={{ height }}
      data-hollow={isDown || undefined}
      data-danger={(isCommitUnsafe && !isDown) || undefined}
    >
      <span>{commitIndex}</span>
      <span>{lastApplied}</span>
    </div>
  );
}
