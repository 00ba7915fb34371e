import { range, sum } from 'd3';
import { memo, useCallback, useMemo } from 'react';
import { BAR_FONT_SIZE, placeClientBars } from '../../geometry/timeline/client-bars.ts';
import { textWidth } from '../../geometry/text-width.ts';
import { barLabels, barName, conflictSign } from '../../../narration/linearizability/operation-text.ts';
import type { OperationBar } from '../../../history/client-verdict.ts';
import type { Micros } from '../../../sim/state/types.ts';
import { actions, live, useStore } from '../../store/index.ts';
import { useRovingGrid } from '../../hooks/use-roving-grid.ts';
import { selectShowsVerdicts } from '../question/lesson-selectors.ts';
import { SlidingStrip } from '../time-axis/SlidingStrip.tsx';
import { useTranslateX } from '../time-axis/use-translate-x.ts';
import { showLeftOf } from '../../geometry/time-axis/clipping.ts';
import { BarShape } from './BarShape.tsx';
import { selectChosenClient, selectConflictingOperations, useVisibleClients } from './visible-clients.ts';
import { useClientBars } from './use-client-bars.ts';
import lines from '../timeline/shapes.module.css';
import styles from './bars.module.css';

const clientRowsText = {
  grid: 'Client requests and responses',
  more: (count: number) => `+${count}: show more clients`,
  tooMany: 'Too many operations to draw. Zoom in.',
  earlier: (label: string) => `earlier: ${label}`,
} as const;

interface Props {
  /** The number of rows that fit. The row height and the other lengths are in pixels. */
  readonly rows: number;
  readonly row: number;
  readonly top: number;
  readonly gutter: number;
  readonly width: number;
  /** Pixels per microsecond. */
  readonly scale: number;
  /** Returns the time at the left edge of the plot. It is called on every animation frame. */
  readonly left: () => Micros;
}

const STRIPS = ['past', 'strip'] as const;
const withoutVerdict = ({ point: _point, stale: _stale, ...bar }: OperationBar): OperationBar => bar;
/** The width of an earlier operation's chip without its text, in pixels. */
const CHIP_WIDTH = 34;

/**
 * Draws each client's operations up to the current time. The rows go below the servers of a diagram and share its time
 * axis.
 */
