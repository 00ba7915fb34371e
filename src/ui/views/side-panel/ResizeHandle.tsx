import { useEffect, useRef, useState, type KeyboardEvent, type PointerEvent } from 'react';
import { readPreference, savePreference } from '../../components/preferences.ts';
import styles from './SidePanel.module.css';

const labels = { separator: 'Side panel width', width: (px: number) => `${px} pixels` } as const;
const MIN_WIDTH = 320;
const MAX_WIDTH = 560;
const KEYBOARD_STEP = 20;

/**
 * The left edge of the side panel, which can be dragged or moved with the arrow keys. The width is a preference on this
 * device, and is never part of a run or a link.
 */
export function ResizeHandle() {
  const handle = useRef<HTMLDivElement>(null);
  const [width, setWidth] = useState(MIN_WIDTH);
  const panel = () => handle.current!.parentElement!;

  const resize = (px: number) => {
    applyWidth(px);
    savePreference('panelWidth', String(clamp(px)));
  };

  useEffect(() => {
    // If no width is stored, the layout's default applies.
    const storedWidth = Number(readPreference('panelWidth') ?? Number.NaN);
    if (Number.isFinite(storedWidth)) applyWidth(storedWidth);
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
    resize(newWidth);
  };
  const onPointerMove = (event: PointerEvent<HTMLElement>) => {
    if (!event.currentTarget.hasPointerCapture(event.pointerId)) return;
    resize(panel().getBoundingClientRect().right - event.clientX);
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

const clamp = (px: number): number => Math.round(Math.min(MAX_WIDTH, Math.max(MIN_WIDTH, px)));

/** Sets a CSS variable that the page layout reads, so that the panel and the logs share a left edge. */
function applyWidth(px: number): void {
  document.documentElement.style.setProperty('--panel-width', `${clamp(px)}px`);
}
