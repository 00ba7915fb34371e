import { ensureClient, ensureWorkload } from '../clients/workload.ts';
import { type SettingDefinition, findSetting, settingProblem, SETTINGS, formatSetting } from '../settings/settings.ts';
import { FIRST_CLIENT } from '../state/types.ts';
import { defineCommand } from './define.ts';

const OWN_DIALS = SETTINGS.filter(({ of }: SettingDefinition) => of === 'eachClient');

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
  problem: ({ dial, value }) => settingProblem(findSetting(dial)!, value),
  help: 'One client gets a rate, a timeout or a number of retries of its own, until that dial is turned for all.',
  sentence: ({ client = FIRST_CLIENT, dial, value }) =>
    `You set ${findSetting(dial)!.label.toLowerCase()} to ${formatSetting(findSetting(dial)!, value)} for C${client}.`,
  name: () => 'Dial turned',
  then: 'It holds for what comes from now on.',
  possible: () => null,
  apply: (world, { client: id = FIRST_CLIENT, dial, value }) => {
    const client = ensureClient(world, id);
    client.dials = { ...client.dials, [dial]: value };
    ensureWorkload(world, client, world.events);
  },
});
