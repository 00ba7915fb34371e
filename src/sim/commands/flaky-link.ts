import { degradeLink, findDegradedLink } from '../network/degraded-links.ts';
import { defineCommand } from './define.ts';
import { rejectCommand, unknownLink } from '../command-handlers/preconditions.ts';

export const flakyLink = defineCommand({
  id: 'flakyLink',
  label: 'Make it flaky one way',
  subject: 'link',
  key: '',
  fault: true,
  params: [
    { name: 'from', type: 'server', label: 'From' },
    { name: 'to', type: 'server', label: 'To' },
    { name: 'loss', type: 'integer', label: 'Loss in per cent', min: 1, max: 100, default: 50 },
  ],
  help: 'Some messages from the first to the second are lost. The way back stays as it is.',
  sentence: ({ from, to, loss }) => `You let the link from S${from} to S${to} lose ${loss} % of its messages.`,
  name: ({ from, to }) => `S${from} to S${to} flaky`,
  then: 'It holds for what is sent from now on.',
  suits: ({ link }) => !link?.there,
  possible: (world, { from, to, loss }) =>
    unknownLink(world, from, to) ??
    (findDegradedLink(world, from, to)?.loss === loss ? rejectCommand('linkIsSo', { from, to }) : null),
  apply: (world, { from, to, loss }) => {
    degradeLink(world, from, to, { loss });
  },
});
