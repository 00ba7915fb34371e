import { range } from 'd3';
import { useMemo, useRef } from 'react';
import { logColumns, type LogColumns } from '../../geometry/logs/columns.ts';
import { CELL_GAP } from '../../geometry/logs/cells.ts';
import { useStore, type LogWindow } from '../../store/index.ts';
import { selectHasSnapshot, useVisibleLogs } from '../../views/logs/use-visible-logs.ts';
import { useSize } from '../../hooks/use-size.ts';
import { LogTable } from '../../views/logs/LogTable.tsx';
import { ServerHead } from '../../views/logs/ServerHead.tsx';
import styles from './EmbedLayout.module.css';
import { embedText } from './text.ts';

/** What is drawn before the box has been measured. */
const UNMEASURED = { width: 220, height: 292 };

const ROW = { most: 46, least: 26 };
/** Room for the indices above the cells, and for a server's outline and id before them. */
const HEADER = 22;
const HEAD = 64;
/** Pixels of a cell around the digits of its term. */
const AROUND = 10;
const DIGIT = 8;
const BESIDE = 18;
/** Beside the stage the range of a snapshot has no more room. */
const READABLE = 44;

const renderHead = (id: number) => <ServerHead id={id} glyphSize={26} className={styles.head} />;

/** The logs of all servers; beside the stage as terms: what was agreed on is seen, what it was is not. */
export function EmbedLogs({ termsOnly }: { readonly termsOnly: boolean }) {
  const element = useRef<HTMLElement>(null);
  const { width, height } = useSize(element, UNMEASURED);
  const size = useStore((state) => state.size);
  const window = useStore((state) => state.logs);
  const ids = useMemo(() => range(1, size + 1), [size]);
  const availableWidth = Math.max(20, width - HEAD - BESIDE);
  const hasSnapshot = useStore(selectHasSnapshot);
  const layout = useMemo(
    () =>
      termsOnly
        ? termColumns(availableWidth, window.entries)
        : logColumns(availableWidth, window, false, { hasSnapshot }),
    [availableWidth, window, termsOnly, hasSnapshot],
  );
  const visible = useVisibleLogs(window, layout, undefined, termsOnly ? READABLE : undefined);
  const row = Math.max(ROW.least, Math.min(ROW.most, Math.floor((height - HEADER) / size)));
  return (
    <section ref={element} className={styles.logs} aria-label={embedText.logs}>
      <LogTable
        {...{ visible, ids, layout, row, availableWidth, renderHead }}
        className={styles.rows}
        style={{ height: HEADER + size * row }}
        header={HEADER}
        left={HEAD}
      />
    </section>
  );
}

/** As narrow as the digits of the highest term. */
function termColumns(availableWidth: number, entries: LogWindow['entries']): LogColumns {
  const digits = String(Math.max(0, ...entries.map(({ term }) => term))).length;
  const cell = digits * DIGIT + AROUND;
  const pitch = cell + CELL_GAP;
  return {
    columns: Math.max(1, Math.floor((availableWidth + CELL_GAP) / pitch)),
    pitch,
    cell,
    termsOnly: true,
    whole: false,
  };
}
