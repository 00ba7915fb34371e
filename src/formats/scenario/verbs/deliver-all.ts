import { messagesInFlight } from '../../../sim/index.ts';
import type { ScenarioVerb } from './define.ts';
import { deliverMessage, finishWrites, firstProblem } from './messages.ts';

/** Without timers a cluster falls silent long before. */
const MAX_MESSAGES = 5000;

export const deliverAll: ScenarioVerb = {
  id: 'deliverAll',
  params: [],
  help: 'Everything on its way arrives in the order of sending, and so does all that follows, until nothing is left.',
  perform(stage) {
    for (let arrived = 0; arrived < MAX_MESSAGES; arrived++) {
      const written = firstProblem(stage.world.nodes, ({ id }) => finishWrites(stage, id));
      const [message] = messagesInFlight(stage.world);
      if (written !== '' || message === undefined) return written;
      const problem = deliverMessage(stage, message);
      if (problem !== '') return problem;
    }
    return `After ${MAX_MESSAGES} messages there are still some on their way.`;
  },
};
