// Checking clients' histories in a module worker of a real Chromium.
import { measureInWorkers } from '../harness/browser-runner.mjs';

export const title = 'Linearizability, worker in Chromium';

export async function measure() {
  return measureInWorkers(title, (page) => page.evaluate('runLinearizabilityBenchmark()'));
}
