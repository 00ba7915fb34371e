import { memo } from 'react';
import { useTermColorSlot } from './use-term-color-slot.ts';
import { InlineGlyph } from './InlineGlyph.tsx';
import { diamondDashes, outlinePath, type RoleOutline } from './outlines.ts';
import styles from './glyphs.module.css';

export type GlyphRole = 'follower' | 'preCandidate' | 'candidate' | 'leader';
export type GlyphStatus = 'up' | 'down' | 'paused';

export const OUTLINE_OF_ROLE: Readonly<Record<GlyphRole, RoleOutline>> = {
  follower: 'circle',
  preCandidate: 'diamond',
  candidate: 'diamond',
  leader: 'crown',
};

interface ShapeProps {
  readonly role: GlyphRole;
  readonly status: GlyphStatus;
  readonly term: number;
  readonly radius: number;
  /** A learner gets a dotted ring, and a non-member ('none') is drawn pale. 'outgoing' is a voter only in C_old. */
  readonly membership?: 'learner' | 'none' | 'outgoing' | undefined;
}

/** Draws the small symbol for a server's role, centered on (0, 0). The caller draws the server's id next to it. */
export const RoleShape = memo(function RoleShape({ role, status, term, radius, membership }: ShapeProps) {
  const colorSlot = useTermColorSlot(term);
  if (status === 'down') {
    const armLength = radius * 0.95;
    return (
      <g data-status="down" fill="none">
        <circle className={`${styles.sunken} ${styles.line}`} r={radius} strokeWidth="1.8" strokeDasharray="4 3" />
        <path
          className={styles.danger}
          d={`M${-armLength},${-armLength} ${armLength},${armLength}M${armLength},${-armLength} ${-armLength},${armLength}`}
          strokeWidth="2.2"
        />
      </g>
    );
  }
  if (membership === 'learner' && role === 'follower') {
    return (
      <g data-term={colorSlot} data-role={role} data-status={status} className={styles.termLine}>
        <circle className={status === 'paused' ? styles.hatch : styles.surface} r={radius * 0.66} strokeWidth="2.4" />
        <circle r={radius * 1.12} fill="none" strokeWidth="2" strokeDasharray="0.1 3.6" strokeLinecap="round" />
      </g>
    );
  }
  const isPale = membership === 'none' && role === 'follower';
  // The diamond and the crown extend beyond the radius, so scale them down to match the circle.
  const scale = role === 'follower' ? 1 : role === 'leader' ? 0.94 : 0.86;
  // A pre-candidate is hollow like a follower, because it hasn't started a new term.
  const isHollow = role === 'follower' || role === 'preCandidate';
  const fill = status === 'paused' ? styles.hatch : isHollow ? styles.surface : styles.termFill;
  return (
    <path
      data-term={colorSlot}
      data-role={role}
      data-status={status}
      className={`${fill} ${isPale ? styles.line : isHollow ? styles.termLine : styles.inkOutline}`}
      d={outlinePath(OUTLINE_OF_ROLE[role], radius * scale)}
      strokeWidth={isHollow && !isPale ? 2.6 : 1.6}
      {...(role === 'preCandidate' && diamondDashes(3))}
      transform={role === 'leader' ? `translate(0 ${radius * 0.18})` : undefined}
    />
  );
});

/** `RoleShape` as a standalone inline icon. */
export const RoleGlyph = memo(function RoleGlyph(
  props: Omit<ShapeProps, 'radius'> & { size?: number; label?: string },
) {
  const { size = 26, label, ...shape } = props;
  return (
    <InlineGlyph size={size} label={label} halfWidth={13}>
      <RoleShape {...shape} radius={10} />
    </InlineGlyph>
  );
});
