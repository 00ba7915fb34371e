// Measures the model checker's speed, in distinct states per second on one core, and its memory use.
import { runInNode } from '../harness/node-runner.mjs';

export const title = 'Model checker, Node';

/** @param {import('./model-checker.node.ts').ModelCheckerTiming} timing */
const formatTiming = ({ states, seconds }) =>
  `${states} states, ${seconds.toFixed(1)} s = ${Math.round(states / seconds / 1000)} k/s`;

/**
 * @param {string} metric
 * @param {import('./model-checker.node.ts').ModelCheckerTiming} timing
 */
const rateRow = (metric, timing) => ({
  metric,
  value: formatTiming(timing),
  target: '>= 100 k/s',
  isTargetMet: timing.states / timing.seconds >= 100_000,
});

export async function measure() {
  const { smallModelTiming, referenceTiming, fiveServerTiming, allChecksTiming, peakBytes } =
    await runInNode('model-checker/model-checker');
  return [
    {
      // The reference is an independent model of Figure 2 that packs its states into bits.
      ...rateRow('3 servers, 4 terms, 2 entries, vs. the bit-packed reference', smallModelTiming),
      reference: formatTiming(referenceTiming),
    },
    rateRow('default 5-server cluster, search for a lost committed entry', fiveServerTiming),
    rateRow('3 servers, 3 terms, 2 entries, 2 messages in flight, all checks', allChecksTiming),
    {
      metric: 'peak memory of the previous search',
      value: `${Math.round(peakBytes / 1e6)} MB`,
      target: '<= 1000 MB',
      isTargetMet: peakBytes <= 1e9,
    },
  ];
}
