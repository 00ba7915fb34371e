import { memo } from 'react';
import { InlineGlyph } from './InlineGlyph.tsx';
import styles from './glyphs.module.css';

/**
 * The symbol for a disk write in progress: an arrow that points down at a line, inside a box. It is centered on (0, 0),
 * and `unit` is half its height.
 */
export const DiskWriteShape = memo(function DiskWriteShape({ unit: u }: { readonly unit: number }) {
  return (
    <>
      <rect
        className={`${styles.surface} ${styles.ink}`}
        x={-u}
        y={-u}
        width={2 * u}
        height={2 * u}
        rx="2"
        strokeWidth="1.6"
      />
      <path
        className={`${styles.bare} ${styles.ink}`}
        d={`M0,${-0.6 * u}V${0.25 * u}M${-0.38 * u},${-0.1 * u}L0,${0.3 * u}L${0.38 * u},${-0.1 * u}M${-0.6 * u},${0.62 * u}H${0.6 * u}`}
        strokeWidth={0.17 * u}
      />
    </>
  );
});

/** `DiskWriteShape` as a standalone inline icon. */
export const DiskWriteGlyph = memo(function DiskWriteGlyph({ size = 22, label }: { size?: number; label?: string }) {
  return (
    <InlineGlyph size={size} label={label} reach={12}>
      <DiskWriteShape unit={10.5} />
    </InlineGlyph>
  );
});
