/** The entry point of the simulation worker. */
import { serveRpc } from '../rpc/server.ts';
import { createSimulationService } from './service.ts';

serveRpc(
  self,
  createSimulationService(() => performance.now()),
);
