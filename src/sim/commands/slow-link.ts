import { degradeLink, findDegradedLink } from '../network/degraded-links.ts';
import { defineCommand } from './define.ts';
import { rejectCommand, unknownLink } from '../command-handlers/preconditions.ts';

export const slowLink = defineCommand({
  id: 'slowLink',
  label: 'Make it slow one way',
  subject: 'link',
  key: '',
  fault: true,
  params: [
    { name: 'from', type: 'server', label: 'From' },
    { name: 'to', type: 'server', label: 'To' },
    { name: 'by', type: 'duration', label: 'Delay', min: 1000, max: 10_000_000, default: 100_000 },
  ],
  help: 'Messages from the first to the second take this much longer. The way back stays as it is.',
  sentence: ({ from, to, by }) => `You slow the link from S${from} to S${to} by ${by / 1000} ms.`,
  name: ({ from, to }) => `S${from} to S${to} slow`,
  then: 'It holds for what is sent from now on.',
  suits: ({ link }) => !link?.there,
  possible: (world, { from, to, by }) =>
    unknownLink(world, from, to) ??
    (findDegradedLink(world, from, to)?.delay === by ? rejectCommand('linkIsSo', { from, to }) : null),
  apply: (world, { from, to, by }) => {
    degradeLink(world, from, to, { delay: by });
  },
});
