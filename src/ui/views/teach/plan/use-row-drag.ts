/** Reorders a list's rows by dragging. It uses pointer events, as HTML drag and drop ignores most touch screens. */
import { type PointerEvent, type RefObject, useEffect, useRef, useState } from 'react';

const DRAG_THRESHOLD_PIXELS = 5;
const PRIMARY_BUTTON = 0;
const AUTOSCROLL_PIXELS_PER_FRAME = 8;

export interface RowDrag {
  readonly from: number;
  /** The row's index if it were dropped now. */
  readonly to: number;
}

export function useRowDrag(
  list: RefObject<HTMLElement | null>,
  onDrop: (from: number, to: number) => void,
): { readonly drag: RowDrag | null; readonly startDrag: (event: PointerEvent, from: number) => void } {
  const [drag, setDrag] = useState<RowDrag | null>(null);
  const listenerController = useRef<AbortController>(null);
  useEffect(() => () => listenerController.current?.abort(), []);

  function startDrag({ button, clientY: startY }: PointerEvent, from: number): void {
    if (button !== PRIMARY_BUTTON) return;
    listenerController.current?.abort();
    const controller = (listenerController.current = new AbortController());
    const options = { signal: controller.signal, capture: true };
    const element = list.current!;
    let y = startY;
    let isDragging = false;
    const findDropIndex = () => [...element.children].filter((row, i) => i !== from && middleOf(row) < y).length;
    const update = () => {
      if (controller.signal.aborted) return;
      const { top, bottom } = element.getBoundingClientRect();
      element.scrollTop += y < top ? -AUTOSCROLL_PIXELS_PER_FRAME : y > bottom ? AUTOSCROLL_PIXELS_PER_FRAME : 0;
      const to = findDropIndex();
      setDrag((previous) => (previous?.to === to ? previous : { from, to }));
      requestAnimationFrame(update);
    };
    const stop = () => {
      controller.abort();
      setDrag(null);
    };
    const onMove = ({ clientY }: globalThis.PointerEvent) => {
      y = clientY;
      if (isDragging || Math.abs(y - startY) < DRAG_THRESHOLD_PIXELS) return;
      isDragging = true;
      update();
    };
    const onRelease = () => {
      stop();
      if (isDragging && findDropIndex() !== from) onDrop(from, findDropIndex());
    };
    const onKeyDown = (event: KeyboardEvent) => {
      if (event.key !== 'Escape') return;
      event.preventDefault();
      stop();
    };
    window.addEventListener('pointermove', onMove, options);
    window.addEventListener('pointerup', onRelease, options);
    window.addEventListener('pointercancel', stop, options);
    window.addEventListener('keydown', onKeyDown, options);
  }

  return { drag, startDrag };
}

function middleOf(row: Element): number {
  const { top, height } = row.getBoundingClientRect();
  return top + height / 2;
}
