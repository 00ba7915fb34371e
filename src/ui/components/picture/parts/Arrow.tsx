import { distance, type Point } from '../../../geometry/plane.ts';
import styles from './parts.module.css';
import { type Tone, TONE_CLASSES } from './tones.ts';

interface ArrowProps {
  readonly from: Point;
  /** The tip of the arrowhead. */
  readonly to: Point;
  readonly tone?: Tone;
  readonly thickness?: number;
  readonly isDashed?: boolean;
}

/** A straight arrow. */
export function Arrow({ from, to, tone = 'ink', thickness = 5, isDashed = false }: ArrowProps) {
  const length = distance(from, to);
  const headLength = Math.min(length, 8 + 2.6 * thickness);
  const degrees = (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI;
  return (
    <g className={TONE_CLASSES[tone]} transform={`translate(${from.x} ${from.y}) rotate(${degrees})`}>
      <path
        className={styles.stroke}
        d={`M0,0H${length - 0.9 * headLength}`}
        strokeWidth={thickness}
        strokeDasharray={isDashed ? `${2 * thickness} ${1.4 * thickness}` : undefined}
      />
      <path
        className={styles.arrowhead}
        d={`M${length},0l${-headLength},${0.52 * headLength}v${-1.04 * headLength}Z`}
      />
    </g>
  );
}
