import { messagesInFlight } from '../../../sim/index.ts';
import type { ScenarioVerb } from './define.ts';
import { deliverMessage, finishWrites, firstProblem } from './messages.ts';

/** Without timers a cluster falls silent long before. */
const MAX_MESSAGES = 5000;

export const deliverAll: ScenarioVerb = {
  id: 'deliverAll',
  params: [],
  help: 'Delivers all messages in flight in the order they were sent, and all the messages that they cause, until none are left.',
  perform(stage) {
    for (let arrived = 0; arrived < MAX_MESSAGES; arrived++) {
      const written = firstProblem(stage.world.nodes, ({ id }) => finishWrites(stage, id));
      const [message] = messagesInFlight(stage.world);
      if (written !== '' || message === undefined) return written;
      const problem = deliverMessage(stage, message);
      if (problem !== '') return problem;
    }
    return `Messages are still in flight after ${MAX_MESSAGES} deliveries.`;
  },
};
