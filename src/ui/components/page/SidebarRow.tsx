import type { ReactNode } from 'react';

/** One selectable category in a page's sidebar, with its number of items on the right. */
export function SidebarRow(props: {
  readonly title: string;
  readonly count: ReactNode;
  /** The accessible name. */
  readonly name: string;
  readonly isChosen: boolean;
  readonly onChoose: () => void;
}) {
  return (
    <li>
      <button type="button" aria-current={props.isChosen} aria-label={props.name} onClick={props.onChoose}>
        {props.title}
        <span>{props.count}</span>
      </button>
    </li>
  );
}
