import { messageInFlight, removeFromFlight } from '../network/network.ts';
import { deliverMessage } from '../engine/event-handlers.ts';
import { defineCommand } from './define.ts';
import { notInFlight } from '../command-handlers/preconditions.ts';

export const deliver = defineCommand({
  id: 'deliver',
  label: 'Deliver now',
  subject: 'message',
  key: 'N',
  params: [{ name: 'message', type: 'message', label: 'Message' }],
  help: 'The message arrives at once, before all others.',
  sentence: (_, message) => `You deliver ${message}.`,
  name: (_, message) => `${message} delivered`,
  then: 'It arrives before all others.',
  verb: 'Deliver',
  possible: (world, { message }) => notInFlight(world, message),
  apply: (world, { message }) => {
    const envelope = messageInFlight(world, message)!;
    removeFromFlight(world, message);
    deliverMessage(world, envelope);
  },
});
