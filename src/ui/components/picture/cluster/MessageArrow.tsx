import { pointOnRoute, routePath, routeUpTo } from '../../../geometry/picture/cluster/routes.ts';
import { boxAround } from '../../../geometry/plane.ts';
import { colorTermOfMessage } from '../../../kit/term-colors.ts';
import { Arrow } from '../parts/Arrow.tsx';
import { describeMessage, messageToken } from '../parts/message-text.ts';
import { Target } from '../parts/Target.tsx';
import { TermColor } from '../parts/TermColor.tsx';
import { TONE_CLASSES } from '../parts/tones.ts';
import { VerdictMark } from '../parts/VerdictMark.tsx';
import styles from './cluster.module.css';
import type { DrawnMessage } from './routing.ts';

/** The number of points at the end of a route that the arrowhead covers. */
const HEAD_POINTS = 5;

/**
 * A delivered message is an arrow that reaches its recipient. A message in flight is a shorter arrow, with dots for the
 * rest of its way. A lost message ends in a cross.
 */
export function MessageArrow({ message, route, coveredShare }: DrawnMessage) {
  const { id, kind, term, status, client } = message;
  const tone = client === undefined ? 'term' : 'ink';
  const covered = routeUpTo(route, coveredShare);
  const tip = covered.at(-1)!;
  const headStart = Math.max(0, covered.length - HEAD_POINTS);
  return (
    <Target
      target={{ kind: 'message', message: id }}
      label={describeMessage(message)}
      box={boxAround(pointOnRoute(covered, 0.85), { width: 56, height: 56 })}
    >
      <TermColor term={colorTermOfMessage(kind, term)}>
        <g className={TONE_CLASSES[tone]} data-draws={messageToken(message)}>
          {coveredShare < 1 && <path className={styles.remainingWay} d={routePath(route.slice(covered.length - 1))} />}
          <path className={styles.shaft} d={routePath(covered.slice(0, headStart + 2))} />
          {status === 'lost' ? (
            <VerdictMark kind="cross" {...tip} size={30} />
          ) : (
            <Arrow from={covered[headStart]!} to={tip} tone={tone} />
          )}
        </g>
      </TermColor>
    </Target>
  );
}
