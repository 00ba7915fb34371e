import { DEFAULT_WAY, switchesFor, WAY_IDS, type WayId, wayOf } from '../clients/ways.ts';
import type { OptionId } from '../options.ts';
import { defineCommand } from './define.ts';
import { refuse } from './refusals.ts';
import { switchOptions } from './set-option.ts';

export const setReads = defineCommand({
  id: 'setReads',
  label: 'Choose how clients read',
  subject: 'option',
  key: '',
  params: [{ name: 'way', type: 'choice', label: 'Way', choices: WAY_IDS, default: DEFAULT_WAY }],
  help: 'All clients read so from now on. Reading by lease switches on what it needs: leases, loyal voters and CheckQuorum.',
  sentence: ({ way }) =>
    `You let clients read ${howOf(way)}${way === 'lease' ? ', with loyal voters and CheckQuorum' : ''}.`,
  name: ({ way }) => `Reads: ${wayOf(way as WayId).label}`,
  then: '',
  possible: ({ clients, options }, { way }) => {
    const needed = Object.keys(switchesFor(way as WayId)) as OptionId[];
    const isSo = clients.reads === way && needed.every((id) => options[id] === true);
    return isSo ? refuse('readsAreSo', { how: howOf(way) }) : null;
  },
  apply: (world, { way }) => {
    world.clients.reads = way as WayId;
    switchOptions(world, switchesFor(world.clients.reads));
  },
});

const howOf = (way: string): string => wayOf(way as WayId).how;
