import { cutLink } from '../network/network.ts';
import { defineCommand } from './define.ts';
import { isCut, rejectCommand, unknownLink } from '../command-handlers/preconditions.ts';

export const cutOneWay = defineCommand({
  id: 'cutOneWay',
  label: 'Cut one way',
  subject: 'link',
  key: 'Shift+K',
  fault: true,
  params: [
    { name: 'from', type: 'server', label: 'From' },
    { name: 'to', type: 'server', label: 'To' },
  ],
  help: 'The first no longer reaches the second; the way back still works.',
  sentence: ({ from, to }) => `You cut the link from S${from} to S${to}.`,
  name: ({ from, to }) => `S${from} to S${to} cut`,
  then: 'The other direction stays as it was.',
  glyph: 'cut',
  suits: ({ link }) => !link?.there,
  possible: (world, { from, to }) =>
    unknownLink(world, from, to) ?? (isCut(world, from, to) ? rejectCommand('linkIsCut', { from, to }) : null),
  apply: (world, { from, to }) => {
    cutLink(world, from, to);
  },
});
