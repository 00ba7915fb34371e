/** A worker whose servers break a rule, for tests that look for the violation: they forget their vote in a crash. */
import { serveRpc } from '../../rpc/server.ts';
import { createSimulationService } from '../service.ts';

serveRpc(
  self,
  createSimulationService(() => performance.now(), { unsafe: ['forgetsVote'] }),
);
