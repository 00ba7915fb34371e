import type { KeyboardEvent, ReactNode } from 'react';

/** Lets the arrow keys, Home and End move the focus among the lesson and scenario links, which have `data-card`. */
export function CardList({ children }: { readonly children: ReactNode }) {
  return <div onKeyDown={moveFocus}>{children}</div>;
}

function moveFocus(event: KeyboardEvent<HTMLElement>): void {
  if (event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return;
  const cards = [...event.currentTarget.querySelectorAll<HTMLElement>('[data-card]')];
  const index = cards.indexOf(document.activeElement as HTMLElement);
  const previous = cards[index - 1];
  const next = cards[index + 1];
  const cardsByKey: Readonly<Record<string, HTMLElement | undefined>> = {
    ArrowUp: previous,
    ArrowLeft: previous,
    ArrowDown: next,
    ArrowRight: next,
    Home: cards[0],
    End: cards.at(-1),
  };
  const card = cardsByKey[event.key];
  if (index < 0 || card === undefined) return;
  event.preventDefault();
  event.stopPropagation();
  card.focus();
}
