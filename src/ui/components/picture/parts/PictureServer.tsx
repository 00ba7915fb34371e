import { type ReactNode, useContext } from 'react';
import type { ServerState } from '#frame/types.ts';
import { SERVER_DISC_RADII, serverBox, TERM_BULLET_RADIUS, termBulletOffset } from '../geometry/server.ts';
import { MIN_TEXT_SIZE } from '../geometry/text.ts';
import { boxAround, insetBox } from '#ui/geometry/plane.ts';
import { ServerShape, termBulletHalfWidth, TermBulletShape } from '#ui/kit/glyphs/index.ts';
import { HidesTermsContext } from './focus.ts';
import { describeServer } from './server-text.ts';
import { Target } from './Target.tsx';

interface PictureServerProps {
  readonly server: Pick<ServerState, 'id' | 'role' | 'status' | 'currentTerm' | 'nonVoterStatus'>;
  readonly x: number;
  readonly y: number;
  /** The radius of a follower's circle, at least 20. `serverBox` gives the space that the symbol takes. */
  readonly radius?: number;
  readonly hidesTerm?: boolean;
  /** Draws the server on a round button, if it can be selected. */
  readonly isRaised?: boolean;
  readonly description?: string | undefined;
  /** Drawn on the button, below the symbol. */
  readonly underlay?: ReactNode;
}

/** Elsewhere, the bullets of higher terms have extra rings (rims) around them. */
const NO_RIMS = 0;
/** Keeps the corners of a crown or a diamond on the round button. */
const CORNERED_SYMBOL_SCALE = 0.85;

/** A server's role, name and term (in a small circle, the bullet), centered on (x, y). `Target` makes it clickable. */
export function PictureServer(props: PictureServerProps) {
  const { server, x, y, radius = 36, isRaised = false, description } = props;
  const hidesAllTerms = useContext(HidesTermsContext);
  const hidesTerm = props.hidesTerm || hidesAllTerms;
  const { id, role, status, currentTerm: term, nonVoterStatus } = server;
  const bullet = termBulletOffset(radius);
  const bulletRadius = Math.max(TERM_BULLET_RADIUS, 0.46 * radius);
  // A term with several digits widens the bullet. Shift it right, so that it doesn't cover the server's name.
  const bulletX = bullet.x + termBulletHalfWidth(term, bulletRadius, NO_RIMS) - bulletRadius + 1;
  const discSize = 2 * SERVER_DISC_RADII * radius;
  return (
    <Target
      target={{ kind: 'server', server: id }}
      label={describeServer(server, hidesAllTerms)}
      description={description}
      visibleText={hidesTerm ? `S${id}` : `S${id} ${term}`}
      {...(isRaised
        ? { isRaised, box: boxAround({ x, y }, { width: discSize, height: discSize }), cornerRadius: discSize / 2 }
        : { box: insetBox(serverBox({ x, y }, radius), -1) })}
    >
      {props.underlay}
      <g
        transform={`translate(${x} ${y})`}
        aria-hidden="true"
        data-draws={`server:${id}${hidesTerm ? '' : ` term:${id}`}`}
      >
        <ServerShape
          id={id}
          role={role}
          status={status}
          term={term}
          radius={isRaised && status !== 'down' && role !== 'follower' ? CORNERED_SYMBOL_SCALE * radius : radius}
          membership={nonVoterStatus}
          minFontSize={MIN_TEXT_SIZE}
          bullet={
            !hidesTerm && (
              <TermBulletShape term={term} radius={bulletRadius} x={bulletX} y={bullet.y} rimCount={NO_RIMS} />
            )
          }
        />
      </g>
    </Target>
  );
}
