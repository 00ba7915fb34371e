import { type KeyboardEvent, type PointerEvent, useRef } from 'react';
import { icons } from '#ui/kit/controls/index.ts';
import styles from './SheetHandle.module.css';

const SIZES = ['collapsed', 'half', 'full'] as const;
export type SheetSize = (typeof SIZES)[number];
const LABELS: Readonly<Record<SheetSize, string>> = {
  collapsed: 'The panel is collapsed. Press to expand the panel halfway.',
  half: 'The panel is half open. Press to expand the panel to full size.',
  full: 'The panel is open. Press to collapse it.',
};
/** Dragging this many pixels changes the sheet by one size. */
const PIXELS_PER_SIZE = 120;
/** A pointer that moves fewer pixels than this is a tap. */
const DRAG_THRESHOLD = 8;

export interface SheetHandleProps {
  readonly size: SheetSize;
  readonly onResize: (size: SheetSize) => void;
}

/** The button in the corner of the bottom sheet, which resizes the sheet on a drag, a tap or an arrow key. */
export function SheetHandle({ size, onResize }: SheetHandleProps) {
  const dragStartY = useRef<number | null>(null);
  const resizeBy = (sizeSteps: number) =>
    onResize(SIZES[Math.max(0, Math.min(SIZES.length - 1, SIZES.indexOf(size) + sizeSteps))]!);
  const cycleSize = () => onResize(SIZES[(SIZES.indexOf(size) + 1) % SIZES.length]!);

  const onKeyDown = (event: KeyboardEvent) => {
    const sizeSteps = { ArrowUp: 1, ArrowDown: -1 }[event.key];
    if (sizeSteps === undefined) return;
    event.preventDefault();
    resizeBy(sizeSteps);
  };
  const onPointerUp = (event: PointerEvent) => {
    const dragDistance = (dragStartY.current ?? event.clientY) - event.clientY;
    dragStartY.current = null;
    if (Math.abs(dragDistance) < DRAG_THRESHOLD) cycleSize();
    else resizeBy(Math.round(dragDistance / PIXELS_PER_SIZE) || Math.sign(dragDistance));
  };
  return (
    <button
      type="button"
      className={styles.handle}
      data-size={size}
      aria-label={LABELS[size]}
      onKeyDown={onKeyDown}
      onPointerDown={(event) => {
        dragStartY.current = event.clientY;
        event.currentTarget.setPointerCapture(event.pointerId);
      }}
      onPointerUp={onPointerUp}
      onPointerCancel={() => (dragStartY.current = null)}
      // The sheet has already moved, so the click that follows a tap would land on whatever is now under the finger.
      onTouchEnd={(event) => event.preventDefault()}
      // A click without a pointer comes from the keyboard or from assistive technology.
      onClick={(event) => event.detail === 0 && cycleSize()}
    >
      <icons.ChevronDown />
    </button>
  );
}
