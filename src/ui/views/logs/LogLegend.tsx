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

// A symbol in the legend. `open` is an uncommitted entry, `known` is the commitIndex bar, `members` is a configuration
// entry, `arriving` is an incoming snapshot, `copy` is a duplicate command, and `register` starts a client session.
// `majority` is an uncommitted entry on a majority, `removed` will be overwritten, and `covered` is in a snapshot.
type LegendItem =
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

/** The width of a swatch plus the gap after it, for items that differ from the default. */
const SWATCH_WIDTHS: Readonly<Partial<Record<LegendItem, number>>> = {
  noop: 0,

  copy: 0,
  register: 0,
  known: 10,
  applied: 22,
  removed: 28,
};
const DEFAULT_SWATCH_WIDTH = 24;

/** The font size, the gap between items and the number of lines. These must match the style sheet. */
interface LegendMetrics {
  readonly fontSize: number;
  readonly gap: number;
  readonly lineCount: number;
}
const DESKTOP_LEGEND: LegendMetrics = { fontSize: 12.5, gap: 9, lineCount: 1 };

const POINTERS = ['match', 'next'] as const;

interface LegendProps {
  readonly visible: VisibleLogs;
  readonly serverIds: readonly number[];
  /** The leader whose nextIndex and matchIndex are shown, or 0 for none. */
  readonly leader: number;
  readonly width: number;
  readonly height: number;
  /** The projector view uses a larger font, and may use more than one line. */
  readonly metrics?: LegendMetrics;
}

/** The legend below the logs. It explains only the symbols that are currently visible. */
export const LogLegend = memo(function LogLegend(props: LegendProps) {
  const { serverIds, leader, width, height, metrics = DESKTOP_LEGEND } = props;
  // False while a lesson hides conclusions, such as which entry will be deleted, that would reveal its answer.
  const showsVerdicts = useStore(selectShowsVerdicts);
  const hasCommitIndex = useStore(selectReachesVisible(props, 'commitIndex'));
  const hasApplied = useStore(selectReachesVisible(props, 'lastApplied'));
  const hasIncomingSnapshot = useStore((state) => serverIds.some((id) => findIncomingSnapshot(state, id) !== null));
  const termByItem = findLegendItems(props, showsVerdicts);
  const markers: Partial<Record<LegendItem, boolean>> = {
    known: hasCommitIndex,
    applied: hasApplied,
    arriving: hasIncomingSnapshot,
  };
  const drawnItems = ITEM_ORDER.filter((item) => markers[item] ?? termByItem.has(item));
  return (
    <p className={styles.legend} style={{ height }}>
      {leader > 0
        ? POINTERS.map((pointer) => (
            <span key={pointer}>
              <i className={styles[pointer]} data-swatch="" />
              {logsText.legend[pointer](leader)}
            </span>
          ))
        : legendItemsThatFit(drawnItems, width, metrics).map((item) => (
            <span key={item}>
              {SWATCH_WIDTHS[item] !== 0 && (
                <i data-item={item} data-term={termColorSlot(termByItem.get(item) ?? 0)}>
                  {item === 'removed' && <FaultGlyph kind="circledCross" size={11} />}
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

/** Most important first, because items that don't fit are dropped. */
const ITEM_ORDER: readonly LegendItem[] = [
  ...(['copy', 'register', 'members', 'arriving', 'majority', 'removed', 'committed', 'open', 'known'] as const),
  ...(['snapshot', 'applied', 'noop', 'missing'] as const),
];

/** Selects whether any server's commitIndex or lastApplied reaches the visible entries. */
const selectReachesVisible =
  ({ serverIds, visible }: LegendProps, field: 'commitIndex' | 'lastApplied') =>
  ({ servers }: State): boolean =>
    serverIds.some((id) => (servers[id]?.[field] ?? 0) >= visible.first);

/**
 * Returns the legend items that appear in the visible cells, each with the highest term that is drawn in that style.
 */
function findLegendItems({ serverIds, visible }: LegendProps, showsVerdicts: boolean): ReadonlyMap<LegendItem, number> {
  const { window, snapshotIndexes, first } = visible;
  const termByItem = new Map<LegendItem, number>();
  const addItem = (item: LegendItem, term: number) => termByItem.set(item, Math.max(term, termByItem.get(item) ?? 0));
  for (const id of serverIds) {
    const snapshotIndex = snapshotIndexes[id] ?? 0;
    const block = snapshotIndex > 0 ? placeLogPrefix(visible, snapshotIndex, first) : null;
    // A snapshot block needs a legend item only if it is too narrow for its `whole` label.
    if (block && !snapshotBlockText(snapshotIndex, block.width, visible.fontSize).whole) addItem('snapshot', 0);
    for (const { state, entry } of logRowCells(logOfServer(window, id, snapshotIndex), visible, showsVerdicts)) {
      if (state !== 'covered') addItem(state, entry?.term ?? 0);
      if (entry?.command === '') addItem('noop', entry.term);
      if (entry?.command === 'register') addItem('register', 0);
      if (entry?.duplicateOfIndex !== undefined) addItem('copy', 0);
      if (entry?.kind === 'configuration') addItem('members', 0);
    }
  }
  return termByItem;
}

/** Returns the items that fit in the given width and number of lines, in order. */
export function legendItemsThatFit(
  items: readonly LegendItem[],
  width: number,
  { fontSize, gap, lineCount }: LegendMetrics,
): readonly LegendItem[] {
  let [widthLeft, linesLeft] = [width + gap, lineCount - 1];
  return items.filter((item) => {
    const itemWidth =
      headerTextWidth(logsText.legend[item], fontSize) + (SWATCH_WIDTHS[item] ?? DEFAULT_SWATCH_WIDTH) + gap;
    if (itemWidth > widthLeft && linesLeft > 0) [widthLeft, linesLeft] = [width + gap, linesLeft - 1];
    if (itemWidth > widthLeft) return false;
    widthLeft -= itemWidth;
    return true;
  });
}
