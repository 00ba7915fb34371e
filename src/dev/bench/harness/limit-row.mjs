/**
 * A row of the results whose target is an upper limit.
 * @param {string} metric @param {number} value @param {number} limit @param {string} unit
 * @returns {import('./row.d.ts').BenchRow}
 */
export const limitRow = (metric, value, limit, unit) => ({
  metric,
  value: `${Math.round(value)}${unit}`,
  target: `<= ${limit}${unit}`,
  isTargetMet: value <= limit,
});
