/** Where the focus of the page was before something lay over it, so that it can go back there (WCAG 2.4.3). */

/** What lies over the page for a while, and the guards that a menu sets around itself. */
const OVERLAYS = 'dialog, [role=dialog], [role=menu], [data-base-ui-focus-guard]';

type Focusable = Element & HTMLOrSVGElement;
let lastFocused: Focusable | null = null;
let findFallback: () => HTMLElement | null = () => null;

/** Begins to remember; `resort` is for what is gone. The answer ends it. */
export function trackLastFocus(resort: () => HTMLElement | null): () => void {
  findFallback = resort;
  const note = ({ target }: FocusEvent) => {
    if ((target instanceof HTMLElement || target instanceof SVGElement) && !target.closest(OVERLAYS))
      lastFocused = target;
  };
  // A click beside it has given it up: the next dialog must not lead keys back to it.
  const giveUp = ({ target }: MouseEvent) => {
    if (isLost() && target instanceof Element && !target.closest(OVERLAYS)) lastFocused = null;
  };
  const controller = new AbortController();
  document.addEventListener('focusin', note, { signal: controller.signal });
  document.addEventListener('click', giveUp, { capture: true, signal: controller.signal });
  return () => controller.abort();
}

/** Gives a focus that is nowhere back to where it was last, else to the last resort. */
export function recoverFocus(): void {
  if (!isLost()) return;
  if (lastFocused?.isConnected) lastFocused.focus({ preventScroll: true });
  if (isLost()) findFallback()?.focus();
}

const isLost = () => document.activeElement === null || document.activeElement === document.body;
