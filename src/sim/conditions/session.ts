import { type SessionEvent, sessionEventOf } from '../../raft/clients/sessions.ts';
import { defineCondition } from './define.ts';
import { isAt, serverOrAny, SERVER } from './parts.ts';

const STEPS = {
  opens: 'opens a session',
  repeat: 'recognises a repeated command',
  expires: 'lets a session expire',
  refuses: 'refuses a command of an expired session',
} as const satisfies Partial<Record<SessionEvent, string>>;

export const session = defineCondition({
  id: 'session',
  params: [{ name: 'step', type: 'choice', label: 'Step', choices: Object.keys(STEPS), default: 'opens' }, SERVER],
  words: {
    label: 'something happens to a session',
    sentence: ({ step, server }) => `${serverOrAny(server, 'a server')} ${STEPS[step as keyof typeof STEPS]}`,
  },
  /** Sessions are part of the state machine, so each server comes to this as it applies the entry. */
  holds: (_, event, { step, server }) =>
    isAt(event, server) && event.fired.some((report) => sessionEventOf(report) === step),
});
