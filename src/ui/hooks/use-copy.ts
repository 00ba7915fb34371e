import { type RefObject, useEffect, useState } from 'react';

/** For so many wall milliseconds a button says that it has copied. */
const STATUS_DURATION = 2500;

export type CopyStatus = 'no' | 'yes' | 'refused';

type Field = HTMLInputElement | HTMLTextAreaElement;

/**
 * Copies what stands in a field. On a plain http address, as in a class's network, there is no clipboard but that of a
 * selection. Where copying is refused the text stays selected in its field, ready for the keyboard or a finger.
 */
export function useCopy(field: RefObject<Field | null>) {
  const [{ copied, of }, say] = useState<{ readonly copied: CopyStatus; readonly of: string }>({
    copied: 'no',
    of: '',
  });
  useEffect(() => {
    if (copied !== 'yes') return;
    const timer = setTimeout(() => say({ copied: 'no', of }), STATUS_DURATION);
    return () => clearTimeout(timer);
  }, [copied, of]);
  const copy = async (text: string) => {
    const isCopied =
      'clipboard' in navigator
        ? await navigator.clipboard.writeText(text).then(
            () => true,
            () => false,
          )
        : copySelected(field.current!, text);
    if (!isCopied) select(field.current!);
    say({ copied: isCopied ? 'yes' : 'refused', of: text });
  };
  return { copied, of, copy };
}

function select(field: Field): void {
  field.focus();
  field.select();
}

/** The field may not show the text yet, so the text itself is handed over. The focus comes back to the button. */
function copySelected(field: Field, text: string): boolean {
  const before = document.activeElement;
  const hand = (event: ClipboardEvent) => {
    event.clipboardData?.setData('text/plain', text);
    event.preventDefault();
  };
  field.addEventListener('copy', hand as EventListener);
  select(field);
  const isCopied = document.execCommand('copy');
  field.removeEventListener('copy', hand as EventListener);
  if (before instanceof HTMLElement) before.focus();
  return isCopied;
}

export const isMac = (): boolean => /Mac|iPhone|iPad/.test(navigator.userAgent);

/** What to do with the text that lies selected. */
export const manualCopyHint = (mac: boolean): string =>
  matchMedia('(pointer: coarse)').matches
    ? 'Touch and hold the text to copy it.'
    : `Press ${mac ? '⌘' : 'Ctrl'} + C to copy.`;
