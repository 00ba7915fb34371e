import { restoreLink } from '../network/network.ts';
import { defineCommand } from './define.ts';
import { isFaulty, rejectCommand, unknownLink } from '../command-handlers/preconditions.ts';

export const healLink = defineCommand({
  id: 'healLink',
  label: 'Heal link',
  subject: 'link',
  key: '',
  params: [
    { name: 'a', type: 'server', label: 'One end' },
    { name: 'b', type: 'server', label: 'Other end' },
  ],
  help: 'Messages pass again, both ways.',
  sentence: ({ a, b }) => `You heal the link between S${a} and S${b}.`,
  name: ({ a, b }) => `S${a} and S${b} healed`,
  short: ({ a, b }) => `S${a}–S${b} healed`,
  then: 'Messages pass again, both ways.',
  glyph: 'heal',
  suits: ({ link }) => link?.there === true || link?.back === true || link?.poor === true,
  possible: (world, { a, b }) =>
    unknownLink(world, a, b) ??
    (isFaulty(world, a, b) || isFaulty(world, b, a) ? null : rejectCommand('linkIsOpen', { from: a, to: b })),
  apply: (world, { a, b }) => {
    restoreLink(world, a, b);
    restoreLink(world, b, a);
  },
});
