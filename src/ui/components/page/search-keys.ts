/** Keyboard handling for a page that has a search field above its cards. */
import type { KeyboardEvent, RefObject } from 'react';

interface Search {
  readonly field: RefObject<HTMLInputElement | null>;
  /** Returns the action for Escape, or null to let Escape close the page. */
  readonly escape: (inField: boolean) => (() => void) | null;
  /** Moves the focus from the field to the first result. */
  readonly focusFirstResult: () => void;
}

/** Escape goes back one level, `/` focuses the field, and Down or Enter moves from the field to the first result. */
export function handleSearchKey(event: KeyboardEvent, { field, escape, focusFirstResult }: Search): void {
  const inField = event.target === field.current;
  const escapeAction = event.key === 'Escape' ? escape(inField) : null;
  if (escapeAction) {
    event.stopPropagation();
    escapeAction();
  } else if (event.key === '/' && !inField) field.current?.focus();
  else if ((event.key === 'ArrowDown' || event.key === 'Enter') && inField) focusFirstResult();
  else return;
  event.preventDefault();
}
