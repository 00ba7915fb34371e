/** The scenarios that `families.ts` lists under this topic. */
import type { LibraryScenario } from '../types.ts';
import deposedLeaderCommits from '../commit/deposed-leader-commits.json?raw';
import minorityPartition from '../faults/minority-partition.json?raw';

export const partitions: readonly LibraryScenario[] = [
  {
    name: 'minority-partition',
    number: 10,
    group: 'faults',
    text: minorityPartition,
    claims: [
      'two-leaders-in-different-terms',
      'one-leader-per-term',
      'stale-leader-cannot-commit-new-entries',
      'committed-entries-never-conflict',
    ],
  },
  {
    name: 'deposed-leader-commits',
    number: 11,
    group: 'commit',
    text: deposedLeaderCommits,
    claims: [
      'a-deposed-leader-can-commit',
      'stale-leader-cannot-commit-new-entries',
      'later-leader-can-commit-stale-entry',
      'latest-leader-has-committed-entries',
      'leaders-only-append',
    ],
  },
];
