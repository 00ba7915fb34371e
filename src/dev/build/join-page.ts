/** A Vite plugin that adds join.html, the students' poll page, to the site. */
import type { Plugin } from 'vite';
import { chunkLoader } from './chunk-loader.ts';
import { contentSecurityPolicy } from './content-security-policy.ts';
import { buildSeparately } from './separate-build.ts';

export const joinPage = (licenseCollector: Plugin): Plugin => ({
  name: 'join-page',
  apply: 'build',
  async generateBundle(_, bundle) {
    const files = await buildSeparately(this.environment.config, {
      input: 'join.html',
      plugins: [chunkLoader, contentSecurityPolicy, licenseCollector],
      // The code that the page starts with is one chunk, because many small chunks compress worse.
      output: { codeSplitting: { groups: [{ name: 'join', tags: ['$initial'] }] } },
    });
    // Both builds contain the fonts.
    for (const { fileName, source } of files)
      if (!(fileName in bundle)) this.emitFile({ type: 'asset', fileName, source });
  },
});
