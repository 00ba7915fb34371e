import { restoreLink } from '../network/network.ts';
import { defineCommand } from './define.ts';
import { isFaulty, rejectCommand, unknownLink } from '../command-handlers/preconditions.ts';

export const healOneWay = defineCommand({
  id: 'healOneWay',
  label: 'Heal one way',
  subject: 'link',
  key: '',
  params: [
    { name: 'from', type: 'server', label: 'From' },
    { name: 'to', type: 'server', label: 'To' },
  ],
  help: 'The first reaches the second again; the way back stays as it is.',
  sentence: ({ from, to }) => `You heal the link from S${from} to S${to}.`,
  name: ({ from, to }) => `S${from} to S${to} healed`,
  then: 'The other direction stays as it was.',
  glyph: 'heal',
  /** Only where that differs from healing the link. */
  suits: ({ link }) => link?.there === true && link.back,
  possible: (world, { from, to }) =>
    unknownLink(world, from, to) ?? (isFaulty(world, from, to) ? null : rejectCommand('wayIsOpen', { from, to })),
  apply: (world, { from, to }) => {
    restoreLink(world, from, to);
  },
});
