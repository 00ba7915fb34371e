import { memo } from 'react';
import { termRimCount, termColorSlot } from '../term-colors.ts';
import styles from './glyphs.module.css';

interface ShapeProps {
  readonly term: number;
  /** Radius of the fill; the rims of later rounds lie outside it. */
  readonly radius: number;
  readonly x?: number;
  readonly y?: number;
  readonly rims?: number;
}

/** No number is smaller, however long it is: the bullet becomes a pill as wide as its number needs. */
const LEAST = 13;
const numberSize = (radius: number): number => Math.max(LEAST, radius * 1.22);

/** Half the width of the fill. A digit is 0.62 em wide. */
const fillHalf = (term: number, radius: number): number =>
  Math.max(radius, String(term).length * 0.31 * numberSize(radius) + 0.24 * radius);

/** From one rim to the next. */
const RIM = 3;

/** From the middle of a bullet to its left or right end, rims included. */
export const termBulletHalfWidth = (term: number, radius: number, rims = termRimCount(term)): number =>
  fillHalf(term, radius) + rims * RIM + 1;

/** Numbered bullet of a term inside a drawing, around (x, y). */
export const TermBulletShape = memo(function TermBulletShape(props: ShapeProps) {
  const { term, radius, x = 0, y = 0, rims = termRimCount(term) } = props;
  const half = fillHalf(term, radius);
  const size = numberSize(radius);
  return (
    <g data-term={termColorSlot(term)} transform={`translate(${x} ${y})`}>
      {Array.from({ length: rims + 1 }, (_, i) => {
        const out = (rims - i) * RIM;
        return (
          <rect
            key={i}
            className={`${i < rims ? styles.paper : styles.plainFill} ${styles.keyline}`}
            x={-half - out}
            y={-radius - out}
            width={2 * (half + out)}
            height={2 * (radius + out)}
            rx={radius + out}
            strokeWidth={radius > 18 ? 2 : 1.5}
          />
        );
      })}
      <text className={styles.number} textAnchor="middle" y={size * 0.35} fontSize={size}>
        {term}
      </text>
    </g>
  );
});

/** Smaller bullets, as in running text, have no room for rims beside their number. */
const LEAST_WITH_RIMS = 34;

/** Numbered bullet of a term in running text or a row; `size` is the height of the whole picture in pixels. */
export const TermBullet = memo(function TermBullet({
  term,
  size = 22,
  label,
}: {
  term: number;
  size?: number;
  label?: string;
}) {
  const rims = size < LEAST_WITH_RIMS ? 0 : termRimCount(term);
  const radius = size / 2 - 1 - rims * RIM;
  const width = 2 * termBulletHalfWidth(term, radius, rims);
  return (
    <svg
      className={styles.icon}
      width={width}
      height={size}
      viewBox={`${-width / 2} ${-size / 2} ${width} ${size}`}
      {...(label ? { role: 'img', 'aria-label': label } : { 'aria-hidden': true })}
    >
      <TermBulletShape term={term} radius={radius} rims={rims} />
    </svg>
  );
});
