import { cutLink } from '../network/network.ts';
import { defineCommand } from './define.ts';
import { isCut, rejectCommand, unknownLink } from '../command-handlers/preconditions.ts';

export const cut = defineCommand({
  id: 'cut',
  label: 'Cut both ways',
  subject: 'link',
  key: 'K',
  fault: true,
  params: [
    { name: 'a', type: 'server', label: 'One end' },
    { name: 'b', type: 'server', label: 'Other end' },
  ],
  help: 'Nothing passes between the two, either way; what is on its way between them is lost.',
  sentence: ({ a, b }) => `You cut the link between S${a} and S${b}.`,
  name: ({ a, b }) => `S${a} and S${b} cut`,
  short: ({ a, b }) => `S${a}–S${b} cut`,
  then: 'Nothing passes between them, either way.',
  glyph: 'cut',
  suits: ({ link }) => !(link?.there && link.back),
  possible: (world, { a, b }) =>
    unknownLink(world, a, b) ??
    (isCut(world, a, b) && isCut(world, b, a) ? rejectCommand('linkIsCut', { from: a, to: b }) : null),
  apply: (world, { a, b }) => {
    cutLink(world, a, b);
    cutLink(world, b, a);
  },
});
