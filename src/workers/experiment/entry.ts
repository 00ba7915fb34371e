/** The entry point of the experiment worker. The page stops an experiment by terminating it. */
import { serveRpc } from '../rpc/server.ts';
import { createExperimentService } from './service.ts';

serveRpc(
  self,
  createExperimentService(() => performance.now()),
);
