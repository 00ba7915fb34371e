// Benchmarks the linearizability checker in a Chromium Web Worker.
import { measureInWorkers } from '../harness/browser-runner.mjs';

export const title = 'Linearizability, worker in Chromium';

export async function measure() {
  return measureInWorkers(title, (page) => page.evaluate('runLinearizabilityBenchmark()'));
}
