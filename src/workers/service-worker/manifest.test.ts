import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

interface Manifest {
  readonly id?: string;
  readonly start_url: string;
}
const manifest = JSON.parse(
  readFileSync(join(import.meta.dirname, '../../../public/manifest.webmanifest'), 'utf8'),
) as Manifest;

/**
 * Returns the identity of the installed app. A browser resolves `id` against the origin, not against the manifest's
 * URL.
 */
function identityAt(manifestUrl: string): string {
  const start = new URL(manifest.start_url, manifestUrl);
  return manifest.id === undefined ? start.href : new URL(manifest.id, start.origin).href;
}

test('two copies on the same host are installed as different apps', () => {
  expect(identityAt('https://host/one/')).toBe('https://host/one/');
  expect(identityAt('https://host/two/')).toBe('https://host/two/');
});
