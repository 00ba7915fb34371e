import { availableParallelism } from 'node:os';
import { defineConfig } from 'playwright/test';
import { CHROMIUM_ARGUMENTS, CHROMIUM_VARIABLE, ensureChromium } from '../src/dev/browser/chromium.mjs';
import { freePort } from './support/free-port.ts';

// Playwright loads this file again in each worker. The main process picks the browser and the port, and workers inherit
// them through the environment.
if (process.env['TEST_WORKER_INDEX'] === undefined) {
  process.env[CHROMIUM_VARIABLE] = await ensureChromium();
  process.env['RAFTARIUM_PORT'] ??= String(await freePort());
}
const port = process.env['RAFTARIUM_PORT'];
const baseURL = `http://127.0.0.1:${port}`;

export default defineConfig({
  outputDir: '../test-results',
  fullyParallel: true,
  workers: availableParallelism(),
  forbidOnly: Boolean(process.env['CI']),
  // In CI, a flaky test doesn't block a change. The report lists it, and it still needs fixing.
  retries: process.env['CI'] ? 1 : 0,
  timeout: 60_000,
  expect: { timeout: 15_000 },
  use: {
    baseURL,
    viewport: { width: 1440, height: 900 },
    // Tracing doubles the time of a test. Pass `--trace on` when you need one.
    trace: 'off',
    // The service worker downloads every file of the build, so only the offline tests allow it.
    serviceWorkers: 'block',
    launchOptions: { args: CHROMIUM_ARGUMENTS, executablePath: process.env[CHROMIUM_VARIABLE]! },
  },
  projects: [
    { name: 'journeys', testDir: 'journeys' },
    { name: 'extended', testDir: 'extended' },
    { name: 'cross-browser', testDir: 'cross-browser' },
  ],
  // The tests run against the production build, with its Content Security Policy.
  globalSetup: './support/serve-build.ts',
});
