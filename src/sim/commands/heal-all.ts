import { restoreLink } from '../network/network.ts';
import { defineCommand } from './define.ts';
import { rejectCommand } from '../command-handlers/preconditions.ts';

export const healAll = defineCommand({
  id: 'healAll',
  label: 'Heal everything',
  subject: 'network',
  key: 'H',
  params: [],
  help: 'Every link works again, both ways. What was lost stays lost.',
  sentence: () => 'You heal every link.',
  name: () => 'Network healed',
  short: () => 'Healed',
  then: 'What was lost stays lost.',
  glyph: 'heal',
  possible: ({ cut, poorLinks, clients }) =>
    cut.includes(1) || poorLinks.length > 0 || clients.all.some(({ cutFrom }) => cutFrom.length > 0)
      ? null
      : rejectCommand('nothingIsCut'),
  apply: (world) => {
    for (const { id: from } of world.nodes) for (const { id: to } of world.nodes) restoreLink(world, from, to);
    for (const client of world.clients.all) client.cutFrom = [];
  },
});
