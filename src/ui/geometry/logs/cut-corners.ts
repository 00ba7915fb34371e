/** The outline of a configuration entry: a box with its upper left and lower right corners removed. */

interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/** A corner is cut by `MAX_CUT` pixels, or by `CUT_RATIO` of the box's height if that is less. */
const MAX_CUT = 7;
const CUT_RATIO = 0.27;

const cutSizeOf = ({ height }: Box): number => Math.min(MAX_CUT, CUT_RATIO * height);

export function cutCornersPath(box: Box): string {
  const { x, y, width, height } = box;
  const cut = cutSizeOf(box);
  return `M${x + cut},${y}H${x + width}V${y + height - cut}l${-cut},${cut}H${x}V${y + cut}Z`;
}

/** Returns the path of the strip at the bottom of the outline. `fraction` is the strip's share of the height. */
export function cutCornersBottomStripPath(box: Box, fraction: number): string {
  const { x, y, width, height } = box;
  const [cut, stripHeight] = [cutSizeOf(box), fraction * height];
  const bottom = y + height;
  const rightEdgeHeight = Math.max(0, stripHeight - cut);
  return `M${x},${bottom - stripHeight}H${x + width - cut + Math.min(cut, stripHeight)}v${rightEdgeHeight}L${x + width - cut},${bottom}H${x}Z`;
}
