import { rowY } from '../../../geometry/picture/logs/grid.ts';
import { lineWidth } from '../../../geometry/picture/text.ts';
import { PictureText } from '../parts/PictureText.tsx';
import type { LogsLayout } from './layout.ts';
import styles from './logs.module.css';

const LABEL = 'Partition';

/** Separates the sides of a partition. A row with a label below it leaves no room for the line's own label. */
export function PartitionLines({ layout }: { readonly layout: LogsLayout }) {
  const { rows, margin, logsRight, pointers, partitionRows } = layout;
  return partitionRows.map((row) => {
    const hasLabel = pointers[row - 1]!.length === 0 ? rows.gap >= 26 : rows.gap >= 56;
    const y = rowY(rows, row) - rows.cellHeight / 2 - (hasLabel ? Math.min(rows.gap / 2, 16) : 3);
    const end = hasLabel ? logsRight - lineWidth(LABEL, 22, true) - 8 : logsRight;
    return (
      <g key={row} data-draws="partition">
        <path className={styles.partition} d={`M${margin + 84},${y}H${end}`} />
        {hasLabel && <PictureText x={logsRight} y={y} text={LABEL} size={22} anchor="end" tone="danger" isBold />}
      </g>
    );
  });
}
