/**
 * The code that worker threads run: random runs for `swarm`, and the model checker's successor states for `expander`.
 */
import { createExpanderService } from '../workers/model-checker/expander-service.ts';
import type { MessagePortLike } from '../workers/rpc/port.ts';
import { serveRpc } from '../workers/rpc/server.ts';
import { createSwarmService } from './commands/swarm/service.ts';
import type { ThreadService } from './threads.ts';

const SERVICES: Readonly<Record<ThreadService, () => (request: never) => Promise<unknown>>> = {
  swarm: createSwarmService,
  expander: createExpanderService,
};

export function serveThread(port: MessagePortLike, service: ThreadService): void {
  serveRpc(port, SERVICES[service]());
}