export const ClientRows = memo(function ClientRows({ rows, row, top, gutter, width, scale, left }: Props) {
  const clients = useVisibleClients(rows);
  const { bars, base, now, playing } = useClientBars(clients, left, width / scale);
  const conflicting = useStore(selectConflictingOperations);
  const showsVerdicts = useStore(selectShowsVerdicts);
  const selected = useStore(selectChosenClient);
  const event = useStore(({ selection }) => (selection.kind === 'event' ? selection.event : -1));
  const isDimmed = useStore((state) => state.viewAs !== 0);

  const placed = useMemo(() => {
    const labeled = (bars ?? conflicting.toSorted((a, b) => a.id - b.id)).map((bar) => {
      const number = conflicting.findIndex(({ id }) => id === bar.id) + 1;
      const shown = showsVerdicts && number === 0 ? bar : withoutVerdict(bar);
      return { bar: shown, texts: barLabels(shown), number };
    });
    const layout = { base, scale, row, width, now, playing };
    return clients.map((client) =>
      placeClientBars(
        labeled.filter(({ bar }) => bar.client === client),
        layout,
        sum(
          earlierConflictsOf(conflicting, client, base),
          (bar) => CHIP_WIDTH + textWidth(earlierLabel(bar), BAR_FONT_SIZE, true),
        ),
      ),
    );
  }, [bars, conflicting, showsVerdicts, clients, base, now, playing, scale, row, width]);

  // During playback, the bars are clipped at the playhead, so a pending operation's bar appears to grow.
  const offsets = useCallback(() => {
    const edge = left();
    const end = !playing ? width : Math.max(0, Math.min(width, Math.round((live.playhead - edge) * scale) + 1));
    const [past, strip] = showLeftOf(end, Math.round((base - edge) * scale), width);
    return { past, strip };
  }, [left, playing, base, scale, width]);
  const { past, strip } = useTranslateX(STRIPS, offsets);

  const { at, focused, gridProps, cellProps } = useRovingGrid(
    clients.length,
    (i) => 1 + (placed[i]?.length ?? 0),
    ({ key, target }) => {
      if (key !== 'Enter' && key !== ' ') return false;
      (target as HTMLElement).click();
      return true;
    },
  );

  return (
    <div className={styles.rows} style={{ top, height: rows * row }} data-narrow={gutter < 80 || undefined}>
      <div
        className={styles.plot}
        style={{ left: gutter, width }}
        data-dimmed={isDimmed || undefined}
        aria-hidden="true"
      >
        <div className={styles.past} ref={past}>
          <SlidingStrip moving={strip}>
            {placed.map((clientBars, i) => (
              <g key={clients[i]} transform={`translate(0 ${i * row})`}>
                {clientBars.map((placedBar, j) => (
                  <BarShape
                    key={placedBar.bar.id}
                    placed={placedBar}
                    name={barName(placedBar.bar, conflicting)}
                    badgeText={conflictSign(placedBar.number, conflicting.length)}
                    onClick={() => actions.seekEvent(placedBar.bar.event)}
                    hasRing={focused ? at.row === i && at.column === j + 1 : placedBar.bar.event === event}
                  />
                ))}
              </g>
            ))}
          </SlidingStrip>
        </div>
        {clients.map((client, i) => (
          <div key={client} className={styles.earlier} style={{ top: i * row, height: row }}>
            <Earlier client={client} base={base} />
          </div>
        ))}
      </div>
      {bars === null && <p className={styles.tooMany}>{clientRowsText.tooMany}</p>}
      <div
        {...gridProps}
        role="grid"
        aria-label={clientRowsText.grid}
        className={styles.grid}
        style={{ width: gutter }}
      >
        {clients.map((client, i) => (
          <div key={client} role="row" className={lines.row} style={{ height: row }}>
            <span
              role="rowheader"
              className={styles.head}
              aria-selected={client === selected}
              onClick={() => actions.select({ kind: 'client', client })}
              {...cellProps(i, 0)}
            >
              <b>C{client}</b>
            </span>
            {placed[i]!.map(({ bar }, j) => (
              <span
                key={bar.id}
                role="gridcell"
                className="visually-hidden"
                onClick={() => actions.seekEvent(bar.event)}
                {...cellProps(i, j + 1)}
              >
                {barName(bar, conflicting)}
              </span>
            ))}
          </div>
        ))}
      </div>
      <HiddenClientsButton shown={clients} />
    </div>
  );
});

/**
 * Returns the client's conflicting operations that have scrolled out of view. They stay pinned to the left edge while
 * another part of the conflict is visible.
 */
const earlierConflictsOf = (
  conflicting: readonly OperationBar[],
  client: number,
  base: Micros,
): readonly OperationBar[] =>
  conflicting.some(({ to }) => to >= base) ? conflicting.filter((bar) => bar.client === client && bar.to < base) : [];
const earlierLabel = (bar: OperationBar): string => clientRowsText.earlier(barLabels(bar)[0]!);

function Earlier({ client, base }: { readonly client: number; readonly base: Micros }) {
  const conflicting = useStore(selectConflictingOperations);
  return earlierConflictsOf(conflicting, client, base).map((bar) => (
    <span key={bar.id}>
      <b>{conflicting.indexOf(bar) + 1}</b> {earlierLabel(bar)}
    </span>
  ));
}

/** Shows how many clients have no row. A click selects the next hidden client, which gives that client a row. */
function HiddenClientsButton({ shown }: { readonly shown: readonly number[] }) {
  const count = useStore((state) => state.network.clients.length);
  const selected = useStore(selectChosenClient);
  const hidden = range(1, count + 1).filter((id) => !shown.includes(id));
  const client = hidden.find((id) => id > selected) ?? hidden[0];
  if (client === undefined) return null;
  const label = clientRowsText.more(hidden.length);
  return (
    <button
      type="button"
      className={styles.folded}
      aria-label={label}
      title={label}
      onClick={() => actions.select({ kind: 'client', client })}
    >
      +{hidden.length}
    </button>
  );
}
