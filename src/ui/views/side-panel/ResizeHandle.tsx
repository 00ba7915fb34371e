import { useEffect, useRef, useState, type KeyboardEvent, type PointerEvent } from 'react';
import { readPreference, savePreference } from '../../components/preferences.ts';
import styles from './SidePanel.module.css';

const labels = { separator: 'Side panel width', width: (px: number) => `${px} pixels` } as const;
const MIN_WIDTH = 320;
const MAX_WIDTH = 560;
const STEP = 20;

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
    const stored = Number(readPreference('panelWidth') ?? Number.NaN);
    if (Number.isFinite(stored)) applyWidth(stored);
    // Keep a reference, because the observer can still fire just after the panel unmounts.
    const measured = panel();
    const observer = new ResizeObserver(() => setWidth(measured.offsetWidth));
    observer.observe(measured);
    return () => observer.disconnect();
  }, []);

  const onKeyDown = (event: KeyboardEvent) => {
    const targets: Partial<Record<string, number>> = {
      ArrowLeft: panel().offsetWidth + STEP,
      ArrowRight: panel().offsetWidth - STEP,
      Home: MAX_WIDTH,
      End: MIN_WIDTH,
    };
    const target = targets[event.key];
    if (target === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    resize(target);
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
