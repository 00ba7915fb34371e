import { type CSSProperties, type HTMLAttributes, useEffect, useRef } from 'react';
import { cx } from '../../kit/controls/index.ts';
import { useWindowValue } from '../../hooks/use-screen.ts';
import { actions, useStore } from '../../store/index.ts';
import styles from './projector.module.css';
import { projectorText } from './text.ts';

/** The presentation is drawn as high as this and then enlarged: nothing has a second set of sizes. */
const HEIGHT = 540;
/** Narrower than this the stage would be that of a phone. */
const LEAST_WIDTH = 640;

/** How many times as large as on a desk: twice at 1920 x 1080. Never smaller. */
const enlargement = (): string =>
  String(Math.max(1, Math.min(window.innerHeight / HEIGHT, window.innerWidth / LEAST_WIDTH)));

/** The window in front of a class: what it shows is enlarged, and over it lie the ring that points and the blank screen. */
export function ProjectorWindow({ className, style, children, ...others }: HTMLAttributes<HTMLDivElement>) {
  const by = useWindowValue(enlargement, '1');
  return (
    <div className={cx(styles.window, className)} style={{ ...style, '--enlarged': by } as CSSProperties} {...others}>
      {/* What moves lies on layers of its own, which are drawn for one size: another size is another presentation. */}
      <div key={by} className={styles.enlarged}>
        {children}
      </div>
      <LaserRing />
      <Blank />
    </div>
  );
}

/** Where the pointer was last, for a ring that is asked for while it rests. */
let last = { x: window.innerWidth / 2, y: window.innerHeight / 2 };
window.addEventListener('pointermove', ({ clientX: x, clientY: y }) => (last = { x, y }), { passive: true });

/** A hollow ring that hides nothing: it follows the pointer until a click puts it down. */
function LaserRing() {
  const pointer = useStore((state) => state.pointer);
  const ring = useRef<HTMLDivElement>(null);
  const shown = pointer !== null;
  useEffect(() => {
    const place = ({ x, y }: { readonly x: number; readonly y: number }) => {
      if (ring.current) ring.current.style.transform = `translate(${x}px, ${y}px)`;
    };
    if (shown) place(last);
    if (pointer !== 'follows') return undefined;
    const move = ({ clientX: x, clientY: y }: PointerEvent) => place({ x, y });
    // This click puts the ring down, and means nothing to what lies under it.
    const spend = (event: Event) => {
      event.preventDefault();
      event.stopImmediatePropagation();
      if (event.type === 'click') actions.setPointer('held');
    };
    const spent = ['pointerdown', 'pointerup', 'click', 'dblclick'];
    window.addEventListener('pointermove', move, { passive: true });
    for (const type of spent) window.addEventListener(type, spend, { capture: true });
    return () => {
      window.removeEventListener('pointermove', move);
      for (const type of spent) window.removeEventListener(type, spend, { capture: true });
    };
  }, [pointer, shown]);
  if (!shown) return null;
  return (
    <div ref={ring} className={styles.ring} data-ring={pointer} aria-hidden="true">
      <i />
    </div>
  );
}

const MODIFIERS: readonly string[] = ['Shift', 'Control', 'Alt', 'Meta', 'AltGraph', 'CapsLock'];

/** Nothing but black: any key or click shows the presentation again, and does nothing else. */
function Blank() {
  const blank = useStore((state) => state.blank);
  useEffect(() => {
    if (!blank) return undefined;
    const show = (event: Event) => {
      if (event instanceof KeyboardEvent && MODIFIERS.includes(event.key)) return;
      event.preventDefault();
      event.stopImmediatePropagation();
      if (event.type === 'keydown' || event.type === 'click') actions.setBlank(false);
    };
    const kinds = ['keydown', 'pointerdown', 'click'];
    for (const kind of kinds) window.addEventListener(kind, show, { capture: true });
    return () => {
      for (const kind of kinds) window.removeEventListener(kind, show, { capture: true });
    };
  }, [blank]);
  return (
    <div className={styles.blank} hidden={!blank} data-blank={blank || undefined}>
      <p role="status" className="visually-hidden">
        {blank ? projectorText.blank : ''}
      </p>
    </div>
  );
}
