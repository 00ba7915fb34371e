import { existsSync, readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import type { Page } from 'playwright/test';

/** Returns 0 for a path that is not a file of the build, such as a redirect. */
export function gzippedSize(path: string): number {
  const file = new URL(`../../dist${path === '/' ? '/index.html' : path}`, import.meta.url);
  return existsSync(file) ? gzipSync(readFileSync(file)).length : 0;
}

/** Records the size of each file that the page requests from now on. */
export function watchDownloads(page: Page) {
  const sizes = new Map<string, number>();
  page.on('request', (request) => {
    const { pathname } = new URL(request.url());
    sizes.set(pathname, gzippedSize(pathname));
  });
  return {
    totalBytes: () => [...sizes.values()].reduce((total, size) => total + size, 0),
    report: () => [...sizes].join('\n'),
  };
}
