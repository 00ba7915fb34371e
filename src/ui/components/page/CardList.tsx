import { type KeyboardEvent, type ReactNode, useRef } from 'react';
import { nextCardIndex } from './card-navigation.ts';

/**
 * Adds arrow key navigation to a list of cards. Each card has its name in `data-card`, and one card is the tab stop.
 * `onMove` is called with the name of the card that received the focus.
 */
export function CardList(props: { readonly onMove: (name: string) => void; readonly children: ReactNode }) {
  const list = useRef<HTMLDivElement>(null);
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return;
    const cards = [...(list.current?.querySelectorAll<HTMLElement>('[data-card]') ?? [])];
    const currentIndex = cards.indexOf(document.activeElement as HTMLElement);
    const nextIndex = currentIndex < 0 ? null : nextCardIndex(event.key, currentIndex, cards.map(positionOf));
    if (nextIndex === null) return;
    event.preventDefault();
    cards[nextIndex]!.focus();
    props.onMove(cards[nextIndex]!.dataset['card']!);
  };
  return (
    <div ref={list} onKeyDown={onKeyDown}>
      {props.children}
    </div>
  );
}

function positionOf(element: HTMLElement): { readonly x: number; readonly y: number } {
  const { left, top, width } = element.getBoundingClientRect();
  return { x: left + width / 2, y: top };
}
