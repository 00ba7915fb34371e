import type { ReactNode } from 'react';
import { Page } from './Page.tsx';

export { PageLoadStatus } from './PageLoadStatus.tsx';
export { useAsyncResult } from './use-async-result.ts';

/** A page with a heading, whose content fills the remaining height. */
export function OverlayPage(props: {
  readonly title: string;
  readonly subtitle: string;
  readonly navigation?: ReactNode;
  readonly onEscape?: () => boolean;
  readonly children: ReactNode;
}) {
  return (
    <Page title={props.title} header={{ sentence: props.subtitle }} onEscape={props.onEscape}>
      {props.children}
    </Page>
  );
}
