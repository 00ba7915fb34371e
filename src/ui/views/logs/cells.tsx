import { memo } from 'react';
import { FaultGlyph } from '../../kit/glyphs/index.ts';
import { termColorSlot } from '../../kit/term-colors.ts';
import { cutCornersPath, cutCornersFootPath } from '../../geometry/logs/cut-corners.ts';
import type { EntryState } from '../../geometry/logs/cells.ts';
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

interface CellProps extends GridCellProps {
  readonly term: number;
  /** The command in its short form; '' = term only. */
  readonly text: string;
  /** It changes the members. */
  readonly isMembers: boolean;
  readonly height: number;
  readonly state: EntryState;
  /** hollow: the server is down, the crash took it. */
  readonly applied: 'no' | 'yes' | 'hollow';
  /** By the reader, to look at it or as the answer to a question. */
  readonly selected: boolean;
  /** A lesson points at it. */
  readonly lit: boolean;
}

/** One entry of one log. How it is drawn says how safe it is; nothing lies on or behind half of its text. */
export const EntryCell = memo(function EntryCell(props: CellProps) {
  const { term, text, isMembers, width, height, state, applied, selected, lit } = props;
  return (
    <div
      {...gridCell(props)}
      aria-selected={selected}
      data-lit={lit || undefined}
      data-term={termColorSlot(term)}
      data-state={state}
      data-applied={applied}
    >
      <span className={styles.box} data-members={isMembers || undefined} aria-hidden="true">
        {isMembers && <CutBox width={width} height={height} />}
        <span className={styles.text}>
          <b>{term}</b>
          {text !== '' && <span className={styles.command}>{text}</span>}
        </span>
        {state === 'removed' && (
          <span className={styles.stop}>
            <FaultGlyph kind="stop" size={14} />
          </span>
        )}
      </span>
    </div>
  );
});

/** Of a cell on a majority: the part below its text that is filled. */
const FOOT = 0.2;

function CutBox(size: { readonly width: number; readonly height: number }) {
  const box = { x: 0, y: 0, ...size };
  return (
    <svg {...size}>
      <path d={cutCornersPath(box)} />
      <path d={cutCornersFootPath(box, FOOT)} />
    </svg>
  );
}

interface CoveredProps extends GridCellProps, Partial<Pick<CellProps, 'applied' | 'selected' | 'lit'>> {}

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
