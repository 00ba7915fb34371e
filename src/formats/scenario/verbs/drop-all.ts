import { messagesInFlight } from '../../../sim/index.ts';
import type { ScenarioVerb } from './define.ts';
import { firstProblem } from './messages.ts';

export const dropAll: ScenarioVerb = {
  id: 'dropAll',
  params: [{ name: 'from', type: 'server', label: 'Sender' }],
  help: 'Drops all of this server’s messages that are still in flight.',
  perform(context, args) {
    const sent = messagesInFlight(context.world).filter(({ from }) => from === args['from']);
    return firstProblem(sent, ({ id }) => context.command('drop', { message: id }));
  },
};
