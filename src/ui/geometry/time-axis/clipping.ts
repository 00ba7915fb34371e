/**
 * Hides the part of a strip (a drawing that scrolls along the time axis) that lies beyond a moving edge. Only CSS
 * transforms change, so nothing is repainted. The strip is inside a clipping element as wide as the visible plot: the
 * element moves to the edge, and the strip moves back by the same distance.
 */

/** The horizontal translations of the clipping element and of the strip inside it. */
export type ClipOffsets = readonly [clip: number, strip: number];

/** Shows the part of a strip to the left of `edge`. `stripX` is the position of the strip in the plot. */
export const offsetsToShowLeftOf = (edge: number, stripX: number, plotWidth: number): ClipOffsets =>
  offsetsToShowRightOf(edge - plotWidth, stripX);

/** Shows the part of a strip to the right of `edge`. */
export const offsetsToShowRightOf = (edge: number, stripX: number): ClipOffsets => [edge, stripX - edge];
