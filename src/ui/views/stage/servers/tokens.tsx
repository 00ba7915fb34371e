import { memo, useEffect, useMemo, useState } from 'react';
import {
  diamondDashes,
  OUTLINE_OF_ROLE,
  outlinePath,
  TermBulletShape,
  type GlyphRole,
  type GlyphStatus,
  DiskWriteShape,
} from '../../../kit/glyphs/index.ts';
import { termColorSlot } from '../../../kit/term-colors.ts';
import type { ServerState } from '../../../store/index.ts';
import { type Arrangement, serverClearance, timerRingRadius } from '../layout/arrangement.ts';
import type { StageAnimator } from '../layout/animator.ts';
import { QuorumRing } from './QuorumRing.tsx';
import styles from './servers.module.css';
import type { TokenStyle } from './membership-status.ts';

interface PlaceProps {
  readonly id: number;
  readonly x: number;
  readonly y: number;
  readonly radius: number;
  /** Its timer ring is a wide one. */
  readonly isWide: boolean;
  readonly role: GlyphRole;
  readonly status: GlyphStatus;
  /** It is no member that counts. */
  readonly look: TokenStyle;
  /** The server through whose eyes we look cannot know this. */
  readonly unknown: boolean;
}

interface TokenProps extends PlaceProps {
  readonly term: number;
  readonly letter: string;
}

/** A server: the outline is its role, the bullet its term (design §4.1). */
export const ServerToken = memo(function ServerToken(props: TokenProps) {
  const { id, x, y, radius: r, isWide, role, status, term, letter, look, unknown } = props;
  const down = status === 'down';
  // Within a ring a crown is a little smaller.
  const size = role === 'leader' && isWide ? 0.92 : 1;
  const wide = isElecting(role) && !down;
  // The bullet of a long term would lie on the server's name.
  const low = wide || term > 99;
  return (
    <g
      className={styles.token}
      data-term={termColorSlot(term)}
      data-role={role}
      data-status={status}
      data-look={look}
      data-unknown={unknown || undefined}
      transform={`translate(${x} ${y})`}
    >
      {/* Down is always a circle: a crash takes the role. */}
      <path
        className={styles.outline}
        d={outlinePath(down ? 'circle' : OUTLINE_OF_ROLE[role], r * size)}
        {...(role === 'preCandidate' && !down && diamondDashes(5))}
      />
      {down && (
        <path
          className={styles.cross}
          d={`M${-0.95 * r},${-0.95 * r} ${0.95 * r},${0.95 * r}M${0.95 * r},${-0.95 * r} ${-0.95 * r},${0.95 * r}`}
          strokeWidth={0.09 * r}
        />
      )}
      {status !== 'up' && (
        <rect className={styles.clear} x={-0.6 * r} y={-0.37 * r} width={1.2 * r} height={0.74 * r} />
      )}
      <text
        className={styles.id}
        y={(role === 'leader' && !down ? 0.4 : 0.3) * r}
        fontSize={0.82 * r * (id > 9 ? 0.84 : 1)}
      >
        S{id}
      </text>
      <TermBulletShape
        term={term}
        radius={Math.max(10, 0.36 * r)}
        x={(wide ? 1.02 : 0.82) * r}
        y={(low ? 1.02 : 0.82) * r}
      />
      {letter !== '' && (
        <g transform={`translate(${-0.95 * r} ${-r})`}>
          <rect className={styles.letterBox} x="-9.5" y="-9.5" width="19" height="19" rx="4" />
          <text className={styles.letter} y="4.8">
            {letter}
          </text>
        </g>
      )}
    </g>
  );
});

interface TokenBackdropProps extends PlaceProps {
  readonly term: number;
  /** It lies within an outline. */
  readonly inside: boolean;
  /** selected: by the reader; caught: inside the lasso's loop; differs: in the compared branch it is not so. */
  readonly ring: 'none' | 'selected' | 'caught' | 'differs';
  /** Of so many servers so many have answered this leader lately, and it needs so many; 0: it has no timer. */
  readonly heard: number;
  readonly of: number;
  readonly needed: number;
  readonly movers: StageAnimator;
}

/**
 * What lies under a token: the plate that keeps the lines off, the ring of a selection, the election timer. The timers
 * run at 60 Hz, so they are in another layer than the texts, which then are not painted again.
 */
