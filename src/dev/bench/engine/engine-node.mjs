// Benchmarks the simulator in Node.
import { engineRows } from './rows.mjs';
import { runInNode } from '../harness/node-runner.mjs';

export const title = 'Engine, Node';

export async function measure() {
  return engineRows(await runInNode('engine/engine'), false);
}
