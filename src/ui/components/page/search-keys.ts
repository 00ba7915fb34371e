/** Keyboard handling for a page that has a search field above its cards. */
import type { KeyboardEvent, RefObject } from 'react';

interface SearchKeyOptions {
  readonly inputRef: RefObject<HTMLInputElement | null>;
  /** Returns the action for Escape, or null to let Escape close the page. */
  readonly getEscapeAction: (inField: boolean) => (() => void) | null;
  /** Moves the focus from the field to the first result. */
  readonly focusFirstResult: () => void;
}

/** Escape goes back one level, `/` focuses the field, and Down or Enter moves from the field to the first result. */
export function handleSearchKey(
  event: KeyboardEvent,
  { inputRef, getEscapeAction, focusFirstResult }: SearchKeyOptions,
): void {
  const inField = event.target === inputRef.current;
  const escapeAction = event.key === 'Escape' ? getEscapeAction(inField) : null;
  if (escapeAction) {
    event.stopPropagation();
    escapeAction();
  } else if (event.key === '/' && !inField) inputRef.current?.focus();
  else if ((event.key === 'ArrowDown' || event.key === 'Enter') && inField) focusFirstResult();
  else return;
  event.preventDefault();
}
