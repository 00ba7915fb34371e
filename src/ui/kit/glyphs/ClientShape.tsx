import styles from './glyphs.module.css';

interface ClientShapeProps {
  readonly id: number;
  /** Replaces a name of one line. */
  readonly label?: string | undefined;
  readonly width: number;
  readonly height: number;
  readonly fontSize: number;
}

/** The room that "Client C1" takes on one line, and on two, as multiples of the font size. */
const FULL_NAME_WIDTH = 5;
const TWO_LINES_HEIGHT = 2.6;
const CORNER_RADIUS_EM = 0.36;
const LINE_HEIGHT_EM = 1.2;
/** The distance from the middle of a line of text down to its baseline. */
const BASELINE_OFFSET_EM = 0.35;

/**
 * Draws a client, centered on (0, 0). Servers are colored by term, but a client has none, so it has the color of text.
 * A small client is labeled only "C1".
 */
export function ClientShape({ id, label, width, height, fontSize }: ClientShapeProps) {
  const fullName = label ?? (width >= FULL_NAME_WIDTH * fontSize ? `Client C${id}` : `C${id}`);
  const lines = height >= TWO_LINES_HEIGHT * fontSize ? ['Client', `C${id}`] : [fullName];
  return (
    <g fontSize={fontSize} textAnchor="middle">
      <rect
        className={styles.inkFill}
        x={-width / 2}
        y={-height / 2}
        width={width}
        height={height}
        rx={CORNER_RADIUS_EM * fontSize}
      />
      {lines.map((line, i) => (
        <text
          key={line}
          className={styles.clientName}
          y={(BASELINE_OFFSET_EM + LINE_HEIGHT_EM * (i - (lines.length - 1) / 2)) * fontSize}
        >
          {line}
        </text>
      ))}
    </g>
  );
}
