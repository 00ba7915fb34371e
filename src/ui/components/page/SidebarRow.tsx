import type { ReactNode } from 'react';

/** One selectable category in a page's sidebar, with its number of items on the right. */
export function SidebarRow(props: {
  readonly title: string;
  readonly count: ReactNode;
  /** The accessible name. */
  readonly accessibleName: string;
  readonly isSelected: boolean;
  readonly onSelect: () => void;
}) {
  return (
    <li>
      <button type="button" aria-current={props.isSelected} aria-label={props.accessibleName} onClick={props.onSelect}>
        {props.title}
        <span>{props.count}</span>
      </button>
    </li>
  );
}
