import { join } from 'node:path';
import { runnerImport } from 'vite';
import type * as ContentEntry from './content-entry.ts';

type Content = typeof ContentEntry;

let content: Promise<Content> | undefined;

/** The lessons and the scenarios, and the ones among them that a sweep visits. */
export const importContent = (): Promise<Content> =>
  (content ??= runnerImport<Content>(join(import.meta.dirname, 'content-entry.ts')).then(({ module }) => module));
