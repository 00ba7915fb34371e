/** What the browser starts as a Worker of its own: it is stopped by ending it. */
import { handleExperiment } from './service.ts';
import type { ExperimentRequest } from '../../content/experiment/types.ts';

const scope = self as DedicatedWorkerGlobalScope;

scope.addEventListener('message', ({ data }) => {
  scope.postMessage(handleExperiment(data as ExperimentRequest, () => performance.now()));
});
