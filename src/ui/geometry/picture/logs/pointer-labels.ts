/** Places the labels of the pointers below a log, such as commitIndex, in one line without overlap. */
import type { Box } from '../../plane.ts';
import { lineWidth } from '../text.ts';

export interface PointerLabel {
  readonly x: number;
  readonly text: string;
  readonly isBold: boolean;
}

export const POINTER_LABEL_SIZE = 22;
/** The distance from the middle of a pointer to a label. */
const CLEARANCE = 15;

const widthOf = ({ text, isBold }: PointerLabel): number => lineWidth(text, POINTER_LABEL_SIZE, isBold);
const rightOfPointer = (label: PointerLabel): PointerLabel => ({ ...label, x: label.x + CLEARANCE });
const leftOfPointer = (label: PointerLabel): PointerLabel => ({ ...label, x: label.x - CLEARANCE - widthOf(label) });

/**
 * Takes each label with the position of its pointer, and returns labels with the positions of their left ends. A label
 * goes beside its pointer if possible. Otherwise, all labels are joined into one, in the order of their pointers.
 * If that doesn't fit either, the last labels are left out.
 */
export function placePointerLabels(
  pointers: readonly PointerLabel[],
  { left, right }: Pick<Box, 'left' | 'right'>,
): readonly PointerLabel[] {
  const sorted = [...pointers].sort((a, b) => a.x - b.x);
  const [first, ...others] = sorted;
  if (first === undefined) return [];
  const joined = { text: sorted.map(({ text }) => text).join(', '), isBold: sorted.some(({ isBold }) => isBold) };
  const fitsWithoutOverlap = (label: PointerLabel, i: number, labels: readonly PointerLabel[]): boolean => {
    const end = label.x + widthOf(label);
    const coversPointer = sorted.some(({ x }) => x > label.x - CLEARANCE + 1 && x < end + CLEARANCE - 1);
    return label.x >= left && end <= (labels[i + 1]?.x ?? right) && !coversPointer;
  };
  const arrangements = [
    sorted.map(rightOfPointer),
    [leftOfPointer(first), ...others.map(rightOfPointer)],
    sorted.map(leftOfPointer),
    [rightOfPointer({ ...joined, x: sorted.at(-1)!.x })],
    [leftOfPointer({ ...joined, x: first.x })],
  ];
  return (
    arrangements.find((labels) => labels.every(fitsWithoutOverlap)) ??
    placePointerLabels(pointers.slice(0, -1), { left, right })
  );
}
