// Measures the model checker's largest search in the page's workers.
import { measureOnBenchPage } from '../harness/browser-runner.mjs';
import { FULL_SEARCH_LABEL, formatTiming } from './rows.mjs';

export const title = 'Model checker, workers in Chromium';

export async function measure() {
  const timing = await measureOnBenchPage(title, (page) => page.evaluate('runModelCheckerBenchmark()'));
  return [{ metric: FULL_SEARCH_LABEL, value: formatTiming(timing) }];
}
