import { memo } from 'react';
import styles from './glyphs.module.css';

/** The symbol for a disk write in progress: a down arrow in a box, centered on (0, 0). `unit` is half its height. */
export const DiskWriteShape = memo(function DiskWriteShape({ unit }: { readonly unit: number }) {
  return (
    <>
      <rect
        className={`${styles.surface} ${styles.ink}`}
        x={-unit}
        y={-unit}
        width={2 * unit}
        height={2 * unit}
        rx="2"
        strokeWidth="1.6"
      />
      <path
        className={`${styles.noFill} ${styles.ink}`}
        d={`M0,${-0.6 * unit}V${0.25 * unit}M${-0.38 * unit},${-0.1 * unit}L0,${0.3 * unit}L${0.38 * unit},${-0.1 * unit}M${-0.6 * unit},${0.62 * unit}H${0.6 * unit}`}
        strokeWidth={0.17 * unit}
      />
    </>
  );
});
