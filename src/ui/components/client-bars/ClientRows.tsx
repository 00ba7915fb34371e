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
  /** How many rows there is room for. All else is in pixels. */
  readonly rows: number;
  readonly row: number;
  readonly top: number;
  readonly gutter: number;
  readonly width: number;
  /** Per microsecond. */
  readonly scale: number;
  /** The time at the left edge of the plot; asked in every frame. */
  readonly left: () => Micros;
}

const STRIPS = ['past', 'strip'] as const;
const unjudged = ({ point: _point, stale: _stale, ...bar }: OperationBar): OperationBar => bar;
/** Pixels of the chip for an earlier operation, beside its words. */
const CHIP = 34;

/** The clients' history up to the present, below the servers of a picture and on its time axis. */
export const ClientRows = memo(function ClientRows({ rows, row, top, gutter, width, scale, left }: Props) {
  const clients = useVisibleClients(rows);
  const { bars, base, now, playing } = useClientBars(clients, left, width / scale);
  const conflicting = useStore(selectConflictingOperations);
  const judges = useStore(selectShowsVerdicts);
  const selected = useStore(selectChosenClient);
  const event = useStore(({ selection }) => (selection.kind === 'event' ? selection.event : -1));
  const unseen = useStore((state) => state.viewAs !== 0);

  const placed = useMemo(() => {
    const told = (bars ?? conflicting.toSorted((a, b) => a.id - b.id)).map((bar) => {
      const number = conflicting.findIndex(({ id }) => id === bar.id) + 1;
      const shown = judges && number === 0 ? bar : unjudged(bar);
      return { bar: shown, texts: barLabels(shown), number };
    });
    const room = { base, scale, row, width, now, playing };
    return clients.map((client) =>
      placeClientBars(
        told.filter(({ bar }) => bar.client === client),
        room,
        sum(earlierOf(conflicting, client, base), (bar) => CHIP + textWidth(earlierLabel(bar), BAR_FONT_SIZE, true)),
      ),
    );
  }, [bars, conflicting, judges, clients, base, now, playing, scale, row, width]);

  // While time goes on the frame ends at the now-line, so a bar that waits grows with it.
  const places = useCallback(() => {
    const edge = left();
    const end = !playing ? width : Math.max(0, Math.min(width, Math.round((live.playhead - edge) * scale) + 1));
    const [past, strip] = showLeftOf(end, Math.round((base - edge) * scale), width);
    return { past, strip };
  }, [left, playing, base, scale, width]);
  const { past, strip } = useTranslateX(STRIPS, places);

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
      <div className={styles.plot} style={{ left: gutter, width }} data-unseen={unseen || undefined} aria-hidden="true">
        <div className={styles.past} ref={past}>
          <SlidingStrip moving={strip}>
            {placed.map((own, i) => (
              <g key={clients[i]} transform={`translate(0 ${i * row})`}>
                {own.map((one, j) => (
                  <BarShape
                    key={one.bar.id}
                    placed={one}
                    name={barName(one.bar, conflicting)}
                    sign={conflictSign(one.number, conflicting.length)}
                    onClick={() => actions.seekEvent(one.bar.event)}
                    ringed={focused ? at.row === i && at.column === j + 1 : one.bar.event === event}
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
      <Folded shown={clients} />
    </div>
  );
});

/** While the wrong answer is in sight, what it conflicts with stays at the left edge. */
const earlierOf = (conflicting: readonly OperationBar[], client: number, base: Micros): readonly OperationBar[] =>
  conflicting.some(({ to }) => to >= base) ? conflicting.filter((bar) => bar.client === client && bar.to < base) : [];
const earlierLabel = (bar: OperationBar): string => clientRowsText.earlier(barLabels(bar)[0]!);

function Earlier({ client, base }: { readonly client: number; readonly base: Micros }) {
  const conflicting = useStore(selectConflictingOperations);
  return earlierOf(conflicting, client, base).map((bar) => (
    <span key={bar.id}>
      <b>{conflicting.indexOf(bar) + 1}</b> {earlierLabel(bar)}
    </span>
  ));
}

/** How many clients have no row. It selects the next of them, which gives it one. */
function Folded({ shown }: { readonly shown: readonly number[] }) {
  const count = useStore((state) => state.network.clients.length);
  const selected = useStore(selectChosenClient);
  const folded = range(1, count + 1).filter((id) => !shown.includes(id));
  const client = folded.find((id) => id > selected) ?? folded[0];
  if (client === undefined) return null;
  const label = clientRowsText.more(folded.length);
  return (
    <button
      type="button"
      className={styles.folded}
      aria-label={label}
      title={label}
      onClick={() => actions.select({ kind: 'client', client })}
    >
      +{folded.length}
    </button>
  );
}
