/** The scenarios that `families.ts` lists under this topic. */
import type { LibraryScenario } from '../types.ts';
import normalElection from '../basics/normal-election.json?raw';
import randomTimeouts from '../elections/random-timeouts.json?raw';
import splitVote from '../elections/split-vote.json?raw';
import leaderIsolated from '../logs/leader-isolated.json?raw';

export const elections: readonly LibraryScenario[] = [
  {
    name: 'normal-election',
    number: 1,
    group: 'basics',
    text: normalElection,
    claims: ['one-vote-per-term', 'no-vote-for-outdated-log'],
  },
  {
    name: 'split-vote',
    number: 2,
    group: 'elections',
    text: splitVote,
    claims: ['one-vote-per-term', 'a-tie-has-no-leader', 'a-later-term-ends-a-tie'],
  },
  { name: 'random-timeouts', number: 3, group: 'elections', text: randomTimeouts, claims: [] },
  {
    name: 'leader-isolated',
    number: 30,
    group: 'logs',
    text: leaderIsolated,
    claims: ['leaders-only-append', 'commits-with-a-majority', 'conflict-deletes-later-entries'],
  },
];
