/** Workers that search, played by the real handler in the same thread. */
import { createModelCheckerHandler } from '../../../workers/model-checker/service.ts';
import { FakeWorker } from './environment.ts';

export function createFakeModelCheckerWorkers() {
  const workers: FakeWorker[] = [];
  function start(): FakeWorker {
    const worker = new FakeWorker();
    // Every look at the clock takes a quarter of a slice, so slices are the same on any machine.
    let now = 0;
    const handle = createModelCheckerHandler(() => (now += 125));
    worker.serve = (request) =>
      new Promise((resolve) => setImmediate(() => resolve(handle(structuredClone(request) as never) as never)));
    workers.push(worker);
    return worker;
  }
  return { start, alive: () => workers.filter(({ terminated }) => !terminated) };
}
