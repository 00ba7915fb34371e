// Benchmarks the simulator in a Chromium Web Worker, which is where the app runs it.
import { engineRows } from './rows.mjs';
import { measureOnBenchPage } from '../harness/browser-runner.mjs';

export const title = 'Engine, worker in Chromium';

export async function measure() {
  return measureOnBenchPage(title, async (page) => {
    const result = await page.evaluate('runEngineBenchmark()');
    const hasTargets = true;
    return engineRows(/** @type {any} */ (result), hasTargets);
  });
}
