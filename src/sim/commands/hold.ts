import { messageInFlight, rescheduleMessage } from '../network/network.ts';
import { defineCommand } from './define.ts';
import { notInFlight, rejectCommand } from '../command-handlers/preconditions.ts';

export const hold = defineCommand({
  id: 'hold',
  label: 'Hold',
  subject: 'message',
  key: '',
  fault: true,
  params: [{ name: 'message', type: 'message', label: 'Message' }],
  help: 'The message waits until you release, deliver or drop it.',
  sentence: (_, message) => `You hold ${message}.`,
  name: (_, message) => `${message} held`,
  then: 'It waits until you release it.',
  suits: ({ message }) => message?.fate !== 'held',
  possible: (world, { message }) =>
    notInFlight(world, message) ??
    (messageInFlight(world, message)!.fate === 'held' ? rejectCommand('messageIsHeld', { message }) : null),
  apply: (world, { message }) => {
    const envelope = messageInFlight(world, message)!;
    world.draft.envelope = envelope;
    rescheduleMessage(world, envelope, Infinity);
  },
});
