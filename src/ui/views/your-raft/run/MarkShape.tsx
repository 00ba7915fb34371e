import type { ReactNode } from 'react';
import type { EventMark } from '../../../../workers/log-viewer/queries/types.ts';
import { FaultShape, RoleShape, termBulletHalfWidth, TermBulletShape } from '../../../kit/glyphs/index.ts';
import { termColorSlot } from '../../../kit/term-colors.ts';
import styles from './PlotRows.module.css';

type Mark = Pick<EventMark, 'kind' | 'role' | 'term'>;

export const MARK_RADIUS = 10;
const ROLE_RADIUS = 11.5;
const DOT_RADIUS = 5;
/** A higher term doesn't fit inside a crown or a diamond. */
const MAX_INSIDE_TERM = 99;

/** Returns the x of the bullet that follows a mark's shape, or null if the mark needs none. */
function trailingBulletX({ kind, term }: Mark): number | null {
  const isNeeded =
    kind === 'start' ? term !== 0 : (kind === 'leader' || kind === 'candidate') && (term ?? 0) > MAX_INSIDE_TERM;
  return isNeeded && term !== null ? MARK_RADIUS + termBulletHalfWidth(term, MARK_RADIUS, 0) : null;
}

/** Returns how far a mark's symbol extends from its center, which is not at all if it has none. */
export function markExtent(mark: Mark): { readonly left: number; readonly right: number } {
  const { kind, term } = mark;
  const halfWidth = {
    leader: ROLE_RADIUS,
    candidate: ROLE_RADIUS,
    // Every server starts as a follower in term 0, which needs no symbol.
    follower: term === 0 ? 0 : termBulletHalfWidth(term ?? 0, MARK_RADIUS, 0),
    crash: MARK_RADIUS,
    stop: MARK_RADIUS,
    start: MARK_RADIUS,
    network: MARK_RADIUS,
    vote: DOT_RADIUS,
    other: DOT_RADIUS,
    progress: 0,
    routine: 0,
  }[kind];
  const bulletX = trailingBulletX(mark);
  return { left: -halfWidth, right: bulletX === null ? halfWidth : 2 * bulletX - MARK_RADIUS };
}

/** Draws the symbol of an event, centered on (0, 0). An unknown term has no color and no number. */
export function MarkShape(mark: Mark): ReactNode {
  const bulletX = trailingBulletX(mark);
  return (
    <g data-term={termColorSlot(mark.term ?? 0)}>
      <Shape {...mark} />
      {bulletX !== null && <TermBulletShape term={mark.term!} radius={MARK_RADIUS} x={bulletX} rimCount={0} />}
    </g>
  );
}

function Shape({ kind, role, term }: Mark): ReactNode {
  switch (kind) {
    case 'leader':
    case 'candidate':
      return (
        <>
          <RoleShape role={role ?? kind} status="up" term={term ?? 0} radius={ROLE_RADIUS} />
          {term !== null && term <= MAX_INSIDE_TERM && (
            <text className={styles.term} data-role={role} y={kind === 'leader' ? 8.5 : 4.5}>
              {term}
            </text>
          )}
        </>
      );
    case 'follower':
      if (term === null) return <RoleShape role="follower" status="up" term={0} radius={7} />;
      return <TermBulletShape term={term} radius={MARK_RADIUS} rimCount={0} />;
    case 'crash':
      return <FaultShape kind="circledCross" unit={MARK_RADIUS - 1} />;
    case 'start':
      return <FaultShape kind="restart" unit={8} />;
    case 'stop':
      return <rect className={styles.stop} x={-6} y={-6} width={12} height={12} />;
    case 'network':
      return <FaultShape kind="command" unit={7} />;
    case 'vote':
      return <circle className={styles.vote} r={DOT_RADIUS} />;
    case 'other':
      return <circle className={styles.otherEvent} r={DOT_RADIUS - 1.5} />;
    case 'progress':
    case 'routine':
      return null;
  }
}
