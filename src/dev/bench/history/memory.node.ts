/** Measures the memory use of a run that lasts hours, and prints it as one line of JSON. Requires `--expose-gc`. */
import { shownHistory } from '../../../history/index.ts';
import { MEMORY_RUN_HOURS, MEMORY_SEEK_COUNT } from '../harness/workloads.ts';
import { simulateHours, loadRecentEvents, checkSeekAccuracy } from './memory.ts';

const usedBytes = (): number => {
  globalThis.gc!();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return heapUsed + arrayBuffers;
};

const SERVER_COUNT = 5;

const baselineBytes = usedBytes();
const longSession = simulateHours(SERVER_COUNT, MEMORY_RUN_HOURS);
const { events } = shownHistory(longSession.session.branches).end;
const heap = usedBytes();
const cachedEvents = loadRecentEvents(longSession);
const bytesPerCachedEvent = (usedBytes() - heap) / cachedEvents;
const seekAccuracy = checkSeekAccuracy(longSession, MEMORY_SEEK_COUNT);
console.log(
  JSON.stringify({
    hours: MEMORY_RUN_HOURS,
    events,
    heap,
    bytesPerCachedEvent,
    bytesPerEvent: (heap - baselineBytes) / events,
    seekAccuracy,
  }),
);
