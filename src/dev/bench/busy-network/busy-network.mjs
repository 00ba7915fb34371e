// Measures how long the simulation worker takes for a command while thousands of messages are in flight.
import { runInNode } from '../harness/node-runner.mjs';
import { limitRow } from '../harness/limit-row.mjs';

export const title = 'Commands in a busy network, Node';

export async function measure() {
  /** @type {import('./busy-network.node.ts').BusyNetworkTimes} */
  const { servers, messagesInFlight, commands } = await runInNode('busy-network/busy-network');
  return commands.map(({ action, milliseconds }) =>
    limitRow(`${servers} servers, ${messagesInFlight} messages in flight, ${action}`, milliseconds, 300, ' ms'),
  );
}
