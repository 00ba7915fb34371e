import styles from './glyphs.module.css';

interface ClientShapeProps {
  readonly id: number;
  readonly width: number;
  readonly height: number;
  readonly fontSize: number;
}

/** The room that "Client C1" takes on one line, and on two, as multiples of the font size. */
const [FULL_NAME_WIDTH, TWO_LINES_HEIGHT] = [5, 2.6];

/** Draws a client, centered on (0, 0). It has the color of text, because it has no term. A small one says only "C1". */
export function ClientShape({ id, width, height, fontSize }: ClientShapeProps) {
  const fullName = width >= FULL_NAME_WIDTH * fontSize ? `Client C${id}` : `C${id}`;
  const lines = height >= TWO_LINES_HEIGHT * fontSize ? ['Client', `C${id}`] : [fullName];
  return (
    <g fontSize={fontSize} textAnchor="middle">
      <rect className={styles.inkFill} x={-width / 2} y={-height / 2} {...{ width, height }} rx={0.36 * fontSize} />
      {lines.map((line, i) => (
        <text key={line} className={styles.clientName} y={(0.35 + 1.2 * (i - (lines.length - 1) / 2)) * fontSize}>
          {line}
        </text>
      ))}
    </g>
  );
}
