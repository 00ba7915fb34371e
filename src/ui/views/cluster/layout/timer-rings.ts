/** Shortens the servers' timer rings as the playhead advances. */
import { timerFractionLeft } from '../../../geometry/cluster/routes.ts';
import { live } from '../../../store/index.ts';

/** A timer ring has two arcs: 'rest' for the remaining time, and the thicker 'last' for the final fifth. */
type Arc = 'rest' | 'last';

interface Ring {
  rest: SVGGeometryElement | null;
  last: SVGGeometryElement | null;
  /** NaN until the ring is first drawn. */
  drawnPercent: number;
}

export interface TimerRings {
  /** Registers one arc of a server's ring, or removes it if `element` is null. */
  setArc(server: number, arc: Arc, element: SVGGeometryElement | null): void;
  /** Fixes each server's ring at a fraction from 0 to 1, for the manual clock. Null restores the animation. */
  setFixedFractions(fractions: ReadonlyMap<number, number> | null): void;
  /** Whether any ring differs from its timer by more than this many percent. */
  lagsBy(percent: number): boolean;
  draw(): void;
}

/** The highest speed at which rings are drawn, since they only flicker above it. It is lower for large clusters. */
const maxSpeed = (ringCount: number): number => (ringCount > 25 ? 0.5 : 20);
/** A change of fewer percent than this isn't visible. */
const MIN_CHANGE = 0.3;
const LAST_ARC_PERCENT = 20;

export function createTimerRings(): TimerRings {
  const rings = new Map<number, Ring>();
  let fixedFractions: ReadonlyMap<number, number> | null = null;

  /** Returns NaN without a running timer. The ring then keeps its last value, so a paused server's ring is frozen. */
  function percentLeftOf(server: number): number {
    // `live.timers` holds two numbers per server, starting with S1: the time the timer was set, and its deadline.
    const setAt = live.timers[2 * (server - 1)] ?? Number.NaN;
    const deadline = live.timers[2 * (server - 1) + 1] ?? Number.NaN;
    if (Number.isNaN(setAt)) return Number.NaN;
    if (live.playing && live.speed > maxSpeed(rings.size)) return 0;
    return (
      100 * (fixedFractions ? (fixedFractions.get(server) ?? 0) : timerFractionLeft(setAt, deadline, live.playhead))
    );
  }

  function drawRing(ring: Ring, server: number): void {
    const percentLeft = percentLeftOf(server);
    if (Number.isNaN(percentLeft) || Math.abs(percentLeft - ring.drawnPercent) < MIN_CHANGE) return;
    ring.rest?.setAttribute('stroke-dashoffset', (100 - percentLeft).toFixed(1));
    const staysHidden = Math.min(percentLeft, ring.drawnPercent) >= LAST_ARC_PERCENT;
    const lastArcOffset = LAST_ARC_PERCENT - (percentLeft < LAST_ARC_PERCENT ? percentLeft : 0);
    if (!staysHidden) ring.last?.setAttribute('stroke-dashoffset', lastArcOffset.toFixed(1));
    ring.drawnPercent = percentLeft;
  }

  return {
    setArc(server, arc, element) {
      const ring: Ring = { rest: null, last: null, ...rings.get(server), [arc]: element, drawnPercent: Number.NaN };
      if (!ring.rest && !ring.last) return void rings.delete(server);
      rings.set(server, ring);
      drawRing(ring, server);
    },
    setFixedFractions(fractions) {
      fixedFractions = fractions;
      rings.forEach(drawRing);
    },
    lagsBy: (percent) =>
      [...rings].some(([server, { drawnPercent }]) => Math.abs(percentLeftOf(server) - drawnPercent) > percent),
    draw: () => rings.forEach(drawRing),
  };
}
