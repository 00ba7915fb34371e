// Measures the model checker in Node: three large searches on all cores, and two small ones on one core.
import { measureCli } from '../harness/node-process.mjs';
import { runInNode } from '../harness/node-runner.mjs';
import { showProgress } from '../harness/progress.mjs';
import { FULL_SEARCH_LABEL, formatTiming } from './rows.mjs';

export const title = 'Model checker, Node';

/** `--cannot` expects the answer "no". */
const SAFETY_SEARCH_ARGUMENTS = ['search', '--servers', '3', '--cannot', 'Can a safety property be violated?'];

const CLI_SEARCHES = [
  { label: FULL_SEARCH_LABEL, bounds: '--steps any --term 3 --writes 2 --crashes 0 --in-flight 2' },
  {
    label: 'all cores: 3 servers, 19 steps, 3 terms, 1 message in flight',
    bounds: '--steps 19 --term 3 --in-flight 1',
  },
  { label: 'all cores: 3 servers, 10 steps, 2 membership changes', bounds: '--steps 10 --changes 2' },
];

export async function measure() {
  const { smallModelTiming, referenceTiming, fiveServerTiming } = await runInNode('model-checker/model-checker');
  showProgress('Building the CLI');
  await measureCli('--help');
  const cliRows = [];
  let megabytes = 0;
  for (const { label, bounds } of CLI_SEARCHES) {
    showProgress(`Searching with ${bounds}`);
    const { stdout, seconds, usage } = await measureCli(...SAFETY_SEARCH_ARGUMENTS, ...bounds.split(' '));
    const states = Number(/Explored ([\d,]+) states/.exec(stdout)?.[1]?.replaceAll(',', ''));
    cliRows.push({ metric: label, value: formatTiming({ states, seconds }) });
    megabytes = Math.max(megabytes, Math.round((usage.maxRSS * 1024) / 1e6));
  }
  return [
    ...cliRows,
    {
      metric: 'peak memory of those searches',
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
