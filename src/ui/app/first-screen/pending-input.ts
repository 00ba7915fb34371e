/** The first screen's controls have no code, so the app receives the focus and the last click after it replaces them. */

const CONTROLS = 'a, button';

let clickedControl: Element | null = null;
let focusedControl: Element | null = null;

export function recordPendingInput(firstScreen: HTMLElement): void {
  // Any later click replaces the pending one, also a click in the app.
  window.addEventListener('click', () => (clickedControl = null), { capture: true });
  firstScreen.addEventListener('click', (event) => {
    // With a modifier key, the browser opens a link in a new tab or window.
    if (event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
    event.preventDefault();
    clickedControl = (event.target as Element).closest(CONTROLS);
  });
  firstScreen.addEventListener('focusin', ({ target }) => (focusedControl = target as Element));
}

export function restorePendingFocus(): void {
  findReplacement(focusedControl)?.focus();
}

export function replayPendingClick(): void {
  findReplacement(clickedControl)?.click();
}

function findReplacement(control: Element | null): HTMLElement | undefined {
  if (control === null) return undefined;
  return [...document.querySelectorAll<HTMLElement>(CONTROLS)].find((other) => nameOf(other) === nameOf(control));
}

const nameOf = (control: Element): string => control.getAttribute('aria-label') ?? control.textContent;
