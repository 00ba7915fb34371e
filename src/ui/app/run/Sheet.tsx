import { useRef, useState, type KeyboardEvent, type PointerEvent } from 'react';
import { ToggleGroup } from '../../kit/controls/index.ts';
import { SidePanel } from '../../views/side-panel/SidePanel.tsx';
import { Logs } from './deferred-views.ts';
import styles from './Sheet.module.css';
import { useBreakpoint } from '../../hooks/use-screen.ts';
import { appText } from '../text.ts';

const SIZES = ['peek', 'half', 'full'] as const;
type Size = (typeof SIZES)[number];
type Page = keyof typeof appText.sheet.pages;
const PAGES = (Object.keys(appText.sheet.pages) as Page[]).map((value) => ({
  value,
  label: appText.sheet.pages[value],
}));
/** Dragging this many pixels changes the sheet by one size. */
const PIXELS_PER_SIZE = 60;

/**
 * Switches between the side panel and the logs. On a tablet this is a bottom sheet, which can cover the timeline but
 * never the playback controls. In a short window it is at the side.
 */
export function Sheet() {
  const [size, setSize] = useState<Size>('half');
  const [page, setPage] = useState<Page>('panel');
  const isAside = useBreakpoint() === 'short';
  return (
    <div className={styles.sheet} data-size={size} data-aside={isAside || undefined}>
      <nav className={styles.head} aria-label={appText.sheet.sheet}>
        <ToggleGroup label={appText.sheet.page} choices={PAGES} value={page} onChange={setPage} />
        {!isAside && <Handle size={size} onSize={setSize} />}
      </nav>
      <div className={styles.page}>{page === 'panel' ? <SidePanel /> : <Logs />}</div>
    </div>
  );
}

/** Resizes the sheet on a drag, a tap or an arrow key. */
function Handle({ size, onSize }: { readonly size: Size; readonly onSize: (size: Size) => void }) {
  const dragStartY = useRef<number | null>(null);
  const resizeBy = (sizeSteps: number) => onSize(SIZES[Math.max(0, Math.min(2, SIZES.indexOf(size) + sizeSteps))]!);
  const cycleSize = () => onSize(SIZES[(SIZES.indexOf(size) + 1) % SIZES.length]!);

  const onKeyDown = (event: KeyboardEvent) => {
    const sizeSteps = { ArrowUp: 1, ArrowDown: -1 }[event.key];
    if (sizeSteps === undefined) return;
    event.preventDefault();
    resizeBy(sizeSteps);
  };
  const onPointerUp = (event: PointerEvent) => {
    const dragDistance = (dragStartY.current ?? event.clientY) - event.clientY;
    dragStartY.current = null;
    if (Math.abs(dragDistance) >= 8) resizeBy(Math.round(dragDistance / PIXELS_PER_SIZE) || Math.sign(dragDistance));
    else cycleSize();
  };
  return (
    <button
      type="button"
      className={styles.handle}
      aria-label={appText.sheet.size[size]}
      onKeyDown={onKeyDown}
      onPointerDown={(event) => {
        dragStartY.current = event.clientY;
        event.currentTarget.setPointerCapture(event.pointerId);
      }}
      onPointerUp={onPointerUp}
      onPointerCancel={() => (dragStartY.current = null)}
      // A click without a pointer comes from the keyboard or from assistive technology.
      onClick={(event) => event.detail === 0 && cycleSize()}
    />
  );
}
