import { rowY } from '../../../geometry/picture/logs/grid.ts';
import { lineWidth, MIN_TEXT_SIZE } from '../../../geometry/picture/text.ts';
import { PictureText } from '../parts/PictureText.tsx';
import type { LogsLayout } from './layout.ts';
import styles from './logs.module.css';

const LABEL = 'Partition';

/** Separates the sides of a partition. */
export function PartitionLines({ layout: { rows, margin, logsRight } }: { readonly layout: LogsLayout }) {
  return rows.partitionRows.map((row) => {
    const y = rowY(rows, row) - rows.cellHeight / 2 - 18;
    const end = logsRight - lineWidth(LABEL, MIN_TEXT_SIZE, true) - 8;
    return (
      <g key={row} data-draws="partition">
        <path className={styles.partition} d={`M${margin + 84},${y}H${end}`} />
        <PictureText x={logsRight} y={y} text={LABEL} size={MIN_TEXT_SIZE} anchor="end" tone="danger" isBold />
      </g>
    );
  });
}
