import { messagesInFlight } from '../../../sim/index.ts';
import type { ScenarioVerb } from './define.ts';
import { firstProblem } from './messages.ts';

export const loseAll: ScenarioVerb = {
  id: 'loseAll',
  params: [{ name: 'from', type: 'server', label: 'Sender' }],
  help: 'Everything that this server has sent and that has not arrived is lost.',
  perform(stage, args) {
    const sent = messagesInFlight(stage.world).filter(({ from }) => from === args['from']);
    return firstProblem(sent, ({ id }) => stage.command('drop', { message: id }));
  },
};
