import { useEffect } from 'react';

type TypedKey = Pick<KeyboardEvent, 'key' | 'shiftKey'>;

const EDITING_KEYS: ReadonlySet<string> = new Set(['Backspace', 'Enter', 'Tab']);
const MODIFIER_KEYS: ReadonlySet<string> = new Set(['Shift', 'Control', 'Alt', 'AltGraph', 'Meta', 'CapsLock']);
const TAB_STOPS = 'button, select, input:not([type=radio]), input:checked';

/**
 * Stands in for a dialog whose code is still loading. It intercepts the keys that the user types, and types them into
 * the dialog once that has opened. Escape cancels. After a key that it can't repeat, such as a paste, it ignores Enter.
 */
export function TypeAhead({ onCancel }: { readonly onCancel: () => void }): null {
  useEffect(() => {
    const keys: TypedKey[] = [];
    let hasLostKey = false;
    const onKeyDown = (event: KeyboardEvent) => {
      const { key, shiftKey } = event;
      const isBrowserShortcut = (event.ctrlKey || event.metaKey || event.altKey) && !event.getModifierState('AltGraph');
      if (isBrowserShortcut || !(key.length === 1 || key === 'Escape' || EDITING_KEYS.has(key))) {
        hasLostKey ||= !MODIFIER_KEYS.has(key);
        return;
      }
      event.preventDefault();
      event.stopPropagation();
      if (key === 'Escape') onCancel();
      else if (key !== 'Enter' || !hasLostKey) keys.push({ key, shiftKey });
    };
    window.addEventListener('keydown', onKeyDown, { capture: true });
    return () => {
      window.removeEventListener('keydown', onKeyDown, { capture: true });
      void replay(keys);
    };
  }, [onCancel]);
  return null;
}

async function replay(keys: readonly TypedKey[]): Promise<void> {
  for (const typedKey of keys) {
    // React opens the dialog, and renders the effect of each key, before the next microtask.
    await Promise.resolve();
    const control = document.activeElement;
    const dialog = control?.closest('dialog[open]');
    if (!dialog || !(control instanceof HTMLElement)) return;
    const event = new KeyboardEvent('keydown', { ...typedKey, bubbles: true, cancelable: true });
    if (control.dispatchEvent(event)) runDefaultAction(typedKey, control, dialog);
  }
}

/** Does what the browser does for a real key press, but not for an event from a script. */
function runDefaultAction({ key, shiftKey }: TypedKey, control: HTMLElement, dialog: Element): void {
  if (key === 'Tab') {
    const stops = [...dialog.querySelectorAll<HTMLElement>(TAB_STOPS)];
    const next = stops[stops.indexOf(control) + (shiftKey ? -1 : 1)];
    next?.focus();
    if (next instanceof HTMLInputElement) next.select();
  } else if (control instanceof HTMLButtonElement) {
    if (key === 'Enter' || key === ' ') control.click();
  } else if (key === 'Enter') control.closest('form')?.requestSubmit();
  else if (control instanceof HTMLInputElement) editText(control, key);
}

function editText(field: HTMLInputElement, key: string): void {
  const { selectionStart: start, selectionEnd: end } = field;
  if (start === null || end === null) return;
  if (key === 'Backspace') field.setRangeText('', start === end ? Math.max(0, start - 1) : start, end, 'end');
  else field.setRangeText(key, start, end, 'end');
  field.dispatchEvent(new Event('input', { bubbles: true }));
}
