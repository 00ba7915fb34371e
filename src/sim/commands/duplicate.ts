import { markDuplicated } from '../clients/client.ts';
import { messageInFlight, sendDuplicate } from '../network/network.ts';
import { defineCommand } from './define.ts';
import { notInFlight } from '../command-handlers/preconditions.ts';

export const duplicate = defineCommand({
  id: 'duplicate',
  label: 'Duplicate',
  subject: 'message',
  key: 'Shift+D',
  fault: true,
  params: [{ name: 'message', type: 'message', label: 'Message' }],
  help: 'A second copy starts now and arrives after a latency of its own.',
  sentence: (_, message) => `You duplicate ${message}.`,
  name: (_, message) => `${message} duplicated`,
  then: 'It arrives twice.',
  possible: (world, { message }) => notInFlight(world, message),
  apply: (world, { message }) => {
    const envelope = messageInFlight(world, message)!;
    world.draft.envelope = envelope;
    sendDuplicate(world, envelope);
    if (envelope.body.type === 'ClientRequest') markDuplicated(world, envelope.body.request);
  },
});
