// `npm test`, and `npm run test:extended` with `--extended`. Both install missing packages, so they work in a fresh clone.
import { spawnSync } from 'node:child_process';
import { installMissingPackages, requireSupportedNode } from './setup/install.mjs';

const FAST_SUITE = ['npm run format:check', 'npm run lint', 'npm run types', 'npm run test:unit', 'npm run test:e2e'];
const EXTENDED_SUITE = [
  'vitest run --mode=slow --tagsFilter=slow',
  'playwright test -c e2e --project=extended --project=cross-browser',
];

const options = process.argv.slice(2);
if (options.some((option) => option !== '--extended')) {
  console.error('This script runs all tests. To select some, use `npx vitest run` or `npx playwright test -c e2e`.');
  process.exit(2);
}
requireSupportedNode();
installMissingPackages();

for (const command of options.includes('--extended') ? EXTENDED_SUITE : FAST_SUITE) {
  if (spawnSync(command, { shell: true, stdio: 'inherit' }).status === 0) continue;
  console.error(`Failed: ${command}`);
  process.exit(1);
}
