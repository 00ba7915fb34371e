import { messageInFlight, removeFromFlight } from '../network/network.ts';
import { loseMessage } from '../engine/event-handlers.ts';
import { defineCommand } from './define.ts';
import { notInFlight } from '../command-handlers/preconditions.ts';

export const drop = defineCommand({
  id: 'drop',
  label: 'Drop',
  subject: 'message',
  key: 'X',
  fault: true,
  params: [{ name: 'message', type: 'message', label: 'Message' }],
  help: 'The message is lost on its way.',
  sentence: (_, message) => `You drop ${message}.`,
  name: (_, message) => `${message} dropped`,
  then: 'It never arrives.',
  glyph: 'lost',
  possible: (world, { message }) => notInFlight(world, message),
  apply: (world, { message }) => {
    const envelope = messageInFlight(world, message)!;
    removeFromFlight(world, message);
    loseMessage(world, envelope, 'dropped');
  },
});
