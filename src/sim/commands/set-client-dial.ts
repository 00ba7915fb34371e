import { clientNamed, keepWorking } from '../clients/workload.ts';
import { type Dial, dialOf, dialProblem, DIALS, dialText } from '../dials.ts';
import { FIRST_CLIENT } from '../types.ts';
import { defineCommand } from './define.ts';

const OWN_DIALS = DIALS.filter(({ of }: Dial) => of === 'eachClient');

export const setClientDial = defineCommand({
  id: 'setClientDial',
  label: 'Turn a dial of one client',
  subject: 'dial',
  key: '',
  params: [
    { name: 'client', type: 'client', label: 'Client' },
    { name: 'dial', type: 'choice', label: 'Dial', choices: OWN_DIALS.map(({ id }) => id), default: 'writeRate' },
    { name: 'value', type: 'integer', label: 'Value', min: 0, max: Math.max(...OWN_DIALS.map(({ max }) => max)) },
  ],
  problem: ({ dial, value }) => dialProblem(dialOf(dial)!, value),
  help: 'One client gets a rate, a timeout or a number of retries of its own, until that dial is turned for all.',
  sentence: ({ client = FIRST_CLIENT, dial, value }) =>
    `You set ${dialOf(dial)!.label.toLowerCase()} to ${dialText(dialOf(dial)!, value)} for C${client}.`,
  name: () => 'Dial turned',
  then: 'It holds for what comes from now on.',
  possible: () => null,
  apply: (world, { client: id = FIRST_CLIENT, dial, value }) => {
    const client = clientNamed(world, id);
    client.dials = { ...client.dials, [dial]: value };
    keepWorking(world, client, world.events);
  },
});
