import { useEffect, useRef, useState, type KeyboardEvent, type PointerEvent } from 'react';
import { MAX_WIDTH, MIN_WIDTH, setPanelWidth } from './panel-width.ts';
import styles from './SidePanel.module.css';

const labels = { separator: 'Side panel width', width: (px: number) => `${px} pixels` } as const;
const KEYBOARD_STEP = 20;

/**
 * The left edge of the side panel, which can be dragged or moved with the arrow keys. The width is a preference on this
 * device, and is never part of a run or a link.
 */
export function ResizeHandle() {
  const handle = useRef<HTMLDivElement>(null);
  const [width, setWidth] = useState(MIN_WIDTH);
  const panel = () => handle.current!.parentElement!;

  useEffect(() => {
    // Keep a reference, because the observer can still fire just after the panel unmounts.
    const panelElement = panel();
    const observer = new ResizeObserver(() => setWidth(panelElement.offsetWidth));
    observer.observe(panelElement);
    return () => observer.disconnect();
  }, []);

  const onKeyDown = (event: KeyboardEvent) => {
    const widthByKey: Partial<Record<string, number>> = {
      ArrowLeft: panel().offsetWidth + KEYBOARD_STEP,
      ArrowRight: panel().offsetWidth - KEYBOARD_STEP,
      Home: MAX_WIDTH,
      End: MIN_WIDTH,
    };
    const newWidth = widthByKey[event.key];
    if (newWidth === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    setPanelWidth(newWidth);
  };
  const onPointerMove = (event: PointerEvent<HTMLElement>) => {
    if (!event.currentTarget.hasPointerCapture(event.pointerId)) return;
    setPanelWidth(panel().getBoundingClientRect().right - event.clientX);
  };
  return (
    <div
      ref={handle}
      role="separator"
      tabIndex={0}
      aria-orientation="vertical"
      aria-label={labels.separator}
      aria-valuemin={MIN_WIDTH}
      aria-valuemax={MAX_WIDTH}
      aria-valuenow={width}
      aria-valuetext={labels.width(width)}
      className={styles.separator}
      onKeyDown={onKeyDown}
      onPointerDown={(event) => event.currentTarget.setPointerCapture(event.pointerId)}
      onPointerMove={onPointerMove}
    />
  );
}
