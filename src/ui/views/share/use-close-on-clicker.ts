import { useEffect } from 'react';
import { useStore } from '../../store/index.ts';

/** What clickers send; they close a dialog in front of a class. Esc is the browser's own way to do it. */
const CLICKS: ReadonlySet<string> = new Set(
  'PageUp PageDown ArrowLeft ArrowRight ArrowUp ArrowDown Space . F5'.split(' '),
);
const FIELDS = 'input, select, textarea';
const BUTTONS = 'button, a';

/** Whoever holds a clicker has no other key: in front of a class each of its keys closes what lies over the picture. */
export function useCloseOnClicker(close: () => void): void {
  const presenting = useStore((state) => state.presenting);
  useEffect(() => {
    if (!presenting) return undefined;
    const listen = (event: KeyboardEvent) => {
      const { key, target, ctrlKey, altKey, metaKey } = event;
      if (!CLICKS.has(key === ' ' ? 'Space' : key) || ctrlKey || altKey || metaKey) return;
      // Whoever has gone to a control means that.
      const isMeant = target instanceof Element && target.closest(key === ' ' ? `${FIELDS}, ${BUTTONS}` : FIELDS);
      if (isMeant && key !== 'F5') return;
      event.preventDefault();
      event.stopImmediatePropagation();
      close();
    };
    window.addEventListener('keydown', listen, { capture: true });
    return () => window.removeEventListener('keydown', listen, { capture: true });
  }, [presenting, close]);
}
