/** Vitest's configuration. The modes `fast` and `slow` select the files of the two suites. */
import { availableParallelism } from 'node:os';
import type { PluginOption } from 'vite';
import type { TestProjectInlineConfiguration, TestUserConfig } from 'vitest/config';
import type { ProjectConfig } from 'vitest/node';
import { V8_OPTIONS } from '../setup/v8-options.mjs';
import { TEST_ALIASES } from './bundled-layers.mjs';
import { fastExports } from './fast-exports.ts';
import { fastImports } from './fast-imports.ts';
import { fastSpreads } from './fast-spreads.mjs';
import { filesWithOnlySlowTests, filesWithSlowTests } from './slow-files.ts';

/** The tests in these folders share little code with the others. */
const TOOL_FOLDERS = 'dev|your-raft';

const SHARED_OPTIONS = {
  setupFiles: ['src/dev/testing/setup.ts'],
  // Test files share their modules, because reloading them for each file would take longer than the tests.
  isolate: false,
  // Otherwise each use of React or TypeScript goes through a proxy.
  deps: { interopDefault: false },
  alias: TEST_ALIASES,
  // Vitest empties other style sheets, but figures read their colors from this one.
  css: { include: [/tokens\.css\?raw$/] },
  restoreMocks: true,
  // No test asserts on speed, so the timeout is long enough for a slow machine.
  testTimeout: 120_000,
  hookTimeout: 120_000,
  tags: [{ name: 'slow', description: 'Deep searches and long random runs. `npm run test:extended` runs them.' }],
} satisfies ProjectConfig;

export function testConfig(mode: string, sourcePlugins: () => PluginOption): TestUserConfig {
  const project = (ending: string, { exclude = [], ...options }: ProjectConfig): TestProjectInlineConfiguration => ({
    plugins: [
      sourcePlugins(),
      // Only `test.mjs` updates the bundle, so any other run would test outdated code.
      fastImports({ usesBundle: 'RAFTARIUM_BUNDLED' in process.env }),
      fastExports,
      fastSpreads,
    ],
    test: {
      ...SHARED_OPTIONS,
      // Threads receive their modules faster, but can only inherit the V8 options.
      ...(mode === 'fast' ? { pool: 'threads' } : { execArgv: V8_OPTIONS }),
      ...options,
      include: mode === 'slow' ? filesWithSlowTests(ending) : [`src/**/*${ending}`],
      exclude: [...exclude, ...(mode === 'fast' ? filesWithOnlySlowTests(ending) : [])],
    },
  });
  return {
    maxWorkers: availableParallelism(),
    projects: [
      project('.test.ts', { name: 'visualizer', exclude: [`src/@(${TOOL_FOLDERS})/**`] }),
      project('.test.ts', { name: 'tools', exclude: [`src/!(${TOOL_FOLDERS})/**`] }),
      project('.test.tsx', {
        name: 'dom',
        setupFiles: [...SHARED_OPTIONS.setupFiles, 'src/ui/testing/setup.ts'],
        environment: 'happy-dom',
        environmentOptions: { happyDOM: { width: 1440, height: 900 } },
      }),
    ],
  };
}
