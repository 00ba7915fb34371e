import type { WaitingRead } from '../../raft/core/types.ts';
import { defineCondition } from './define.ts';
import { isAt, serverOrAny, SERVER } from './parts.ts';

const WORDS = {
  any: '',
  commit: ' for the first commit of its term',
  round: ' for a majority',
  leader: ' for the leader’s readIndex',
  apply: ' for entries to be applied',
} as const satisfies Record<'any' | WaitingRead['waitsFor'], string>;

export const readWaits = defineCondition({
  id: 'readWaits',
  params: [{ name: 'for', type: 'choice', label: 'Reason', choices: Object.keys(WORDS), default: 'any' }, SERVER],
  words: {
    label: 'a read has to wait',
    sentence: (args) =>
      `a read waits at ${serverOrAny(args.server, 'a server')}${WORDS[args.for as keyof typeof WORDS]}`,
  },
  holds: (_, event, args) => {
    const reads = event.after?.volatile.reads;
    if (reads === undefined || !isAt(event, args.server)) return false;
    const before = event.before?.volatile.reads ?? [];
    return reads.some((read) => (args.for === 'any' || read.waitsFor === args.for) && !before.includes(read));
  },
});
