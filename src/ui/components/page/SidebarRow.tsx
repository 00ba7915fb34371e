import type { ReactNode } from 'react';

/** One of the things that a shelf has to choose from. `count`: at its right, how many there are. */
export function SidebarRow(props: {
  readonly title: string;
  readonly count: ReactNode;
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
