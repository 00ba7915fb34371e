import { availableParallelism } from 'node:os';
import { defineConfig } from 'playwright/test';
import { CHROMIUM_VARIABLE, ensureChromium } from '#dev/browser/chromium.ts';
import { TEST_CHROMIUM_ARGUMENTS } from './support/chromium-arguments.ts';
import { freePort } from './support/servers/free-port.ts';

// Playwright loads this file again in each worker. The main process picks the browser and the port, and workers inherit
// them through the environment.
if (process.env['TEST_WORKER_INDEX'] === undefined) {
  process.env[CHROMIUM_VARIABLE] = await ensureChromium();
  process.env['RAFTARIUM_PORT'] ??= String(await freePort());
}
const port = process.env['RAFTARIUM_PORT'];
const baseURL = `http://127.0.0.1:${port}`;

export default defineConfig({
  outputDir: '../test-results/browser',
  fullyParallel: true,
  // A test often waits for a frame or a timer. The extra worker uses the core in the meantime.
  workers: availableParallelism() + 1,
  forbidOnly: Boolean(process.env['CI']),
  // In CI, a flaky test doesn't block a change. The report lists it, and it still needs fixing.
  retries: process.env['CI'] ? 1 : 0,
  reporter: [[process.env['CI'] ? 'dot' : 'list'], ['./support/time-reporter.ts']],
  timeout: 90_000,
  expect: { timeout: 15_000, toPass: { intervals: [50, 100, 250] } },
  use: {
    baseURL,
    viewport: { width: 1440, height: 900 },
    // Tracing doubles the time of a test. Pass `--trace on` when you need one.
    trace: 'off',
    // The service worker downloads every file of the build, so only the offline tests allow it.
    serviceWorkers: 'block',
    launchOptions: { args: TEST_CHROMIUM_ARGUMENTS, executablePath: process.env[CHROMIUM_VARIABLE]! },
  },
  projects: [
    { name: 'journeys', testDir: 'journeys' },
    // These tests run one at a time, so the other workers would be idle if they came last.
    { name: 'cross-browser', testDir: 'cross-browser' },
    { name: 'extended', testDir: 'extended' },
  ],
  // The tests run against the production build, with its Content Security Policy.
  globalSetup: './support/servers/serve-build.ts',
});
