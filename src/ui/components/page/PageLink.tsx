import type { ComponentProps, MouseEvent } from 'react';
import { writePageLink } from '../../../formats/link/page-paths.ts';
import { actions, type State } from '../../store/index.ts';

interface Props extends Omit<ComponentProps<'a'>, 'href'> {
  readonly page: State['page'];
  readonly section?: string | undefined;
}

/** An unstyled link to a page. `onClick` runs before the page opens, and only if it opens in this tab. */
export function PageLink({ page, section, onClick, children, ...rest }: Props) {
  const open = (event: MouseEvent<HTMLAnchorElement>) => {
    // With a modifier key, the browser opens the link in a new tab or window.
    if (event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
    event.preventDefault();
    onClick?.(event);
    if (page === 'modelChecker') actions.openModelChecker();
    else actions.setPage(page, section);
  };
  return (
    <a {...rest} href={page === 'run' ? '#' : writePageLink(page, section)} onClick={open}>
      {children}
    </a>
  );
}
