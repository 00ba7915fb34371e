import { memo } from 'react';
import type { EntryState } from '../../geometry/logs/cells.ts';
import { EntryBox } from '../../components/log-entry/EntryBox.tsx';
import styles from './cells.module.css';

export interface GridCellProps {
  readonly name: string;
  readonly left: number;
  readonly width: number;
  readonly place: string;
  readonly tabIndex: number;
}

/** What a cell is to the grid, with an entry or without. */
const gridCell = ({ name, left, width, place, tabIndex }: GridCellProps) => ({
  role: 'gridcell',
  className: styles.cell,
  style: { left, width },
  'aria-label': name,
  'data-cell': place,
  tabIndex,
});

interface EntryCellProps extends GridCellProps {
  readonly term: number;
  /** The command in its short form; '' = term only. */
  readonly command: string;
  readonly isConfiguration: boolean;
  readonly height: number;
  readonly state: EntryState;
  /** hollow: the server is down, the crash took it. */
  readonly applied: 'no' | 'yes' | 'hollow';
  /** By the reader, to look at it or as the answer to a question. */
  readonly selected: boolean;
  /** A lesson points at it. */
  readonly lit: boolean;
}

export const EntryCell = memo(function EntryCell(props: EntryCellProps) {
  const { term, command, isConfiguration, width, height, state, applied, selected, lit } = props;
  return (
    <div
      {...gridCell(props)}
      aria-selected={selected}
      data-lit={lit || undefined}
      data-state={state}
      data-applied={applied}
    >
      <EntryBox
        className={styles.box}
        aria-hidden="true"
        {...{ term, command, state }}
        cutCorners={isConfiguration ? { width, height } : undefined}
      />
    </div>
  );
});

interface CoveredProps extends GridCellProps, Partial<Pick<EntryCellProps, 'applied' | 'selected' | 'lit'>> {}

/** What a snapshot covers, or what has scrolled out of sight: the block of all of it is drawn beneath. */
export const CoveredCell = memo(function CoveredCell(props: CoveredProps) {
  const { applied, selected = false, lit = false } = props;
  return (
    <div
      {...gridCell(props)}
      aria-selected={selected}
      data-lit={lit || undefined}
      data-state="covered"
      data-applied={applied}
    >
      <span className={styles.box} aria-hidden="true" />
    </div>
  );
});

/** Where the longest log has an entry and this one has none. */
export const MissingCell = memo(function MissingCell(props: GridCellProps & { readonly height: number }) {
  return (
    <div {...gridCell(props)} data-state="missing">
      <svg className={styles.box} aria-hidden="true">
        <rect x="0.6" y="0.6" width={Math.max(0, props.width - 5.2)} height={props.height} rx="3" />
      </svg>
    </div>
  );
});
