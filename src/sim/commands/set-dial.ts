import { applySettingToClients } from '../clients/workload.ts';
import { SETTINGS, findSetting, settingProblem, settingsProblem, formatSetting } from '../settings/settings.ts';
import { defineCommand } from './define.ts';
import { rejectCommand } from '../command-handlers/preconditions.ts';

export const setDial = defineCommand({
  id: 'setDial',
  label: 'Turn a dial',
  subject: 'dial',
  key: '',
  params: [
    { name: 'dial', type: 'choice', label: 'Dial', choices: SETTINGS.map(({ id }) => id), default: SETTINGS[0].id },
    // Each dial has its own range, which `problem` looks at.
    { name: 'value', type: 'integer', label: 'Value', min: 0, max: Math.max(...SETTINGS.map(({ max }) => max)) },
  ],
  problem: ({ dial, value }) => settingProblem(findSetting(dial)!, value),
  help: 'Changes the world from now on; what is on its way keeps the fate it was sent with.',
  sentence: ({ dial, value }) => {
    const { label } = findSetting(dial)!;
    return `You set ${label[0]!.toLowerCase()}${label.slice(1)} to ${formatSetting(findSetting(dial)!, value)}.`;
  },
  name: () => 'Dial turned',
  then: 'It holds for what comes from now on.',
  possible: (world, { dial, value }) => {
    const { label } = findSetting(dial)!;
    const holdsForAll = !world.clients.all.some(({ dials }) => dial in dials);
    if (holdsForAll && world.dials[dial as keyof typeof world.dials] === value) {
      return rejectCommand('dialStandsThere', { dial: label, value: formatSetting(findSetting(dial)!, value) });
    }
    const problem = settingsProblem({ ...world.dials, [dial]: value });
    return problem === null ? null : rejectCommand('outOfRange', { problem });
  },
  apply: (world, { dial, value }) => {
    world.dials = { ...world.dials, [dial]: value };
    applySettingToClients(world, findSetting(dial)!.id);
  },
});
