import { memo } from 'react';
import { InlineGlyph } from './InlineGlyph.tsx';
import styles from './glyphs.module.css';

/**
 * The symbols for faults and commands: × for a crash, cut, partition or loss, ▲ for restart, ‖ for pause, ▶ for resume
 * and ✓ for heal. 'command' is a diamond for any other command, and 'circledCross' is × in a circle.
 */
export type FaultGlyphKind =
  | 'crash'
  | 'restart'
  | 'pause'
  | 'resume'
  | 'cut'
  | 'partition'
  | 'heal'
  | 'lost'
  | 'circledCross'
  | 'command';

interface ShapeProps {
  readonly kind: FaultGlyphKind;
  /** Half the symbol's height. */
  readonly unit: number;
}

/** Draws the symbol for a fault, centered on (0, 0). */
export const FaultShape = memo(function FaultShape({ kind, unit }: ShapeProps) {
  switch (kind) {
    case 'crash':
    case 'cut':
    case 'partition':
    case 'lost':
      return <Cross armLength={0.8 * unit} width={0.36 * unit} />;
    case 'restart':
      return <path className={styles.inkFill} d={`M0,${-0.9 * unit}L${0.95 * unit},${0.8 * unit}H${-0.95 * unit}Z`} />;
    case 'pause':
      return (
        <path
          className={styles.danger}
          d={`M${-0.42 * unit},${-0.85 * unit}v${1.7 * unit}M${0.42 * unit},${-0.85 * unit}v${1.7 * unit}`}
          strokeWidth={0.4 * unit}
        />
      );
    case 'resume':
      return (
        <path
          className={styles.inkFill}
          d={`M${-0.7 * unit},${-0.9 * unit}L${0.9 * unit},0 ${-0.7 * unit},${0.9 * unit}Z`}
        />
      );
    case 'heal':
      return (
        <path
          className={`${styles.noFill} ${styles.ink}`}
          d={`M${-0.8 * unit},${0.05 * unit}l${0.52 * unit},${0.6 * unit}L${0.85 * unit},${-0.7 * unit}`}
          strokeWidth={0.36 * unit}
        />
      );
    case 'circledCross':
      return (
        <>
          <circle className={`${styles.surface} ${styles.danger}`} r={unit} strokeWidth="2.2" />
          <Cross armLength={0.384 * unit} width={2.6} />
        </>
      );
    case 'command':
      return <path className={styles.dangerFill} d={`M0,${-unit}L${unit},0 0,${unit} ${-unit},0Z`} />;
  }
});

function Cross({ armLength, width }: { armLength: number; width: number }) {
  return (
    <path
      className={styles.danger}
      d={`M${-armLength},${-armLength} ${armLength},${armLength}M${armLength},${-armLength} ${-armLength},${armLength}`}
      strokeWidth={width}
    />
  );
}

/** `FaultShape` as a standalone inline icon. */
export const FaultGlyph = memo(function FaultGlyph(props: { kind: FaultGlyphKind; size?: number; label?: string }) {
  const { kind, size = 16, label } = props;
  return (
    <InlineGlyph size={size} label={label} halfWidth={10}>
      <FaultShape kind={kind} unit={8.5} />
    </InlineGlyph>
  );
});
