import { termColorSlot } from '../../../kit/term-colors.ts';
import type { Point } from '../../../geometry/plane.ts';
import { type ServerState, useStore } from '../../../store/index.ts';
import styles from './servers.module.css';

interface LeaseProps extends NonNullable<ServerState['lease']> {
  readonly term: number;
  /** The center of the leader's icon. */
  readonly at: Point;
  readonly radius: number;
}

/** A bar that shows the time left on a leader's lease. It refills whenever a majority replies. */
export function LeaseBar({ endsAt: expiresAt, duration, term, at, radius }: LeaseProps) {
  const fractionLeft = useStore(({ currentTime }) => Math.max(0, Math.min(1, (expiresAt - currentTime) / duration)));
  const size = { width: 1.1 * radius, height: 0.18 * radius };
  return (
    <g
      className={styles.lease}
      data-term={termColorSlot(term)}
      // Hides the bar during a lesson's question, because it could reveal the answer.
      data-spoiler=""
      transform={`translate(${at.x - 0.72 * radius} ${at.y + 0.56 * radius})`}
    >
      <rect {...size} fill="none" />
      <rect {...size} width={fractionLeft * size.width} stroke="none" />
    </g>
  );
}
