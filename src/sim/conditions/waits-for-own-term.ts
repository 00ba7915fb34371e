import { lacksOwnTermEntry } from '../../raft/replication/commitment.ts';
import { defineCondition } from './define.ts';

export const waitsForOwnTerm = defineCondition({
  id: 'waitsForOwnTerm',
  params: [],
  words: {
    label: 'a majority holds an entry from an earlier term',
    sentence: () => 'a majority holds an entry from an earlier term, and commitIndex must wait',
  },
  /** Figure 8: the entry is of an older term, so the leader waits for one of its own (CM-1). */
  holds: (_, { fired }) => fired.some(lacksOwnTermEntry),
});
