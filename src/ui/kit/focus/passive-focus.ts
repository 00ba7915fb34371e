/**
 * Where the focus merely rests: on what was clicked, or on what the page itself gave it to. Whoever led it somewhere by
 * keys means that control with the next key; after a click the next key means the page.
 */
const passivelyFocused = new WeakSet<Element>();

const NAVIGATION_KEYS = /^(Tab|Arrow.*|Home|End)$/;
const FOCUSABLE = 'button, a, input, summary, [tabindex]';

/** Begins to watch; the answer ends it. */
export function trackPassiveFocus(): () => void {
  /** What moves the focus now, if anything of the reader's does. */
  let by: 'pointer' | 'key' | 'nothing' = 'nothing';
  const press = ({ target }: PointerEvent) => {
    by = 'pointer';
    // It may have the focus already.
    const control = target instanceof Element && target.closest(FOCUSABLE);
    if (control) passivelyFocused.add(control);
  };
  // A label gives the focus on only after its click.
  const release = () => void setTimeout(() => (by = 'nothing'));
  const type = ({ key }: KeyboardEvent) => void (by = NAVIGATION_KEYS.test(key) ? 'key' : 'nothing');
  const note = ({ target }: FocusEvent) => {
    if (!(target instanceof Element)) return;
    if (by === 'pointer') passivelyFocused.add(target);
    if (by === 'key') passivelyFocused.delete(target);
  };
  const controller = new AbortController();
  const early = { capture: true, signal: controller.signal };
  window.addEventListener('pointerdown', press, early);
  window.addEventListener('click', release, early);
  window.addEventListener('keydown', type, early);
  window.addEventListener('focusin', note, early);
  return () => controller.abort();
}

export const hasPassiveFocus = (element: Element): boolean => {
  const control = element.closest(FOCUSABLE);
  return control !== null && passivelyFocused.has(control);
};

/** Gives the focus to where the reader has not led it. */
export function focusPassively(element: HTMLElement | null): void {
  element?.focus();
  if (element) passivelyFocused.add(element);
}
