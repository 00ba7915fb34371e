import type { KeyboardEvent, ReactNode } from 'react';
import { nextCardIndex } from './card-navigation.ts';

/** Lets the arrow keys, Home and End move the focus among the descendants that have `data-card`. */
export function CardList(props: { readonly className?: string | undefined; readonly children: ReactNode }) {
  return (
    <div className={props.className} onKeyDown={moveFocus}>
      {props.children}
    </div>
  );
}

function moveFocus(event: KeyboardEvent<HTMLElement>): void {
  if (event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return;
  const cards = [...event.currentTarget.querySelectorAll<HTMLElement>('[data-card]')];
  const currentIndex = cards.indexOf(document.activeElement as HTMLElement);
  const nextIndex = currentIndex < 0 ? null : nextCardIndex(event.key, currentIndex, cards.map(positionOf));
  if (nextIndex === null) return;
  event.preventDefault();
  event.stopPropagation();
  cards[nextIndex]!.focus();
}

/** Cards in one column have the same left edge, but not always the same width. */
function positionOf(element: HTMLElement): { readonly x: number; readonly y: number } {
  const { left, top } = element.getBoundingClientRect();
  return { x: left, y: top };
}
