import { followDial } from '../clients/workload.ts';
import { DIALS, dialOf, dialProblem, dialsProblem, dialText } from '../dials.ts';
import { defineCommand } from './define.ts';
import { refuse } from './refusals.ts';

export const setDial = defineCommand({
  id: 'setDial',
  label: 'Turn a dial',
  subject: 'dial',
  key: '',
  params: [
    { name: 'dial', type: 'choice', label: 'Dial', choices: DIALS.map(({ id }) => id), default: DIALS[0].id },
    // Each dial has its own range, which `problem` looks at.
    { name: 'value', type: 'integer', label: 'Value', min: 0, max: Math.max(...DIALS.map(({ max }) => max)) },
  ],
  problem: ({ dial, value }) => dialProblem(dialOf(dial)!, value),
  help: 'Changes the world from now on; what is on its way keeps the fate it was sent with.',
  sentence: ({ dial, value }) => {
    const { label } = dialOf(dial)!;
    return `You set ${label[0]!.toLowerCase()}${label.slice(1)} to ${dialText(dialOf(dial)!, value)}.`;
  },
  name: () => 'Dial turned',
  then: 'It holds for what comes from now on.',
  possible: (world, { dial, value }) => {
    const { label } = dialOf(dial)!;
    const holdsForAll = !world.clients.all.some(({ dials }) => dial in dials);
    if (holdsForAll && world.dials[dial as keyof typeof world.dials] === value) {
      return refuse('dialStandsThere', { dial: label, value: dialText(dialOf(dial)!, value) });
    }
    const problem = dialsProblem({ ...world.dials, [dial]: value });
    return problem === null ? null : refuse('outOfRange', { problem });
  },
  apply: (world, { dial, value }) => {
    world.dials = { ...world.dials, [dial]: value };
    followDial(world, dialOf(dial)!.id);
  },
});
