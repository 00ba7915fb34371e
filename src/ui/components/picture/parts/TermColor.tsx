import type { ReactNode } from 'react';
import { termColorSlot } from '../../../kit/term-colors.ts';

/** Gives its children the colors of a term: `--term-paint`, `--term-fill`, `--term-on` and `--term-line`. */
export function TermColor({ term, children }: { readonly term: number; readonly children: ReactNode }) {
  return <g data-term={termColorSlot(term)}>{children}</g>;
}
