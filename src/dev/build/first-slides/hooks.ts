/** Effects don't run while React renders to a string, so `files.ts` replaces the hooks that load and measure with these. */
import type { ReactNode } from 'react';
import { renderToStaticMarkup } from 'react-dom/server.edge';
import type { ElementSize } from '#ui/hooks/use-size.ts';

/** Each render creates new loaders, so their source text identifies them. */
const loaders = new Map<string, () => Promise<unknown>>();
const results = new Map<string, unknown>();
let elementSize: ElementSize;

export function useAsyncResult(load: () => Promise<unknown>): readonly unknown[] {
  loaders.set(String(load), load);
  return [results.get(String(load))];
}

export const useSize = (): ElementSize => elementSize;
export const useWidth = (): number => elementSize.width;

/** Loads what the page asks for, and then renders it once for each size of the element that it measures. */
export async function renderLoaded(page: ReactNode, sizes: readonly ElementSize[]): Promise<string[]> {
  function renderAt(size: ElementSize): string {
    elementSize = size;
    return renderToStaticMarkup(page);
  }
  loaders.clear();
  results.clear();
  renderAt(sizes[0]!);
  for (const [source, load] of loaders) results.set(source, await load());
  return sizes.map(renderAt);
}
