/**
 * The ring around a leader that shows how many servers have replied. It has an arc for each server, and a bar that
 * marks the majority.
 */

/** The gap between two arcs, in pixels. */
const GAP = 7;
/** With more servers, the arcs would look like dots, so one arc covers all that have replied, and one the rest. */
const MAX_ARCS = 9;
/** How far the bar extends on each side of the ring. */
const BAR_OVERHANG = 7;

interface QuorumRing {
  /** Clockwise from the top. The arcs for the servers that have not replied follow. */
  readonly repliedArcs: { readonly path: string; readonly arcCount: number };
  readonly remainingArcs: { readonly path: string; readonly arcCount: number };
  readonly majorityBar: string;
}

/** Returns a ring around (0, 0) for `total` servers, of which `repliedCount` have replied and `majority` must. */
export function quorumRingPaths(radius: number, repliedCount: number, total: number, majority: number): QuorumRing {
  const anglePerServer = (2 * Math.PI) / total;
  const gap = total === 1 ? 0 : GAP / radius;
  const arcs = (start: number, end: number) => {
    if (start === end) return { path: '', arcCount: 0 };
    const serversPerArc = total > MAX_ARCS ? end - start : 1;
    const starts = Array.from({ length: (end - start) / serversPerArc }, (_, i) => start + i * serversPerArc);
    const path = starts
      .map((at) => arc(radius, at * anglePerServer + gap / 2, (at + serversPerArc) * anglePerServer - gap / 2))
      .join('');
    return { path, arcCount: starts.length };
  };
  const [x, y] = [Math.sin(majority * anglePerServer), -Math.cos(majority * anglePerServer)];
  const [inner, outer] = [radius - BAR_OVERHANG, radius + BAR_OVERHANG];
  return {
    repliedArcs: arcs(0, repliedCount),
    remainingArcs: arcs(repliedCount, total),
    majorityBar: `M${roundToTenths(x * inner)},${roundToTenths(y * inner)}L${roundToTenths(x * outer)},${roundToTenths(y * outer)}`,
  };
}

/**
 * Returns a clockwise arc, with angles in radians from the top. It is drawn in two halves, because one SVG arc can't
 * form a full circle.
 */
function arc(radius: number, from: number, to: number): string {
  const pointAt = (angle: number) =>
    `${roundToTenths(radius * Math.sin(angle))},${roundToTenths(-radius * Math.cos(angle))}`;
  const arcCommand = `A${roundToTenths(radius)},${roundToTenths(radius)},0,0,1,`;
  return `M${pointAt(from)}${arcCommand}${pointAt((from + to) / 2)}${arcCommand}${pointAt(to)}`;
}

const roundToTenths = (value: number): number => Math.round(value * 10) / 10;
