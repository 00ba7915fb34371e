/**
 * A ref callback that makes an element receive the focus when its dialog opens. React's `autoFocus` runs too early,
 * before the dialog is open.
 */
export function markInitialFocus(element: HTMLElement | null): void {
  if (element) element.autofocus = true;
}
