/**
 * The entry point of the model checker worker. Each check has its own worker, so terminating it frees the check's
 * memory.
 */
import { serveRpc } from '../rpc/server.ts';
import { createModelCheckerService } from './service.ts';

serveRpc(
  self,
  createModelCheckerService(() => performance.now()),
);
