/**
 * Browser behavior that the page relies on and happy-dom lacks. There is still no layout and no CSS: tests of sizes,
 * dragging, colors and focus traps belong in `e2e/`.
 */
import { TEXT_WRAPPERS } from './text-wrappers.ts';

const FOCUSABLE = 'button, a[href], input, select, textarea, summary, [tabindex]';

/** Returns a function that removes the additions. */
export function installBrowserBehavior(): () => void {
  const removals = [installModalDialogs(), installPopovers(), installAnimationCanceling(), installInlineText()];
  return () => removals.forEach((remove) => remove());
}

/** A modal dialog takes the focus when it opens, closes on Escape, and then returns the focus. */
function installModalDialogs(): () => void {
  const { prototype } = HTMLDialogElement;
  const { showModal, close } = prototype;
  /** The open dialogs, topmost last, each with the element that had the focus before it. */
  const openers = new Map<HTMLDialogElement, Element | null>();

  prototype.showModal = function () {
    openers.set(this, document.activeElement);
    showModal.call(this);
    const controls = [...this.querySelectorAll<HTMLElement>(FOCUSABLE)];
    (controls.find(({ autofocus }) => autofocus) ?? controls[0] ?? this).focus();
  };
  prototype.close = function () {
    const opener = openers.get(this);
    openers.delete(this);
    // A browser closes a dialog that was removed from the document without moving the focus.
    if (this.isConnected && opener instanceof HTMLElement) opener.focus();
    close.call(this);
  };

  // Closing is the key's default action, so it comes after all listeners, even if one of them stopped propagation.
  const closeOnEscape = (event: KeyboardEvent) => {
    const topmostDialog = [...openers.keys()].findLast(({ isConnected }) => isConnected);
    if (event.key === 'Escape') queueMicrotask(() => event.defaultPrevented || topmostDialog?.close());
  };
  window.addEventListener('keydown', closeOnEscape, true);

  return () => {
    Object.assign(prototype, { showModal, close });
    window.removeEventListener('keydown', closeOnEscape, true);
  };
}

/** A popover is hidden until its button toggles it. Escape and clicks outside don't dismiss it. */
function installPopovers(): () => void {
  const style = document.createElement('style');
  style.textContent = '[popover]:not([data-open]) { display: none; }';
  document.head.append(style);
  const toggle = ({ target }: MouseEvent) => {
    const id = (target as Element).closest('[popovertarget]')?.getAttribute('popovertarget');
    const popover = id ? document.getElementById(id) : null;
    popover?.dispatchEvent(new Event('beforetoggle'));
    popover?.toggleAttribute('data-open');
  };
  document.addEventListener('click', toggle);
  return () => {
    style.remove();
    document.removeEventListener('click', toggle);
  };
}

/** Canceling an animation rejects its `finished` promise, which a browser marks as handled. */
function installAnimationCanceling(): () => void {
  const { prototype } = Animation;
  const { cancel } = prototype;
  prototype.cancel = function () {
    this.finished.catch(() => undefined);
    cancel.call(this);
  };
  return () => void Object.assign(prototype, { cancel });
}

/**
 * The app wraps pieces of text in elements (`TEXT_WRAPPERS`). A browser displays those inline by default, so they add
 * no spaces to an accessible name.
 */
function installInlineText(): () => void {
  const style = document.createElement('style');
  style.textContent = `${TEXT_WRAPPERS} { display: inline; }`;
  document.head.append(style);
  return () => style.remove();
}
