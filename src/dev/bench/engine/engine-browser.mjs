// Benchmarks the simulator in a Chromium Web Worker, which is where the app runs it.
import { engineRows } from './rows.mjs';
import { measureInWorkers } from '../harness/browser-runner.mjs';

export const title = 'Engine, worker in Chromium';

export async function measure() {
  return measureInWorkers(title, async (page) => {
    const result = await page.evaluate('runEngineBenchmark()');
    return engineRows(/** @type {any} */ (result), true);
  });
}
