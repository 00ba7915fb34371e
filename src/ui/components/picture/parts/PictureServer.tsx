import type { ServerState } from '../../../../workers/simulation/frame/types.ts';
import { serverBox, TERM_BULLET_RADIUS, termBulletOffset } from '../../../geometry/picture/server.ts';
import { lineWidth, MIN_TEXT_SIZE } from '../../../geometry/picture/text.ts';
import { insetBox } from '../../../geometry/plane.ts';
import { RoleShape, termBulletHalfWidth, TermBulletShape } from '../../../kit/glyphs/index.ts';
import styles from './parts.module.css';
import { PictureText } from './PictureText.tsx';
import { describeServer } from './server-text.ts';
import { Target } from './Target.tsx';
import { TermColor } from './TermColor.tsx';

interface PictureServerProps {
  readonly server: Pick<ServerState, 'id' | 'role' | 'status' | 'currentTerm' | 'nonVoterStatus'>;
  readonly x: number;
  readonly y: number;
  /** The radius of a follower's circle, at least 20. `serverBox` gives the space that the symbol takes. */
  readonly radius?: number;
  readonly hidesTerm?: boolean;
}

/** `RoleShape` is made for icons. It is drawn at this radius and then scaled, so that its lines get thicker too. */
const ICON_RADIUS = 21;
/** These outlines are enlarged to make room for the name. */
const ENLARGEMENT = { follower: 1, leader: 1.06, candidate: 1.11, preCandidate: 1.11 } as const;

/** A server's role, name and term, centered on (x, y). It is a `Target`. */
export function PictureServer({ server, x, y, radius = 36, hidesTerm = false }: PictureServerProps) {
  const { id, role, status, currentTerm: term, nonVoterStatus } = server;
  const name = `S${id}`;
  const nameSize = Math.max(MIN_TEXT_SIZE, Math.round((id > 9 ? 0.68 : 0.8) * radius));
  const nameY = role === 'leader' ? 0.14 * radius : 0;
  const isFilled = status === 'up' && (role === 'candidate' || role === 'leader');
  const bullet = termBulletOffset(radius);
  const bulletRadius = Math.max(TERM_BULLET_RADIUS, 0.46 * radius);
  // The bullet of a long number grows away from the name.
  const bulletX = bullet.x + termBulletHalfWidth(term, bulletRadius, 0) - bulletRadius - 1;
  return (
    <Target
      target={{ kind: 'server', server: id }}
      label={describeServer(server)}
      box={insetBox(serverBox({ x, y }, radius), -1)}
    >
      <g
        transform={`translate(${x} ${y})`}
        aria-hidden="true"
        data-draws={`server:${id}${hidesTerm ? '' : ` term:${id}`}`}
      >
        <g transform={`scale(${radius / ICON_RADIUS}) translate(0 ${role === 'leader' ? -2.5 : 0})`}>
          <RoleShape
            role={role}
            status={status}
            term={term}
            radius={ICON_RADIUS * ENLARGEMENT[role]}
            membership={nonVoterStatus}
          />
        </g>
        {status !== 'up' && (
          <ellipse
            className={styles.nameBackground}
            cy={nameY}
            rx={0.6 * lineWidth(name, nameSize)}
            ry={0.56 * nameSize}
          />
        )}
        <TermColor term={term}>
          <PictureText
            x={0}
            y={nameY}
            text={name}
            size={nameSize}
            anchor="middle"
            isBold
            tone={isFilled ? 'onTerm' : 'ink'}
          />
        </TermColor>
        {!hidesTerm && <TermBulletShape term={term} radius={bulletRadius} x={bulletX} y={bullet.y} rimCount={0} />}
      </g>
    </Target>
  );
}
