import react from '@vitejs/plugin-react';
import { build, type Plugin, type ResolvedConfig, type Rolldown } from 'vite';
import { repositoryRoot } from '../setup/install.mjs';

interface SeparateBuild {
  readonly input: string;
  readonly plugins: Plugin[];
  readonly workerPlugins?: Plugin[];
  readonly output?: Rolldown.OutputOptions;
  /** If false, no script loads a style sheet. */
  readonly cssCodeSplit?: boolean;
}

interface BuiltFile {
  readonly fileName: string;
  readonly source: string | Uint8Array;
  readonly isEntry: boolean;
}

/** Builds a page apart from the app. In a common build, it would download each chunk from which it uses anything. */
export async function buildSeparately(
  { base, build: { target, assetsInlineLimit } }: Pick<ResolvedConfig, 'base' | 'build'>,
  { input, plugins, workerPlugins = [], output = {}, cssCodeSplit = true }: SeparateBuild,
): Promise<readonly BuiltFile[]> {
  const checks = { bundlerTimings: false };
  const result = await build({
    root: repositoryRoot,
    configFile: false,
    logLevel: 'warn',
    base,
    plugins: [react(), ...plugins],
    worker: { format: 'es', plugins: () => workerPlugins, rolldownOptions: { checks } },
    build: {
      write: false,
      target,
      assetsInlineLimit,
      cssCodeSplit,
      chunkSizeWarningLimit: 1200,
      modulePreload: { polyfill: false },
      rolldownOptions: { input, checks, output },
    },
  });
  if (!('output' in result)) throw new Error(`Expected the build of ${input} to produce a single bundle.`);
  return result.output.map((file) => ({
    fileName: file.fileName,
    source: file.type === 'chunk' ? file.code : file.source,
    isEntry: file.type === 'chunk' && file.isEntry,
  }));
}
