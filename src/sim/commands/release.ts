import { messageInFlight, rescheduleMessage } from '../network/network.ts';
import { defineCommand } from './define.ts';
import { notInFlight, rejectCommand } from '../command-handlers/preconditions.ts';

export const release = defineCommand({
  id: 'release',
  label: 'Release',
  subject: 'message',
  key: '',
  params: [{ name: 'message', type: 'message', label: 'Message' }],
  help: 'A message that you held goes on, and arrives after the base latency.',
  sentence: (_, message) => `You release ${message}.`,
  name: (_, message) => `${message} released`,
  then: 'It goes on its way.',
  suits: ({ message }) => message?.fate === 'held',
  possible: (world, { message }) => {
    if (world.manual) return rejectCommand('manualClock');
    const gone = notInFlight(world, message);
    if (gone !== null) return gone;
    return messageInFlight(world, message)!.fate === 'held' ? null : rejectCommand('messageIsNotHeld', { message });
  },
  apply: (world, { message }) => {
    const envelope = messageInFlight(world, message)!;
    world.draft.envelope = envelope;
    rescheduleMessage(world, envelope, world.now + world.dials.latency);
  },
});
