/** The first screen's controls have no code, so the app receives the last click and the focus when it replaces them. */

const CONTROLS = 'a, button';

let clickedControl: Element | null = null;
let focusedControl: Element | null = null;

export function recordPendingInput(firstScreen: HTMLElement): void {
  firstScreen.addEventListener('click', (event) => {
    // With a modifier key, the browser opens a link in a new tab or window.
    if (event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
    event.preventDefault();
    clickedControl = (event.target as Element).closest(CONTROLS) ?? clickedControl;
  });
  firstScreen.addEventListener('focusin', ({ target }) => (focusedControl = target as Element));
}

/** Call once the app is on the screen. */
export function replayPendingInput(): void {
  findReplacement(focusedControl)?.focus();
  findReplacement(clickedControl)?.click();
}

function findReplacement(control: Element | null): HTMLElement | undefined {
  if (control === null) return undefined;
  return [...document.querySelectorAll<HTMLElement>(CONTROLS)].find((other) => nameOf(other) === nameOf(control));
}

const nameOf = (control: Element): string => control.getAttribute('aria-label') ?? control.textContent;
