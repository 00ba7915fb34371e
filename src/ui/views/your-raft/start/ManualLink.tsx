import type { ReactNode } from 'react';

/** Links to a page of the manual. The single-file build has no manual next to it, so it shows nothing. */
export function ManualLink({ path, children }: { readonly path: string; readonly children: string }): ReactNode {
  if (import.meta.env['VITE_SINGLE']) return null;
  return (
    <a href={`manual/${path}`} target="_blank">
      {children}
    </a>
  );
}
