import {
  BAR_ARROW_WIDTH,
  BAR_BADGE_SIZE,
  BAR_FONT_SIZE,
  type PlacedClientBar,
} from '../../geometry/timeline/client-bars.ts';
import styles from './bars.module.css';

interface Props {
  readonly placed: PlacedClientBar;
  /** The text of the bar's tooltip. */
  readonly name: string;
  /** The text of the badge that marks the bar as part of a linearizability violation. */
  readonly badgeText: string;
  /** Whether to draw a ring around the bar, because it has the focus or its last event is selected. */
  readonly hasRing: boolean;
  readonly onClick: () => void;
}

/**
 * Draws one client operation as a bar from request to response. If the outcome is unknown, the bar is open on the
 * right, because the operation may still take effect.
 */
export function BarShape({ placed, name, badgeText, hasRing, onClick }: Props) {
  const { bar, number, left, right, y, height, point, badge, label } = placed;
  const half = height / 2;
  const gap = label?.across ? BAR_FONT_SIZE / 2 : 0;
  const tip = Math.min(half, 6);
  return (
    <g
      className={styles.bar}
      data-outcome={bar.outcome}
      data-stale={bar.stale}
      data-conflict={number > 0 || undefined}
      transform={`translate(0 ${y})`}
      onClick={onClick}
    >
      <title>{name}</title>
      {bar.outcome === 'unknown' ? (
        <>
          <path className={styles.box} d={`M${right},${-half}H${left}V${half}H${right}`} />
          <path
            className={styles.arrow}
            d={`M${right + 2},${-tip}L${right + BAR_ARROW_WIDTH - 1},0L${right + 2},${tip}`}
          />
        </>
      ) : (
        <rect className={styles.box} x={left} y={-half} width={right - left} height={height} rx="3" />
      )}
      {point !== null && (
        <path className={styles.point} d={`M${point},${-half - 3}V${-gap}m0,${2 * gap}V${half + 3}`} />
      )}
      {number > 0 && (
        <g className={styles.badge} transform={`translate(${badge} 0)`}>
          <rect x={-BAR_BADGE_SIZE / 2} y={-BAR_BADGE_SIZE / 2} width={BAR_BADGE_SIZE} height={BAR_BADGE_SIZE} rx="3" />
          <text y="4.6" fontSize={BAR_FONT_SIZE} textAnchor="middle">
            {badgeText}
          </text>
        </g>
      )}
      {label && (
        <text className={styles.label} x={label.x} y="4.6" fontSize={BAR_FONT_SIZE} textAnchor={label.anchor}>
          {label.text}
        </text>
      )}
      {hasRing && (
        <rect className={styles.ring} x={left - 5} y={-half - 3} width={right - left + 10} height={height + 6} rx="6" />
      )}
    </g>
  );
}
