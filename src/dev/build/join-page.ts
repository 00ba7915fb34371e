import type { Plugin } from 'vite';
import { chunkLoader } from './chunk-loader.ts';
import { contentSecurityPolicy } from './content-security-policy.ts';
import { buildSeparately } from './separate-build.ts';

/** Builds join.html, the students' poll page. */
export async function buildJoinPage(licenseCollector: Plugin): Promise<Map<string, string | Uint8Array>> {
  const files = await buildSeparately({
    input: 'join.html',
    plugins: [chunkLoader, contentSecurityPolicy, licenseCollector],
    // The code that the page starts with is one chunk, because many small chunks compress worse.
    output: { codeSplitting: { groups: [{ name: 'join', tags: ['$initial'] }] } },
  });
  return new Map(files.map(({ fileName, source }) => [fileName, source]));
}
