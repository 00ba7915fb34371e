import { switchToAutoClock, switchToManualClock } from '../engine/manual-clock.ts';
import { defineCommand } from './define.ts';
import { rejectCommand } from '../command-handlers/preconditions.ts';

export const setClock = defineCommand({
  id: 'setClock',
  label: 'Switch the clock',
  subject: 'clock',
  key: '',
  params: [{ name: 'clock', type: 'choice', label: 'Clock', choices: ['manual', 'auto'], default: 'manual' }],
  help: 'By hand nothing happens unless you choose it; when the clock runs, what waited sets out anew.',
  sentence: ({ clock }) => (clock === 'manual' ? 'You take the clock into your own hands.' : 'You let the clock run.'),
  name: ({ clock }) => (clock === 'manual' ? 'Clock by hand' : 'Clock runs'),
  then: '',
  possible: (world, { clock }) =>
    world.manual === (clock === 'manual') ? rejectCommand('clockIsSo', { clock }) : null,
  apply: (world, { clock }) => {
    if (clock === 'manual') switchToManualClock(world);
    else switchToAutoClock(world);
  },
});
