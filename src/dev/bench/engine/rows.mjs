// Formats the engine benchmark's results as table rows, for both Node and the browser.

/** @param {number} perSecond */
const millions = (perSecond) => `${(perSecond / 1e6).toFixed(2)} M/s`;

/**
 * @param {{ comparisons: import('./throughput.ts').EngineComparison[], endurance: ReturnType<typeof import('./throughput.ts').measureEndurance> }} result
 * @param {boolean} hasTargets whether to check the targets, which apply only in the browser
 * @returns {import('../harness/row.d.ts').BenchRow[]}
 */
export function engineRows({ comparisons, endurance }, hasTargets) {
  /** @type {import('../harness/row.d.ts').BenchRow[]} */
  const rows = [];
  for (const {
    servers,
    reference: referenceRate,
    bare: rateWithoutHistory,
    full: rateWithHistory,
    bareRatio: ratioWithoutHistory,
    fullRatio: ratioWithHistory,
    fullPace: simulatedSecondsPerSecond,
  } of comparisons) {
    const checksRatios = hasTargets && servers === 5;
    rows.push({
      figure: `${servers} servers, message deliveries without history`,
      value: `${millions(rateWithoutHistory)} = ${ratioWithoutHistory.toFixed(3)}x`,
      reference: millions(referenceRate),
      ...(checksRatios && { bound: '>= 0.2x', met: ratioWithoutHistory >= 0.2 }),
    });
    rows.push({
      figure: `${servers} servers, message deliveries with history and checks`,
      value: `${millions(rateWithHistory)} = ${ratioWithHistory.toFixed(3)}x`,
      reference: millions(referenceRate),
      ...(checksRatios && { bound: '>= 0.08x', met: ratioWithHistory >= 0.08 }),
    });
    if (servers === 51) {
      const coreShare = 100 / simulatedSecondsPerSecond;
      rows.push({
        figure: '51 servers at 100x speed, fraction of one core used',
        value: coreShare.toFixed(2),
        ...(hasTargets && { bound: '<= 0.5', met: coreShare <= 0.5 }),
      });
    }
  }
  const enduranceRatio = endurance.minute60 / endurance.minute5;
  rows.push({
    figure: '5 servers, throughput in minute 60 vs. minute 5',
    value: `${millions(endurance.minute60)} = ${enduranceRatio.toFixed(2)}x`,
    reference: millions(endurance.minute5),
    ...(hasTargets && { bound: '>= 0.9x', met: enduranceRatio >= 0.9 }),
  });
  return rows;
}
