/**
 * The ring around a leader that shows how many servers have replied. It has an arc for each server, and a bar that
 * marks the majority.
 */

/** The gap between two arcs, in pixels. */
const GAP = 7;
/** With more servers, the arcs would look like dots, so arcs of the same kind are merged. */
const MAX_ARCS = 9;
/** How far the bar extends on each side of the ring. */
const BAR = 7;

interface QuorumRing {
  /**
   * The arcs for the servers that replied, clockwise from the top. The arcs in `silent`, for the other servers, follow
   * them.
   */
  readonly heard: { readonly path: string; readonly arcs: number };
  readonly silent: { readonly path: string; readonly arcs: number };
  readonly bar: string;
}

/**
 * Returns a ring centered on (0, 0) for `total` servers, of which `heard` have replied and `needed` make a majority.
 */
export function quorumRingPaths(radius: number, heard: number, total: number, needed: number): QuorumRing {
  const anglePerServer = (2 * Math.PI) / total;
  const gap = total === 1 ? 0 : GAP / radius;
  const arcs = (first: number, last: number) => {
    if (first === last) return { path: '', arcs: 0 };
    const size = total > MAX_ARCS ? last - first : 1;
    const starts = Array.from({ length: (last - first) / size }, (_, i) => first + i * size);
    const path = starts
      .map((at) => arc(radius, at * anglePerServer + gap / 2, (at + size) * anglePerServer - gap / 2))
      .join('');
    return { path, arcs: starts.length };
  };
  const [x, y] = [Math.sin(needed * anglePerServer), -Math.cos(needed * anglePerServer)];
  const [inner, outer] = [radius - BAR, radius + BAR];
  return {
    heard: arcs(0, heard),
    silent: arcs(heard, total),
    bar: `M${tenths(x * inner)},${tenths(y * inner)}L${tenths(x * outer)},${tenths(y * outer)}`,
  };
}

/**
 * Returns a clockwise arc, with angles in radians from the top. It is drawn in two halves, because one SVG arc can't
 * form a full circle.
 */
function arc(radius: number, from: number, to: number): string {
  const at = (angle: number) => `${tenths(radius * Math.sin(angle))},${tenths(-radius * Math.cos(angle))}`;
  const turn = `A${tenths(radius)},${tenths(radius)},0,0,1,`;
  return `M${at(from)}${turn}${at((from + to) / 2)}${turn}${at(to)}`;
}

const tenths = (value: number): number => Math.round(value * 10) / 10;
