// Formats the history benchmarks' results as table rows, for both Node and the browser.

/** @param {import('./navigation.ts').LatencyPercentiles} times */
const formatPercentiles = ({ p50, p95, max }) =>
  `p50 ${p50.toFixed(2)}, p95 ${p95.toFixed(2)}, max ${max.toFixed(1)} ms`;
/** @param {number} bytes */
const megabytes = (bytes) => `${(bytes / 1e6).toFixed(0)} MB`;

/**
 * @param {readonly import('./navigation.ts').NavigationTimes[]} results
 * @param {string} where
 * @returns {import('../harness/row.d.ts').BenchRow[]}
 */
export function navigationRows(results, where) {
  return results.flatMap(({ servers, events, seek, drag, stepBack, find, timeline }) => {
    const [p50, p95] = servers === 5 ? [1, 5] : [10, 10];
    /** @param {import('./navigation.ts').LatencyPercentiles} times */
    const withTarget = (times) => ({
      value: formatPercentiles(times),
      bound: servers === 5 ? 'p50 <= 1, p95 <= 5' : 'p95 <= 10',
      met: times.p50 <= p50 && times.p95 <= p95,
    });
    const prefix = `${servers} servers, ${(events / 1e6).toFixed(1)} M events, ${where}`;
    return [
      { figure: `${prefix}, random seek`, ...withTarget(seek) },
      { figure: `${prefix}, timeline drag`, ...withTarget(drag) },
      { figure: `${prefix}, step back`, ...withTarget(stepBack) },
      { figure: `${prefix}, find the previous role change`, value: formatPercentiles(find) },
      {
        figure: `${prefix}, timeline of the whole run`,
        value: formatPercentiles(timeline),
        bound: 'p50 <= 5',
        met: timeline.p50 <= 5,
      },
    ];
  });
}

/**
 * @param {number} hours
 * @param {number} bytes
 * @returns {import('../harness/row.d.ts').BenchRow}
 */
export function heapRow(hours, bytes) {
  const figure = `5 servers, heap size after ${hours} simulated hours with faults and 10 writes per second`;
  return { figure, value: megabytes(bytes), bound: '<= 250 MB', met: bytes <= 250e6 };
}

/**
 * @param {{ recent: number, old: number }} memory bytes per event
 * @returns {import('../harness/row.d.ts').BenchRow[]}
 */
export function memoryRows({ recent: bytesPerCachedEvent, old: bytesPerEvent }) {
  return [
    {
      figure: 'memory per cached event',
      value: `${bytesPerCachedEvent.toFixed(0)} B`,
      bound: '<= 700 B',
      met: bytesPerCachedEvent <= 700,
    },
    {
      figure: 'memory per event, averaged over the run',
      value: `${bytesPerEvent.toFixed(1)} B`,
      bound: '<= 48 B',
      met: bytesPerEvent <= 48,
    },
  ];
}

/**
 * @param {{ hours: number, events: number, reached: import('./memory.ts').ReachabilityResult }} memory
 * @returns {import('../harness/row.d.ts').BenchRow[]}
 */
export function reachRows({ hours, events, reached: reachability }) {
  const prefix = `${(events / 1e6).toFixed(1)} M events in ${hours} hours`;
  const { missing, keyframes, mismatches } = reachability;
  return [
    {
      figure: `${prefix}: seeks to ${reachability.events} random events`,
      value: `${missing} not found`,
      bound: '0',
      met: missing === 0,
    },
    {
      figure: `${prefix}: ${keyframes} revisited keyframes`,
      value: `${mismatches} different`,
      bound: '0',
      met: mismatches === 0,
    },
  ];
}

/**
 * @param {import('./consistency.ts').ConsistencyResult} result
 * @returns {import('../harness/row.d.ts').BenchRow[]}
 */
export function consistencyRows({ events, moves, compared, mismatches, branches }) {
  const figure = `${(events / 1e6).toFixed(1)} M events, ${moves} moves, up to ${branches} branches, undo and redo`;
  return [
    {
      figure: `${figure}: revisited keyframes`,
      value: `${mismatches} of ${compared} different`,
      bound: '0',
      met: mismatches === 0,
    },
  ];
}
