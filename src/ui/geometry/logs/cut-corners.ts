/** The outline of an entry that changes the members: a box without its upper left and its lower right corner. */

interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/** In pixels, and of low boxes a share. */
const CUT = 7;
const SHARE = 0.27;

const cutOf = ({ height }: Box): number => Math.min(CUT, SHARE * height);

export function cutCornersPath(box: Box): string {
  const { x, y, width, height } = box;
  const cut = cutOf(box);
  return `M${x + cut},${y}H${x + width}V${y + height - cut}l${-cut},${cut}H${x}V${y + cut}Z`;
}

/** The lowest part of it, `share` of its height. */
export function cutCornersFootPath(box: Box, share: number): string {
  const { x, y, width, height } = box;
  const [cut, foot] = [cutOf(box), share * height];
  const bottom = y + height;
  const side = Math.max(0, foot - cut);
  return `M${x},${bottom - foot}H${x + width - cut + Math.min(cut, foot)}v${side}L${x + width - cut},${bottom}H${x}Z`;
}
