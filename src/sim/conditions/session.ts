import { defineCondition } from './define.ts';
import { isAt, serverOrAny, firesRule, SERVER } from './parts.ts';

const STEPS = {
  opens: ['CL-2', 'acted', 'opens a session'],
  repeat: ['CL-3', 'refused', 'recognises a repeated command'],
  expires: ['CL-5', 'acted', 'lets a session expire'],
  refuses: ['CL-4', 'refused', 'refuses a command of an expired session'],
} as const;
const stepOf = (step: string) => STEPS[step as keyof typeof STEPS];

export const session = defineCondition({
  id: 'session',
  params: [{ name: 'step', type: 'choice', label: 'Step', choices: Object.keys(STEPS), default: 'opens' }, SERVER],
  words: {
    label: 'something happens to a session',
    sentence: ({ step, server }) => `${serverOrAny(server, 'a server')} ${stepOf(step)[2]}`,
  },
  /** Sessions are part of the state machine, so each server comes to this as it applies the entry. */
  holds: (_, event, { step, server }) => {
    const [rule, verdict] = stepOf(step);
    return isAt(event, server) && firesRule(event, rule, verdict);
  },
});
