import { memo } from 'react';
import { findIncomingSnapshot } from '../../components/incoming-snapshot.ts';
import { selectShowsVerdicts } from '../../components/question/lesson-selectors.ts';
import { FaultGlyph } from '../../kit/glyphs/index.ts';
import { termColorSlot } from '../../kit/term-colors.ts';
import { cutCornersPath } from '../../geometry/logs/cut-corners.ts';
import type { EntryState } from '../../geometry/logs/cells.ts';
import { placeLogPrefix } from '../../geometry/logs/snapshots.ts';
import { headerTextWidth } from '../../geometry/timeline/header.ts';
import { type State, useStore } from '../../store/index.ts';
import { logOfServer, logRowCells } from '../../geometry/logs/table.ts';
import styles from './Logs.module.css';
import { snapshotBlockText, Hatching } from './snapshots.tsx';
import type { VisibleLogs } from './use-visible-logs.ts';
import { logsText } from './text.ts';

type Item =
  | EntryState
  | 'known'
  | 'applied'
  | 'noop'
  | 'missing'
  | 'members'
  | 'snapshot'
  | 'arriving'
  | 'copy'
  | 'register';

/** Width of the little picture with the gap behind it, where it is not the usual one. */
const SWATCH: Readonly<Partial<Record<Item, number>>> = {
  noop: 0,

  copy: 0,
  register: 0,
  known: 10,
  applied: 22,
  removed: 28,
};
const USUAL_SWATCH = 24;

/** Sizes as the style sheet has them. */
interface LegendType {
  readonly size: number;
  readonly between: number;
  readonly lines: number;
}
const DESKTOP_LEGEND: LegendType = { size: 12.5, between: 9, lines: 1 };

const POINTERS = ['match', 'next'] as const;

interface LegendProps {
  readonly visible: VisibleLogs;
  readonly ids: readonly number[];
  /** The leader whose nextIndex and matchIndex are shown; 0 = none. */
  readonly leader: number;
  readonly width: number;
  readonly height: number;
  /** In front of a class its letters are larger, and it may have more lines of that width. */
  readonly type?: LegendType;
}

/** What the cells mean, in one line at the foot. */
export const LogLegend = memo(function LogLegend(props: LegendProps) {
  const { ids, leader, width, height, type = DESKTOP_LEGEND } = props;
  const showsVerdicts = useStore(selectShowsVerdicts);
  const known = useStore(reaches(props, 'commitIndex'));
  const applied = useStore(reaches(props, 'lastApplied'));
  const arriving = useStore((state) => ids.some((id) => findIncomingSnapshot(state, id) !== null));
  const met = findLegendItems(props, showsVerdicts);
  const others: Partial<Record<Item, boolean>> = { known, applied, arriving };
  const drawn = ORDER.filter((item) => others[item] ?? met.has(item));
  return (
    <p className={styles.legend} style={{ height }}>
      {leader > 0
        ? POINTERS.map((pointer) => (
            <span key={pointer}>
              <i className={styles[pointer]} data-swatch="" />
              {logsText.legend[pointer](leader)}
            </span>
          ))
        : legendItemsThatFit(drawn, width, type).map((item) => (
            <span key={item}>
              {SWATCH[item] !== 0 && (
                <i data-item={item} data-term={termColorSlot(met.get(item) ?? 0)}>
                  {item === 'removed' && <FaultGlyph kind="stop" size={11} />}
                  {item === 'snapshot' && <Hatching />}
                  {item === 'members' && <ConfigurationSwatch />}
                </i>
              )}
              {logsText.legend[item]}
            </span>
          ))}
    </p>
  );
});

const SWATCH_BOX = { x: 0.7, y: 0.7, width: 18, height: 13 };
const ConfigurationSwatch = () => (
  <svg width="20" height="15">
    <path d={cutCornersPath(SWATCH_BOX)} />
  </svg>
);

/** The most telling first. */
const ORDER: readonly Item[] = [
  ...(['copy', 'register', 'members', 'arriving', 'majority', 'removed', 'committed', 'open', 'known'] as const),
  ...(['snapshot', 'applied', 'noop', 'missing'] as const),
];

/** Whether a server knows, or has applied, entries that are seen. */
const reaches =
  ({ ids, visible }: LegendProps, upTo: 'commitIndex' | 'lastApplied') =>
  ({ servers }: State): boolean =>
    ids.some((id) => (servers[id]?.[upTo] ?? 0) >= visible.first);

/** What a reader meets among the seen cells, with the highest term that is drawn so. */
function findLegendItems({ ids, visible }: LegendProps, showsVerdicts: boolean): ReadonlyMap<Item, number> {
  const { window, snapshots, first } = visible;
  const met = new Map<Item, number>();
  const meet = (item: Item, term: number) => met.set(item, Math.max(term, met.get(item) ?? 0));
  for (const id of ids) {
    const snapshotIndex = snapshots[id] ?? 0;
    const block = snapshotIndex > 0 ? placeLogPrefix(visible, snapshotIndex, first) : null;
    if (block && !snapshotBlockText(snapshotIndex, block.width, visible.size).whole) meet('snapshot', 0);
    for (const { state, entry } of logRowCells(logOfServer(window, id, snapshotIndex), visible, showsVerdicts)) {
      if (state !== 'covered') meet(state, entry?.term ?? 0);
      if (entry?.command === '') meet('noop', entry.term);
      if (entry?.command === 'register') meet('register', 0);
      if (entry?.repeats !== undefined) meet('copy', 0);
      if (entry?.kind === 'configuration') meet('members', 0);
    }
  }
  return met;
}

/** What does not fit is left out. */
export function legendItemsThatFit(
  items: readonly Item[],
  width: number,
  { size, between, lines }: LegendType,
): readonly Item[] {
  let [room, linesLeft] = [width + between, lines - 1];
  return items.filter((item) => {
    const needed = headerTextWidth(logsText.legend[item], size) + (SWATCH[item] ?? USUAL_SWATCH) + between;
    if (needed > room && linesLeft > 0) [room, linesLeft] = [width + between, linesLeft - 1];
    if (needed > room) return false;
    room -= needed;
    return true;
  });
}
