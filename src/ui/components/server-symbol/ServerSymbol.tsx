import type { ComponentProps } from 'react';
import { RoleShape, TermBulletShape } from '../../kit/glyphs/index.ts';
import { termColorSlot } from '../../kit/term-colors.ts';
import styles from './ServerSymbol.module.css';

interface ServerSymbolProps extends ComponentProps<typeof RoleShape> {
  readonly id: number;
}

/** A still picture of a server with its name and its term, for illustrations. It is centered on (0, 0) in an SVG. */
export function ServerSymbol({ id, ...shape }: ServerSymbolProps) {
  const { role, status, term, radius } = shape;
  const isFilled = status === 'up' && (role === 'candidate' || role === 'leader');
  const bulletOffset = 0.85 * radius;
  return (
    <g data-term={termColorSlot(term)}>
      <RoleShape {...shape} />
      <text
        className={isFilled ? styles.nameOnFill : styles.name}
        y={role === 'leader' ? 0.42 * radius : 4.6}
        data-status={status}
      >
        S{id}
      </text>
      <TermBulletShape term={term} radius={9} x={bulletOffset + 1} y={bulletOffset + 1} />
    </g>
  );
}
