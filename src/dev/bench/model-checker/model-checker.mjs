// Measures the model checker in Node: the largest search on all cores, and two small ones on one core.
import { measureCli } from '../harness/node-process.mjs';
import { runInNode } from '../harness/node-runner.mjs';
import { showProgress } from '../harness/progress.mjs';
import { FULL_SEARCH_LABEL, formatTiming } from './rows.mjs';

export const title = 'Model checker, Node';

/** `--cannot` expects the answer "no". The other options bound the search. */
const FULL_SEARCH_ARGUMENTS = [
  ...['search', '--servers', '3', '--cannot', 'Can a safety property be violated?'],
  ...'--steps any --term 3 --writes 2 --crashes 0 --in-flight 2'.split(' '),
];

export async function measure() {
  const { smallModelTiming, referenceTiming, fiveServerTiming } = await runInNode('model-checker/model-checker');
  showProgress('Building the CLI');
  await measureCli('--help');
  showProgress('Running the full search');
  const { stdout, seconds, usage } = await measureCli(...FULL_SEARCH_ARGUMENTS);
  const states = Number(/Explored ([\d,]+) states/.exec(stdout)?.[1]?.replaceAll(',', ''));
  const megabytes = Math.round((usage.maxRSS * 1024) / 1e6);
  return [
    { metric: FULL_SEARCH_LABEL, value: formatTiming({ states, seconds }) },
    {
      metric: 'peak memory of that search',
      value: `${megabytes} MB`,
      target: '<= 1000 MB',
      isTargetMet: megabytes <= 1000,
    },
    {
      // The reference is an independent model of Figure 2 that packs its states into bits.
      metric: 'one core: 3 servers, 4 terms, 2 entries, vs. the bit-packed reference',
      value: formatTiming(smallModelTiming),
      reference: formatTiming(referenceTiming),
    },
    { metric: 'one core: 5 servers, search for a lost committed entry', value: formatTiming(fiveServerTiming) },
  ];
}
