// `npm test`, and `npm run test:extended` with `--extended`. Both install missing packages, so they work in a fresh clone.
import { runInParallel } from './setup/in-parallel.mjs';
import { installMissingPackages, missingPackages, requireSupportedNode } from './setup/install.mjs';
import { V8_OPTIONS } from './setup/v8-options.mjs';

/** Vitest's configuration can give the V8 options only to worker processes. */
const VITEST = `node ${V8_OPTIONS.join(' ')} node_modules/vitest/vitest.mjs run`;
const FAST_TESTS = `${VITEST} --mode=fast --tagsFilter="not slow" --maxWorkers=50%`;

const options = process.argv.slice(2);
if (options.some((option) => option !== '--extended')) {
  console.error('This script runs all tests. To select some, use `npx vitest run` or `npx playwright test -c e2e`.');
  process.exit(2);
}
requireSupportedNode();
// The type checker is a Go program, so GOGC trades memory for fewer collections. Bundling changes `process.env`.
const env = { GOGC: '400', ...process.env, RAFTARIUM_BUNDLED: 'true' };
/** @param {readonly (readonly string[])[]} sequences */
const run = (...sequences) => runInParallel(sequences, env);
// `npm ci` leaves a core mostly idle, so Chromium installs at the same time.
const browserInstall = missingPackages().length > 0 && run(['node src/dev/browser/install-early.mjs']);
installMissingPackages();
const { bundleLayers } = await import('./testing/bundled-layers.mjs');

if (options.includes('--extended')) {
  await Promise.all([bundleLayers(), browserInstall]);
  process.exitCode = await run([
    `${VITEST} --mode=slow --tagsFilter=slow`,
    'playwright test -c e2e --project=extended --project=cross-browser',
  ]);
} else {
  const [status] = await Promise.all([run(['npm run format:check', 'npm run lint']), bundleLayers(), browserInstall]);
  if (status !== 0) process.exit(status);
  // One Vitest run would give every worker tests of every kind, so each would load and optimize all of the code.
  process.exitCode = await run(
    [`${FAST_TESTS} --project=visualizer`],
    ['npm run types -- --checkers 1', `${FAST_TESTS} --project="!visualizer"`, 'npm run test:e2e'],
  );
}
