/** The ring of a leader that counts who answers it: one arc for each server, and a bar after those that it needs. */

/** Between two arcs, in pixels. */
const GAP = 7;
/** Of more servers the arcs would be dots: those that are alike are one. */
const MOST_ARCS = 9;
/** How far the bar reaches to either side. */
const BAR = 7;

interface QuorumRing {
  /** From twelve o'clock on clockwise; all arcs of one kind are equally long. Those that were heard come first. */
  readonly heard: { readonly path: string; readonly arcs: number };
  readonly silent: { readonly path: string; readonly arcs: number };
  readonly bar: string;
}

/** Around (0, 0). `of` servers, of which `heard` have answered and `needed` are enough. */
export function quorumRingPaths(radius: number, heard: number, of: number, needed: number): QuorumRing {
  const share = (2 * Math.PI) / of;
  const gap = of === 1 ? 0 : GAP / radius;
  const arcs = (first: number, last: number) => {
    if (first === last) return { path: '', arcs: 0 };
    const size = of > MOST_ARCS ? last - first : 1;
    const starts = Array.from({ length: (last - first) / size }, (_, i) => first + i * size);
    const path = starts.map((at) => arc(radius, at * share + gap / 2, (at + size) * share - gap / 2)).join('');
    return { path, arcs: starts.length };
  };
  const [x, y] = [Math.sin(needed * share), -Math.cos(needed * share)];
  const [inner, outer] = [radius - BAR, radius + BAR];
  return {
    heard: arcs(0, heard),
    silent: arcs(heard, of),
    bar: `M${tenths(x * inner)},${tenths(y * inner)}L${tenths(x * outer)},${tenths(y * outer)}`,
  };
}

/** Clockwise, in radians from twelve o'clock on; in two halves, since the ends of a whole circle would be one point. */
function arc(radius: number, from: number, to: number): string {
  const at = (angle: number) => `${tenths(radius * Math.sin(angle))},${tenths(-radius * Math.cos(angle))}`;
  const turn = `A${tenths(radius)},${tenths(radius)},0,0,1,`;
  return `M${at(from)}${turn}${at((from + to) / 2)}${turn}${at(to)}`;
}

const tenths = (value: number): number => Math.round(value * 10) / 10;
