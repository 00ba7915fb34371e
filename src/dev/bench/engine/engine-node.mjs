// Benchmarks the simulator in Node.
import { engineRows } from './rows.mjs';
import { runInNode } from '../harness/node-runner.mjs';

export const title = 'Engine, Node';

export async function measure() {
  // The performance targets apply only in the browser.
  const hasTargets = false;
  return engineRows(await runInNode('engine/engine'), hasTargets);
}
