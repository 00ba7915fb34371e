/** On the space-time diagram, a drag or the wheel pans, a pinch or Ctrl with the wheel zooms, and a click selects. */
import type { MouseEvent, PointerEvent, RefObject } from 'react';
import { useAxisPointer } from '../../components/time-axis/use-axis-pointer.ts';
import { useAxisWheel } from '../../components/time-axis/use-axis-wheel.ts';
import type { Point } from '../../geometry/plane.ts';
import { diagramScale } from '../../geometry/spacetime/window.ts';
import { timeAt } from '../../geometry/time-axis/scale.ts';
import { panDiagramBy, getVisibleDiagramWindow, zoomDiagramBy } from '../../store/viewports/space-time.ts';

interface DiagramPointerOptions {
  /** The width of the margin to the left of the plot, in pixels. */
  readonly gutterWidth: number;
  readonly width: number;
  readonly onClick: (at: Point) => void;
  readonly onDoubleClick: (at: Point) => void;
}

/** A pointer that moves this many pixels is a drag, not a click. */
const DRAG_THRESHOLD = 5;
/** Fingers that are closer than this many pixels don't give a usable zoom factor. */
const MIN_PINCH_DISTANCE = 8;
/** The wheel delta that doubles the visible span of time. */
const WHEEL_PER_DOUBLING = 320;

export function useDiagramPointer(scroller: RefObject<HTMLElement | null>, options: DiagramPointerOptions) {
  const { gutterWidth, width, onClick, onDoubleClick } = options;
  const pan = (pixels: number) => panDiagramBy((pixels * getVisibleDiagramWindow().span) / width);
  const zoom = (factor: number, x: number) => {
    const { origin, span } = getVisibleDiagramWindow();
    zoomDiagramBy(factor, timeAt(x, origin, diagramScale(span, width)));
  };

  useAxisWheel(scroller, {
    gutterWidth,
    onZoom: (delta, x) => zoom(2 ** (delta / WHEEL_PER_DOUBLING), x),
    onPan: pan,
    scrollsRows: ({ deltaX, deltaY }) => Math.abs(deltaY) > Math.abs(deltaX) && canScroll(scroller.current),
  });
  const { handlers, positionOf, hasMoved } = useAxisPointer({
    gutterWidth,
    startsDrag: (distanceX) => distanceX >= DRAG_THRESHOLD,
    onDrag: (x, previousX) => pan(previousX - x),
    onPinch({ previousDistance: oldDistance, distance: newDistance, midpointX: centerX }) {
      if (oldDistance > MIN_PINCH_DISTANCE && newDistance > MIN_PINCH_DISTANCE)
        zoom(oldDistance / newDistance, centerX);
    },
  });

  const pointOf = (event: MouseEvent): Point => {
    const { x, y } = positionOf(event);
    return { x, y: y + event.currentTarget.scrollTop };
  };
  return {
    ...handlers,
    onPointerDown(event: PointerEvent) {
      if (!isControl(event)) handlers.onPointerDown(event);
    },
    onClick(event: MouseEvent) {
      if (!hasMoved() && event.detail === 1 && !isControl(event)) onClick(pointOf(event));
    },
    onDoubleClick(event: MouseEvent) {
      if (!isControl(event)) onDoubleClick(pointOf(event));
    },
  };
}

const canScroll = (element: HTMLElement | null): boolean =>
  element !== null && element.scrollHeight > element.clientHeight + 1;

// `data-outcome` marks the bar of a client operation.
const isControl = ({ target }: MouseEvent): boolean =>
  target instanceof Element && target.closest('button, [role=slider], [role=grid], [data-outcome]') !== null;
