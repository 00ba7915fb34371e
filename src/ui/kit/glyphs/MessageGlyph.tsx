import { memo } from 'react';
import { colorTermOfMessage, termColorSlot } from '../term-colors.ts';
import { InlineGlyph } from './InlineGlyph.tsx';
import { diamondDashes } from './outlines.ts';
import styles from './glyphs.module.css';

/** The same names as the simulator's `MessageKind`, repeated here because `kit` imports no other layer. */
export type MessageGlyphKind =
  | 'voteRequest'
  | 'voteGranted'
  | 'voteRefused'
  | 'heartbeat'
  | 'append'
  | 'stored'
  | 'mismatch'
  | 'oldTerm'
  | 'snapshot'
  | 'snapshotPart'
  | 'preVoteRequest'
  | 'preVoteGranted'
  | 'preVoteRefused'
  | 'timeoutNow'
  | 'readIndexRequest'
  | 'readIndexGranted'
  | 'readIndexRefused'
  | 'clientRequest'
  | 'clientAnswer';

interface ShapeProps {
  readonly kind: MessageGlyphKind;
  readonly term: number;
  /**
   * The number of entries in an AppendEntries RPC, shown as +n. Pass 0 if the number is unknown, which shows only +.
   */
  readonly count?: number;
  /** Half the glyph's height, for example 11 in the cluster view and 14 in a legend. */
  readonly unit: number;
  /**
   * The direction of the arrowhead ("nose") in radians, where 0 points to the right. If this is omitted, there is no
   * arrowhead.
   */
  readonly direction?: number;
}

/** Returns the distance from the glyph's center to the tip of its arrowhead, in multiples of `unit`. */
export function messageTipOffset(kind: MessageGlyphKind): number {
  return isVote(kind) ? 1.95 : 1.75;
}

/**
 * Draws a message's glyph, centered on (0, 0). Diamonds are election messages, boxes are replication requests, and
 * circles are their replies.
 */
export const MessageShape = memo(function MessageShape({ kind, term, count = 0, unit, direction }: ShapeProps) {
  const tip = messageTipOffset(kind) * unit;
  return (
    <g data-term={isClient(kind) ? undefined : termColorSlot(colorTermOfMessage(kind, term))} data-kind={kind}>
      {direction !== undefined && (
        <path
          className={isClient(kind) ? styles.inkNose : styles.nose}
          d={`M${tip},0l${-0.63 * unit},${0.42 * unit}v${-0.84 * unit}Z`}
          transform={`rotate(${(direction * 180) / Math.PI})`}
        />
      )}
      <Body kind={kind} count={count} unit={unit} />
    </g>
  );
});

function Body({ kind, count, unit: u }: { kind: MessageGlyphKind; count: number; unit: number }) {
  switch (kind) {
    case 'voteRequest':
      return (
        <>
          <path className={`${styles.termFill} ${styles.keyline}`} d={diamond(u)} strokeWidth="1.6" />
          <Sign text="?" size={1.3 * u} />
        </>
      );
    case 'voteGranted':
      return (
        <>
          <path className={`${styles.termFill} ${styles.keyline}`} d={diamond(u)} strokeWidth="1.6" />
          <Tick u={u} />
        </>
      );
    case 'voteRefused':
      return (
        <>
          <path className={`${styles.surface} ${styles.termLine}`} d={diamond(u)} strokeWidth="1.8" />
          <Cross u={u} />
        </>
      );
    case 'heartbeat':
      return (
        <>
          <rect className={`${styles.surface} ${styles.termLine}`} {...box(u, 0.8 * u)} rx="2" strokeWidth="1.8" />
          <path
            className={`${styles.bare} ${styles.ink}`}
            d={`M${-0.7 * u},0h${0.35 * u}l${0.22 * u},${-0.45 * u}l${0.3 * u},${0.9 * u}l${0.22 * u},${-0.45 * u}h${0.3 * u}`}
            strokeWidth="1.5"
          />
        </>
      );
    case 'append':
      return (
        <>
          <rect className={`${styles.termFill} ${styles.keyline}`} {...box(1.25 * u, u)} rx="2" strokeWidth="1.6" />
          <Sign text={count === 0 ? '+' : `+${count}`} size={(count > 9 ? 0.95 : 1.15) * u} />
        </>
      );
    case 'stored':
      return (
        <>
          <circle className={`${styles.termFill} ${styles.keyline}`} r={0.95 * u} strokeWidth="1.6" />
          <Tick u={u} />
        </>
      );
    // Both kinds of rejection share a glyph. The label gives the reason.
    case 'mismatch':
    case 'oldTerm':
      return (
        <>
          <circle className={`${styles.surface} ${styles.termLine}`} r={0.95 * u} strokeWidth="1.8" />
          <Cross u={u} />
        </>
      );
    // PreVote messages are dashed, because they aren't real votes.
    case 'preVoteRequest':
    case 'preVoteGranted':
    case 'preVoteRefused':
      return (
        <>
          <path
            className={`${styles.surface} ${styles.termLine}`}
            d={diamond(u)}
            strokeWidth="2"
            {...diamondDashes(3)}
          />
          {kind === 'preVoteRequest' && <InkSign text="?" size={1.3 * u} />}
          {kind === 'preVoteGranted' && <InkTick u={u} />}
          {kind === 'preVoteRefused' && <Cross u={u} />}
        </>
      );
    // A crown, because the receiver is about to become leader. The stripe distinguishes it from a leader's own symbol.
    case 'timeoutNow':
      return (
        <>
          <path className={`${styles.termFill} ${styles.keyline}`} d={crown(u)} strokeWidth="1.6" />
          <path className={styles.onTerm} d={`M${-0.62 * u},${0.42 * u}H${0.62 * u}`} strokeWidth={0.22 * u} />
        </>
      );
    case 'snapshot':
      return (
        <>
          <rect
            className={`${styles.surface} ${styles.keyline}`}
            {...box(u, 0.82 * u)}
            x={-0.74 * u}
            y={-1.12 * u}
            rx="2"
            strokeWidth="1.6"
          />
          <rect
            className={`${styles.termFill} ${styles.keyline}`}
            {...box(u, 0.82 * u)}
            x={-1.12 * u}
            y={-0.6 * u}
            rx="2"
            strokeWidth="1.6"
          />
        </>
      );
    case 'snapshotPart':
      return (
        <>
          <circle className={`${styles.surface} ${styles.termLine}`} r={0.95 * u} strokeWidth="1.8" />
          <InkTick u={u} />
        </>
      );
    // ReadIndex messages are hexagons, because they are about neither elections nor replication.
    case 'readIndexRequest':
    case 'readIndexGranted':
      return (
        <>
          <path className={`${styles.termFill} ${styles.keyline}`} d={hexagon(u)} strokeWidth="1.6" />
          {kind === 'readIndexRequest' ? <Sign text="?" size={1.3 * u} /> : <Tick u={u} />}
        </>
      );
    case 'readIndexRefused':
      return (
        <>
          <path className={`${styles.surface} ${styles.termLine}`} d={hexagon(u)} strokeWidth="1.8" />
          <Cross u={u} />
        </>
      );
    case 'clientRequest':
      return <path className={styles.inkFill} d={triangle(u)} />;
    case 'clientAnswer':
      return (
        <>
          <path className={`${styles.surface} ${styles.ink}`} d={triangle(u)} strokeWidth="1.8" />
        </>
      );
  }
}

