import { columnCenter, columnLeft, LABEL_HEIGHT, type LogColumns } from '../../../geometry/picture/logs/grid.ts';
import { placePointerLabels, POINTER_LABEL_SIZE } from '../../../geometry/picture/logs/pointer-labels.ts';
import { PictureText } from '../parts/PictureText.tsx';
import styles from './logs.module.css';
import type { RowPointer } from './row-pointers.ts';

interface RowPointersProps {
  readonly pointers: readonly RowPointer[];
  readonly columns: LogColumns;
  /** The edges of the row's cells. */
  readonly top: number;
  readonly bottom: number;
  /** The labels end before this position. */
  readonly right: number;
}

/**
 * The labeled pointers below one log, such as commitIndex. A pointer to an index outside the visible columns stays at
 * their edge. `data-draws` names what a pointer shows, so that tests can find it.
 */
export function RowPointers({ pointers, columns, top, bottom, right }: RowPointersProps) {
  const halfCellGap = (columns.pitch - columns.cellWidth) / 2;
  const placedPointers = pointers.map((pointer) => {
    const index = Math.max(columns.first - 1, Math.min(columns.last + 1, pointer.index));
    const isAtCell = pointer.shape !== 'bar' && index >= columns.first && index <= columns.last;
    const edgeX = columnLeft(columns, Math.min(index, columns.last) + 1) - halfCellGap;
    return { ...pointer, x: isAtCell ? columnCenter(columns, index) : edgeX };
  });
  return (
    <>
      {placedPointers.map(({ x, shape, text, draws }) =>
        shape === 'bar' ? (
          <rect
            key={text}
            className={styles.commitBar}
            x={x - 3}
            y={top}
            width={6}
            height={bottom - top + LABEL_HEIGHT - 4}
            data-draws={draws}
          />
        ) : (
          <path
            key={text}
            className={shape === 'filledTriangle' ? styles.filledPointer : styles.hollowPointer}
            d={`M${x},${bottom + 6}l9,17h-18Z`}
            data-draws={draws}
          />
        ),
      )}
      {placePointerLabels(placedPointers, { left: columns.left - halfCellGap, right }).map((label) => (
        <PictureText key={label.text} {...label} y={bottom + LABEL_HEIGHT / 2 + 2} size={POINTER_LABEL_SIZE} />
      ))}
    </>
  );
}
