import { createContext, type ReactNode, useContext } from 'react';
import { distinctTermColorSlot } from '../../../kit/term-colors.ts';

/** The scene's `lastingTerms`, whose colors later terms avoid. */
export const LastingTermsContext = createContext<readonly number[]>([]);

/** Gives its children the colors of a term: `--term-paint`, `--term-fill`, `--term-on` and `--term-line`. */
export function TermColor({ term, children }: { readonly term: number; readonly children: ReactNode }) {
  return <g data-term={distinctTermColorSlot(term, useContext(LastingTermsContext))}>{children}</g>;
}
