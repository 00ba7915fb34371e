import { availableParallelism } from 'node:os';
import react from '@vitejs/plugin-react';
import type { BuildEnvironmentOptions, UserConfig } from 'vite';
import { defineConfig } from 'vitest/config';
import { serviceWorker } from './src/dev/build/service-worker.ts';
import { contentSecurityPolicy } from './src/dev/build/content-security-policy.ts';
import { singleFile } from './src/dev/build/single-file.ts';

/**
 * What the page begins with is one file, and so is what the worker begins with: in a dozen small ones it compresses
 * worse, and every new panel or question cuts it anew. Likewise what comes right after it.
 */
const beginsWithOneFile: BuildEnvironmentOptions['rolldownOptions'] = {
  output: {
    codeSplitting: {
      groups: [
        { name: 'first', tags: ['$initial'], priority: 1 },
        { name: 'beside', test: /\/src\/ui\/views\/(timeline|logs)\// },
      ],
    },
  },
};
/** All that would come later is there from the start. */
const isOneFile: BuildEnvironmentOptions['rolldownOptions'] = {
  output: { format: 'iife', codeSplitting: false },
  // Vite hands it to the loader of parts that come later, of which there are none.
  checks: { emptyImportMeta: false },
};

/** For any static host: relative addresses, so that it works under any path. */
const forHosts: UserConfig = {
  plugins: [contentSecurityPolicy, serviceWorker()],
  build: {
    // Inlined assets would be data: addresses, which the policy refuses.
    assetsInlineLimit: 0,
    chunkSizeWarningLimit: 700,
    // Every browser that runs this preloads by itself. What later parts need in their turn they ask for when they come:
    // its list would be in the first picture, and the service worker has most of it by then.
    modulePreload: {
      polyfill: false,
      resolveDependencies: (_, deps, { hostType }) => (hostType === 'html' ? deps : []),
    },
    rolldownOptions: beginsWithOneFile,
  },
  worker: { format: 'es', rolldownOptions: beginsWithOneFile },
};

/** `npm run build:single`: one file that works by a double click. */
const forSticks: UserConfig = {
  plugins: singleFile(),
  define: { 'import.meta.env.VITE_SINGLE': 'true' },
  publicDir: false,
  build: {
    outDir: 'dist-single',
    assetsInlineLimit: Number.MAX_SAFE_INTEGER,
    cssCodeSplit: false,
    modulePreload: false,
    chunkSizeWarningLimit: Infinity,
    rolldownOptions: isOneFile,
  },
  worker: { format: 'iife', rolldownOptions: isOneFile },
};

export default defineConfig(({ mode }) => {
  const { plugins, build, ...rest } = mode === 'single' ? forSticks : forHosts;
  return {
    ...rest,
    plugins: [react(), plugins],
    base: './',
    build: { target: 'es2022', ...build },
    test: {
      // `maxWorkers: 0` makes a project follow the top-level value, which the command line can override.
      projects: [
        { extends: true, test: { name: 'node', maxWorkers: 0, include: ['src/**/*.test.ts'] } },
        {
          extends: true,
          test: {
            name: 'dom',
            maxWorkers: 0,
            include: ['src/**/*.test.tsx'],
            setupFiles: ['src/ui/testing/setup.ts'],
            environment: 'happy-dom',
            environmentOptions: { happyDOM: { width: 1440, height: 900 } },
          },
        },
      ],
      setupFiles: ['src/dev/testing/setup.ts'],
      // Test files share their modules: to load them for each anew takes longer than all tests. So what a test leaves
      // behind meets the next one, and spies end with their test.
      isolate: false,
      restoreMocks: true,
      maxWorkers: availableParallelism(),
      // No test measures time, so a slow machine must not fail one.
      testTimeout: 120_000,
      tags: [{ name: 'slow', description: 'Deep searches and long random runs. `npm run test:extended` runs them.' }],
    },
  };
});