export const TokenBackdrop = memo(function TokenBackdrop(props: TokenBackdropProps) {
  const {
    id,
    x,
    y,
    radius: r,
    isWide,
    role,
    status,
    term,
    inside,
    ring,
    look,
    unknown,
    heard,
    of,
    needed,
    movers,
  } = props;
  const reach = timerRingRadius(isWide);
  const timer = { id, radius: r * reach, width: r * 0.13, movers };
  return (
    <g
      className={styles.ground}
      data-status={status}
      data-unknown={unknown || undefined}
      transform={`translate(${x} ${y})`}
    >
      <circle className={styles.plate} data-inside={inside || undefined} r={r * (reach + 0.2)} />
      {ring !== 'none' && <circle className={styles[ring]} r={r * (reach + 0.32)} />}
      {status !== 'down' && role !== 'leader' && look !== 'learner' && <Timer {...timer} />}
      {look === 'learner' && <circle className={styles.learner} r={timer.radius} data-term={termColorSlot(term)} />}
      {status !== 'down' && role === 'leader' && heard > 0 && (
        // Around the middle of the crown.
        <g transform={`translate(0 ${-0.13 * r})`}>
          <QuorumRing {...timer} heard={heard} of={of} needed={needed} />
        </g>
      )}
    </g>
  );
});

const ARCS = [
  { arc: 'rest', length: 100, thickness: 1 },
  { arc: 'last', length: 20, thickness: 2 },
] as const;

/** Full at reset, drains clockwise from twelve o'clock, twice as thick under 20 %: both arcs are moved, never drawn anew. */
function Timer({ id, radius, width, movers }: { id: number; radius: number; width: number; movers: StageAnimator }) {
  return (
    <g transform="rotate(-90)">
      <circle className={styles.track} r={radius} strokeWidth={width} />
      {ARCS.map(({ arc, length, thickness }) => (
        <circle
          key={arc}
          ref={(element) => movers.timer(id, arc, element)}
          className={styles.timer}
          r={radius}
          strokeWidth={width * thickness}
          pathLength={100}
          strokeDasharray={`${length} 200`}
          strokeDashoffset={length}
        />
      ))}
    </g>
  );
}

/** A diamond reaches further than a circle. */
export const isElecting = (role: GlyphRole | undefined): boolean => role === 'candidate' || role === 'preCandidate';

/** Wall milliseconds between two changes of a role that the eye is shown: faster ones are merged into one (design §3.5). */
const CALM = 400;

interface Shown {
  readonly role: GlyphRole;
  readonly since: number;
}

/** The role of each server, by id, as it is drawn: at once while paused, never twice within 400 ms while playing. */
export function useThrottledRoles(servers: readonly ServerState[], playing: boolean): readonly GlyphRole[] {
  const now = useMemo(() => servers.map((server) => server?.role ?? 'follower'), [servers]);
  const [shown, setShown] = useState<readonly Shown[]>([]);
  const behind = playing && now.some((role, id) => shown[id]?.role !== role);

  useEffect(() => {
    if (!behind) return;
    const waits = now.flatMap((role, id) => {
      const drawn = shown[id];
      return drawn?.role === role ? [] : (drawn?.since ?? -Infinity) + CALM - performance.now();
    });
    const settle = () => setShown((before) => merge(before, now, performance.now()));
    const timer = setTimeout(settle, Math.max(0, Math.min(...waits)));
    return () => clearTimeout(timer);
  }, [behind, now, shown]);

  return useMemo(() => (playing ? now.map((role, id) => shown[id]?.role ?? role) : now), [playing, now, shown]);
}

/** The picture with a wide ring around each diamond, and around each crown with a timer. */
export function useTimerRingLayout(
  arrangement: Arrangement,
  servers: readonly ServerState[],
  roles: readonly GlyphRole[],
) {
  // As text, which is equal as long as they are.
  const wide = useMemo(() => {
    const isWide = ({ id, status, heard, transferee }: ServerState) =>
      status !== 'down' && (isElecting(roles[id]) || heard !== undefined || transferee !== undefined);
    return servers.flatMap((server) => (server && isWide(server) ? [server.id] : [])).join(' ');
  }, [servers, roles]);
  return useMemo(
    () => (wide === '' ? arrangement : { ...arrangement, wide: wide.split(' ').map(Number) }),
    [arrangement, wide],
  );
}

function merge(before: readonly Shown[], now: readonly GlyphRole[], wall: number): readonly Shown[] {
  return now.map((role, id) => {
    const drawn = before[id];
    return drawn && (drawn.role === role || wall - drawn.since < CALM) ? drawn : { role, since: wall };
  });
}

/** Half the side of the glyph. */
const UNIT = 11;

/** A disk write under way stands beside its server, on the side where its words are not. */
export const DiskWrites = memo(function DiskWrites(props: {
  readonly servers: readonly ServerState[];
  readonly arrangement: Arrangement;
}) {
  const { positions, ring, slots } = props.arrangement;
  return props.servers.map(({ id, status, writesUnderWay }) => {
    const at = positions[id];
    if (!at || status === 'down' || writesUnderWay === 0) return null;
    const reach = serverClearance(props.arrangement, id) + 0.1 * ring.radius + UNIT;
    const x = slots[id]?.anchor === 'end' ? at.x + reach : at.x - reach;
    return (
      <g key={id} className={styles.write} transform={`translate(${x} ${at.y})`}>
        <circle r={UNIT * 1.5} />
        <DiskWriteShape unit={UNIT} />
      </g>
    );
  });
});
