// Benchmarks the linearizability checker in a Chromium Web Worker.
import { measureOnBenchPage } from '../harness/browser-runner.mjs';

export const title = 'Linearizability, worker in Chromium';

export async function measure() {
  return measureOnBenchPage(title, (page) => page.evaluate('runLinearizabilityBenchmark()'));
}