function Sign({ text, size }: { text: string; size: number }) {
  return (
    <text className={styles.onTermText} textAnchor="middle" y={size * 0.36} fontSize={size}>
      {text}
    </text>
  );
}
function InkSign({ text, size }: { text: string; size: number }) {
  return (
    <text className={styles.inkText} textAnchor="middle" y={size * 0.36} fontSize={size}>
      {text}
    </text>
  );
}
function Tick({ u }: { u: number }) {
  return <path className={`${styles.bare} ${styles.onTerm}`} d={tick(u)} strokeWidth={0.24 * u} />;
}
function InkTick({ u }: { u: number }) {
  return <path className={`${styles.bare} ${styles.ink}`} d={tick(u)} strokeWidth={0.22 * u} />;
}
function Cross({ u }: { u: number }) {
  const arm = 0.38 * u;
  return (
    <path
      className={`${styles.bare} ${styles.ink}`}
      d={`M${-arm},${-arm}l${2 * arm},${2 * arm}m0,${-2 * arm}l${-2 * arm},${2 * arm}`}
      strokeWidth={0.22 * u}
    />
  );
}

const tick = (u: number): string => `M${-0.48 * u},${0.02 * u}l${0.34 * u},${0.38 * u}l${0.64 * u},${-0.78 * u}`;
const crown = (u: number): string =>
  `M${-0.95 * u},${0.85 * u}L${-1.15 * u},${-0.75 * u}L${-0.5 * u},${-0.15 * u}L0,${-1.1 * u}L${0.5 * u},${-0.15 * u}L${1.15 * u},${-0.75 * u}L${0.95 * u},${0.85 * u}Z`;
function diamond(u: number): string {
  const half = 1.32 * u;
  return `M0,${-half}L${half},0 0,${half} ${-half},0Z`;
}
const hexagon = (u: number): string =>
  `M${-1.3 * u},0L${-0.7 * u},${-0.9 * u}H${0.7 * u}L${1.3 * u},0 ${0.7 * u},${0.9 * u}H${-0.7 * u}Z`;
function triangle(u: number): string {
  return `M${-0.9 * u},${-u}L${0.95 * u},0 ${-0.9 * u},${u}Z`;
}
function box(halfWidth: number, halfHeight: number) {
  return { x: -halfWidth, y: -halfHeight, width: 2 * halfWidth, height: 2 * halfHeight };
}
function isVote(kind: MessageGlyphKind): boolean {
  return /^(v|preV)ote/.test(kind);
}
function isClient(kind: MessageGlyphKind): boolean {
  return kind === 'clientRequest' || kind === 'clientAnswer';
}

/** `MessageShape` as a standalone inline icon. */
export const MessageGlyph = memo(function MessageGlyph(
  props: Omit<ShapeProps, 'unit' | 'direction'> & { size?: number; label?: string },
) {
  const { size = 22, label, ...shape } = props;
  return (
    <InlineGlyph size={size} label={label} reach={15}>
      <MessageShape {...shape} unit={10.5} />
    </InlineGlyph>
  );
});
