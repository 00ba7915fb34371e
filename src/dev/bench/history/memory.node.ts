/** What hours of a run weigh, in a process with nothing else in it, started with --expose-gc; prints a line of JSON. */
import { shownHistory } from '../../../history/index.ts';
import { MEMORY_RUN_HOURS, MEMORY_SEEK_COUNT } from '../harness/workloads.ts';
import { simulateHours, loadRecentEvents, checkReachability } from './memory.ts';

const bytes = (): number => {
  globalThis.gc!();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return heapUsed + arrayBuffers;
};

const empty = bytes();
const worker = simulateHours(5, MEMORY_RUN_HOURS);
const { events } = shownHistory(worker.session.branches).end;
const heap = bytes();
const whole = loadRecentEvents(worker);
const recent = (bytes() - heap) / whole;
const reached = checkReachability(worker, MEMORY_SEEK_COUNT);
console.log(JSON.stringify({ hours: MEMORY_RUN_HOURS, events, heap, recent, old: (heap - empty) / events, reached }));
