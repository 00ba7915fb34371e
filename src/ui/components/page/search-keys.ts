/** Keys of a page with a search field above its cards. */
import type { KeyboardEvent, RefObject } from 'react';

interface Search {
  readonly field: RefObject<HTMLInputElement | null>;
  /** What Escape does first; null: it leads back to the run. */
  readonly escape: (inField: boolean) => (() => void) | null;
  /** From the field to what was found. */
  readonly toFound: () => void;
}

/** Escape goes back by one, `/` leads to the field, Down and Enter from there to the first card that was found. */
export function handleSearchKey(event: KeyboardEvent, { field, escape, toFound }: Search): void {
  const inField = event.target === field.current;
  const back = event.key === 'Escape' ? escape(inField) : null;
  if (back) {
    event.stopPropagation();
    back();
  } else if (event.key === '/' && !inField) field.current?.focus();
  else if ((event.key === 'ArrowDown' || event.key === 'Enter') && inField) toFound();
  else return;
  event.preventDefault();
}
