/** The room in one row. Its line, on which the marks and the arrow lie, is at y = 0. */
import { channelX, type Columns, type MeasuredRow, zigzagXs } from './columns.ts';
import { LIFELINE_REACH } from './marks.ts';
import { at, type Block, type Box, boxAt, grow, overlap, type Shape } from './shapes.ts';

export interface Place {
  readonly block: Block;
  readonly x: number;
  readonly y: number;
}

export type RowSpace = ReturnType<typeof createRowSpace>;

const FAR = 1e6;
/** Keeps labels clear of a delayed message's highlight. */
const LANE_MARGIN = 5;

export function createRowSpace(columns: Columns, { row, channels, sides }: MeasuredRow) {
  const shapes: Shape[] = [];
  const occupied: Box[] = [];
  /** The labels, which interrupt the lifelines and zigzags below them. */
  const labels: Box[] = [];
  const lanes = channels.map((channel): Box => {
    const [left, right] = [channel.near, channel.far]
      .map((distance) => channelX(columns, channel, distance))
      .sort((a, b) => a - b);
    const part = row.subject?.kind === 'arrow' && row.subject.message === channel.arrow.message ? row.subject.part : '';
    return {
      left: left! - 3,
      right: right! + 3,
      top: part === 'departure' ? -2 : -FAR,
      bottom: part === 'arrival' ? 2 : FAR,
    };
  });
  const lineXs = [...columns.xs, ...zigzagXs(columns, sides)];

  /** `crosses` says which lifelines and zigzags the label may interrupt. */
  function isFree({ block, x, y }: Place, crosses: (lineX: number) => boolean): boolean {
    const box = boxAt(x, y, block);
    const padded = grow(box, 1.5, 0);
    const isInTheWay = (other: Box): boolean => overlap(padded, other);
    return (
      box.left >= -0.01 &&
      box.right <= columns.width + 0.01 &&
      !occupied.some(isInTheWay) &&
      !lanes.some(isInTheWay) &&
      lineXs.every((lineX) => crosses(lineX) || lineX < box.left - LIFELINE_REACH || lineX > box.right + LIFELINE_REACH)
    );
  }

  return {
    shapes,
    labels,
    isFree,
    occupy: (box: Box): void => void occupied.push(box),
    put({ block, x, y }: Place): Box {
      const box = boxAt(x, y, block);
      shapes.push(at(x, y, block));
      occupied.push(box);
      labels.push(box);
      return box;
    },
    /** The stretches from `left` to `right` that no channel crosses at height `y`, and if `avoidsLines`, no lifeline. */
    stretches(left: number, right: number, y: number, avoidsLines: boolean): readonly (readonly [number, number])[] {
      const walls = [
        ...lanes
          .filter(({ top, bottom }) => top < y && y < bottom)
          .map((lane) => [lane.left - LANE_MARGIN, lane.right + LANE_MARGIN] as const),
        ...(avoidsLines ? lineXs.map((x) => [x - 7, x + 7] as const) : []),
      ].sort((a, b) => a[0] - b[0]);
      const result: [number, number][] = [];
      let start = left;
      for (const [from, to] of [...walls, [right, right] as const]) {
        if (Math.min(from, right) > start) result.push([start, Math.min(from, right)]);
        start = Math.max(start, to);
      }
      return result;
    },
    extent: (): Pick<Box, 'top' | 'bottom'> => ({
      top: Math.min(-6, ...occupied.map(({ top }) => top)),
      bottom: Math.max(6, ...occupied.map(({ bottom }) => bottom)),
    }),
  };
}
