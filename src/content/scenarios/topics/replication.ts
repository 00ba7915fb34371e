/** The scenarios that `families.ts` lists under this topic. */
import type { LibraryScenario } from '../types.ts';
import logReplication from '../basics/log-replication.json?raw';
import slowFollower from '../basics/slow-follower.json?raw';
import figure7FastBacktracking from '../logs/figure-7-fast-backtracking.json?raw';
import figure7 from '../logs/figure-7.json?raw';
import leaderCrashBeforeAppend from '../logs/leader-crash-before-append.json?raw';
import leaderCrashEntryLost from '../logs/leader-crash-entry-lost.json?raw';
import leaderCrashEntrySurvives from '../logs/leader-crash-entry-survives.json?raw';

export const replication: readonly LibraryScenario[] = [
  {
    name: 'log-replication',
    number: 4,
    group: 'basics',
    text: logReplication,
    claims: ['commits-with-a-majority', 'commit-needs-only-a-majority', 'followers-learn-of-commits'],
  },
  {
    name: 'slow-follower',
    number: 5,
    group: 'basics',
    text: slowFollower,
    claims: ['commit-needs-only-a-majority', 'leader-stays-until-higher-term'],
  },
  {
    name: 'leader-crash-before-append',
    number: 6,
    group: 'logs',
    text: leaderCrashBeforeAppend,
    claims: ['a-write-can-outlive-its-leader', 'uncommitted-write-can-be-overwritten'],
  },
  {
    name: 'leader-crash-entry-survives',
    number: 6,
    group: 'logs',
    text: leaderCrashEntrySurvives,
    claims: [
      'a-write-can-outlive-its-leader',
      'uncommitted-write-can-be-overwritten',
      'commits-need-current-term-entry',
      'earlier-entries-commit-indirectly',
    ],
  },
  {
    name: 'leader-crash-entry-lost',
    number: 6,
    group: 'logs',
    text: leaderCrashEntryLost,
    claims: ['uncommitted-write-can-be-overwritten', 'only-leaders-change-logs', 'removes-only-by-replacing'],
  },
  {
    name: 'figure-7',
    number: 7,
    group: 'logs',
    text: figure7,
    claims: [
      'no-vote-for-outdated-log',
      'follower-can-have-extra-entries',
      'conflict-deletes-later-entries',
      'latest-leader-has-committed-entries',
    ],
  },
  { name: 'figure-7-skipping', number: 7, group: 'logs', text: figure7FastBacktracking },
];
