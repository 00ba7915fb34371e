// Checking clients' histories in a module worker of a real Chromium.
import { withPage } from '../with-page.mjs';
import { buildBench } from './build-bench.mjs';

export const title = 'Linearizability, worker in Chromium';

export async function measure() {
  return withPage(await buildBench(), { width: 800, height: 600 }, async (page, address) => {
    await page.goto(address);
    return page.evaluate('runLinearizabilityBenchmark()');
  });
}
