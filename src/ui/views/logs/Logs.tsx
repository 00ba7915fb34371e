import { range } from 'd3';
import { memo, useMemo, useRef } from 'react';
import { afterFirstPaint } from '../../components/loading/first-paint.ts';
import { useLogsPlacement, useScreen } from '../../hooks/use-screen.ts';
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

/** The leader whose nextIndex and matchIndex are asked for: the selected one, else, in Inspect, whoever leads; 0 = none. */
const selectAskedLeader = (state: State): number => {
  const { selection, servers, viewAs } = state;
  // A leader knows what it thinks that the others hold.
  if (viewAs !== 0) return servers[viewAs]?.role === 'leader' ? viewAs : 0;
  const chosen = selection.kind === 'server' ? servers[selection.server] : undefined;
  if (chosen?.role === 'leader' && chosen.status !== 'down') return chosen.id;
  const inspecting = state.panelTab === 'inspect' && state.panelOpen && selection.kind === 'none';
  return inspecting ? (leaderOf(state)?.id ?? 0) : 0;
};

const BarLegend = lazyComponent(
  async () => (await import('../../components/client-bars/BarLegend.tsx')).BarLegend,
  afterFirstPaint,
);

/** The side panel's width on the main screen, until it is measured. */
const USUAL_WIDTH = 420;
const TERMS_ONLY_BELOW = 370;
/** Width of the commitIndex and lastApplied columns. */
const FACTS_WIDTH = 176;
/** Rows of the logs where no timeline stands beside them: on a page of their own high enough for a finger. */
const ALONE = {
  page: { row: 48, header: 30, axis: 34 },
  foot: { row: 25, header: 18, axis: 0 },
};

/**
 * The logs of all servers. In the dock they share the rows of the timeline beside them; on a phone, in a tablet's sheet and
 * on a low page no timeline is beside them, and they carry the servers' ids themselves.
 */
export const Logs = memo(function Logs() {
  const screen = useScreen();
  const alone = useLogsPlacement();
  const shared = useServerRows(screen);
  const { size, logs: window } = useStoreFields('size', 'logs');
  const all = useMemo(() => range(1, size + 1), [size]);
  const ids = alone ? all : shared.ids;
  const { row, header, axis } = alone ? ALONE[alone] : shared.layout;

  const element = useRef<HTMLElement>(null);
  const width = useWidth(element, USUAL_WIDTH);
  const broken = useStore((state) => state.violations.length > 0) && !alone;
  const tight = !alone && width < TERMS_ONLY_BELOW;
  const left = alone ? 88 : tight ? 14 : 24;
  const sideColumn = useStore(selectSideColumn);
  const column = sideColumnWidth(sideColumn);
  const aside = column > 0 ? column + 12 : broken ? FACTS_WIDTH : alone ? 12 : 24;
  const room = Math.max(60, width - left - aside);
  const beside = useStore(selectShowsDiskStatus) ? DISK_STATUS_WIDTH + CELL_GAP + 1 : 0;
  const hasSnapshot = useStore(selectHasSnapshot);
  const layout = useMemo(
    () => logColumns(room, window, tight, { beside, hasSnapshot }),
    [room, window, tight, beside, hasSnapshot],
  );
  const visible = useVisibleLogs(window, layout);

  const leader = useStore(selectAskedLeader);
  const rowsHeight = (alone ? ids.length : shared.layout.visible) * row;
  const height = header + rowsHeight + axis;
  const lines = range(1, Math.round(rowsHeight / row)).map((i) => header + i * row);

  return (
    <section
      ref={element}
      className={styles.logs}
      aria-label={logsText.logs}
      data-alone={alone ?? undefined}
      data-picture="logs"
    >
      <Head
        termsOnly={layout.termsOnly}
        columns={layout.columns}
        folded={visible.folded}
        last={visible.last}
        longest={window.longest}
      />
      <LogTable
        {...{ visible, ids, layout, row, header, left, room, leader, sideColumn }}
        className={styles.body}
        style={{ height }}
        backdrop={
          <svg className={styles.rules} width="100%" height={height} aria-hidden="true">
            {lines.map((y) => (
              <line key={y} x1={alone ? 12 : 0} x2={Math.max(0, width - 20)} y1={y} y2={y} />
            ))}
          </svg>
        }
        renderHead={alone ? (id) => <RowHeader id={id} small={alone === 'foot'} letters={false} /> : undefined}
      >
        {broken && sideColumn === null && <Facts ids={ids} header={header} row={row} window={window} />}
        {window.longest === 0 && size > 0 ? (
          <p className={styles.empty} style={{ top: header + rowsHeight / 2 - 15 }}>
            {logsText.empty}
          </p>
        ) : (
          axis >= 20 && <LogLegend visible={visible} ids={ids} leader={leader} width={width - 18} height={axis} />
        )}
      </LogTable>
      {!alone && shared.layout.clients > 0 && (
        <div className={styles.bars}>
          <BarLegend />
        </div>
      )}
    </section>
  );
});

interface HeadProps {
  readonly termsOnly: boolean;
  readonly columns: number;
  readonly folded: number;
  readonly last: number;
  readonly longest: number;
}

const selectNote =
  (termsOnly: boolean) =>
  (state: State): string => {
    const { branch, branches, servers } = state;
    if (branches.length > 1) return logsText.branch(branch);
    if (selectHasMembershipChanged(state))
      return state.network.options.membersAtApply ? logsText.usesApplied : logsText.usesLatest;
    return servers.some((server) => server?.status === 'down')
      ? logsText.hollow
      : logsText[termsOnly ? 'whatIsNumber' : 'whatIsEntry'];
  };

/** Which moment the logs show, and the way through logs that are longer than the room. */
const Head = memo(function Head({ termsOnly, columns, folded, last, longest }: HeadProps) {
  const note = useStore(selectNote(termsOnly));
  const page = Math.max(1, columns - folded - 1);
  return (
    <div className={styles.head}>
      <Title />
      {longest <= columns ? (
        <span className={styles.note}>{note}</span>
      ) : (
        <span className={styles.scroll}>
          <IconButton
            look="quiet"
            label={logsText.earlier}
            unavailable={last <= columns}
            onClick={() => scrollLogsTo(last - page, columns)}
          >
            <icons.Left />
          </IconButton>
          <IconButton
            look="quiet"
            label={logsText.later}
            unavailable={last >= longest}
            onClick={() => scrollLogsTo(last + page, columns)}
          >
            <icons.Right />
          </IconButton>
          <Button unavailable={last >= longest} onClick={() => scrollLogsTo(Infinity, columns)}>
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

/** While a property is broken: in figures, up to where each server knows entries committed and has applied them. */
const Facts = memo(function Facts({ ids, header, row, window }: LogSideColumnProps & { readonly window: LogWindow }) {
  return (
    <div className={styles.facts} aria-hidden="true">
      <div className={styles.factRow} data-head="" style={{ height: header }}>
        <span>{logsText.commitIndex}</span>
        <span>{logsText.lastApplied}</span>
      </div>
      {ids.map((id) => (
        <FactRow key={id} id={id} height={row} window={window} />
      ))}
    </div>
  );
});

function FactRow({ id, height, window }: { id: number; height: number; window: LogWindow }) {
  const { commitIndex, lastApplied, status, danger } = useLogProgress(id, window);
  const down = status === 'down';
  return (
    <div
      className={styles.factRow}
      style={{ height }}
      data-hollow={down || undefined}
      data-danger={(danger && !down) || undefined}
    >
      <span>{commitIndex}</span>
      <span>{lastApplied}</span>
    </div>
  );
}
