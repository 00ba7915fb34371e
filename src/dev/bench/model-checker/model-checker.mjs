// How many different states the search sees in a second on one core, and what it takes to remember them.
import { runInNode } from '../harness/node-runner.mjs';

export const title = 'All runs, Node';

/** @param {import('./model-checker.node.ts').ModelCheckerTiming} timed */
const text = ({ states, seconds }) =>
  `${states} states, ${seconds.toFixed(1)} s = ${Math.round(states / seconds / 1000)} k/s`;

/**
 * @param {string} figure
 * @param {import('./model-checker.node.ts').ModelCheckerTiming} timed
 */
const rate = (figure, timed) => ({
  figure,
  value: text(timed),
  bound: '>= 100 k/s',
  met: timed.states / timed.seconds >= 100_000,
});

export async function measure() {
  const { real, packed, five, complete, peakBytes } = await runInNode('model-checker/model-checker');
  return [
    { ...rate('3 servers, 4 terms, 2 entries, beside the packed model', real), reference: text(packed) },
    rate('5 servers of the page, can a committed entry be lost', five),
    rate('3 servers, 3 terms, 2 entries, 2 in flight, all checks', complete),
    {
      figure: 'the same, peak memory of the process',
      value: `${Math.round(peakBytes / 1e6)} MB`,
      bound: '<= 1000 MB',
      met: peakBytes <= 1e9,
    },
  ];
}
