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

/** What a browser tells installed pages apart by: an `id` counts from the host's root, not from the manifest. */
function identityAt(place: string): string {
  const start = new URL(manifest.start_url, place);
  return manifest.id === undefined ? start.href : new URL(manifest.id, start.origin).href;
}

test('two copies on one host are two apps', () => {
  expect(identityAt('https://host/one/')).toBe('https://host/one/');
  expect(identityAt('https://host/two/')).toBe('https://host/two/');
});
