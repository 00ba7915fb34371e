import { messageInFlight, rescheduleMessage } from '../network/network.ts';
import { defineCommand } from './define.ts';
import { notInFlight, rejectCommand } from '../command-handlers/preconditions.ts';

export const delay = defineCommand({
  id: 'delay',
  label: 'Delay',
  subject: 'message',
  key: 'D',
  fault: true,
  params: [
    { name: 'message', type: 'message', label: 'Message' },
    { name: 'by', type: 'duration', label: 'By', min: 1000, max: 60_000_000, default: 80_000 },
  ],
  help: 'The message arrives later; others may overtake it.',
  sentence: ({ by }, message) => `You delay ${message} by ${by / 1000} ms.`,
  name: (_, message) => `${message} delayed`,
  then: 'Others may overtake it.',
  suits: ({ message }) => message?.fate !== 'held',
  possible: (world, { message }) =>
    notInFlight(world, message) ??
    (messageInFlight(world, message)!.fate === 'held' ? rejectCommand('messageIsHeld', { message }) : null),
  apply: (world, { message, by }) => {
    const envelope = messageInFlight(world, message)!;
    world.draft.envelope = envelope;
    rescheduleMessage(world, envelope, envelope.deliverAt + by);
  },
});
