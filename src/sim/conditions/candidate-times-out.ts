import { defineCondition } from './define.ts';

export const candidateTimesOut = defineCondition({
  id: 'candidateTimesOut',
  params: [],
  words: {
    label: 'a candidate times out',
    sentence: () => 'a candidate times out',
  },
  /** EL-4. This is not always a split vote: it may be the only candidate, or another server may have won the term. */
  holds: (_, { timer, before, after }) =>
    timer === 'election' && before?.volatile.role.name === 'candidate' && before !== after,
});
