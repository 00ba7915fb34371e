import {
  DEFAULT_READ_MODE,
  optionsRequiredBy,
  READ_MODE_IDS,
  type ReadModeId,
  readModeOf,
} from '../settings/read-modes.ts';
import type { OptionId } from '../settings/options.ts';
import { defineCommand } from './define.ts';
import { rejectCommand } from '../command-handlers/preconditions.ts';
import { switchOptions } from './set-option.ts';

export const setReads = defineCommand({
  id: 'setReads',
  label: 'Choose how clients read',
  subject: 'option',
  key: '',
  params: [{ name: 'way', type: 'choice', label: 'Way', choices: READ_MODE_IDS, default: DEFAULT_READ_MODE }],
  help: 'All clients read so from now on. Reading by lease switches on what it needs: leases, loyal voters and CheckQuorum.',
  sentence: ({ way }) =>
    `You let clients read ${howOf(way)}${way === 'lease' ? ', with loyal voters and CheckQuorum' : ''}.`,
  name: ({ way }) => `Reads: ${readModeOf(way as ReadModeId).label}`,
  then: '',
  possible: ({ clients, options }, { way }) => {
    const needed = Object.keys(optionsRequiredBy(way as ReadModeId)) as OptionId[];
    const isSo = clients.reads === way && needed.every((id) => options[id] === true);
    return isSo ? rejectCommand('readsAreSo', { how: howOf(way) }) : null;
  },
  apply: (world, { way }) => {
    world.clients.reads = way as ReadModeId;
    switchOptions(world, optionsRequiredBy(world.clients.reads));
  },
});

const howOf = (way: string): string => readModeOf(way as ReadModeId).how;
