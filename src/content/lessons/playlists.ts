/** Lessons in an order for an occasion. What a class takes beyond the lessons' own minutes is for hands and talk. */
import type { Lesson, Playlist } from './types.ts';

const CLASSES: readonly Playlist[] = [
  {
    id: 'one-class',
    title: 'A class of 50 minutes',
    goal: 'From an election to the rule that keeps what is committed.',
    minutes: 50,
    lessons: ['normal-election', 'split-vote', 'log-replication', 'minority-partition', 'figure-8-rule'],
  },
  {
    id: 'two-classes',
    title: 'Two classes of 50 minutes',
    goal: 'First how a cluster works and replaces its leader; then why nothing that is committed is lost.',
    minutes: 100,
    lessons: [
      ...['normal-election', 'split-vote', 'log-replication', 'leader-crashes', 'minority-partition'],
      ...['figure-7', 'figure-8', 'figure-8-rule', 'lost-promises', 'sizes'],
    ],
  },
  {
    id: 'second-class',
    title: 'A second class of 50 minutes',
    goal: 'What real systems add to Figure 2: elections that nobody disturbs, and logs that do not grow for ever.',
    minutes: 50,
    lessons: ['back-with-term-17', 'deaf-leader', 'half-of-the-links', 'what-may-go', 'entry-3-is-gone'],
  },
  {
    id: 'third-class',
    title: 'A third class of 50 minutes',
    goal: 'How the members change while the cluster runs: the two majorities, the bug of 2015, and a dead server replaced.',
    minutes: 50,
    lessons: [
      ...['two-majorities', 'both-must-agree', 'bug-of-2015'],
      ...['a-new-server', 'replacing-a-server', 'removing-the-leader'],
    ],
  },
  {
    id: 'fourth-class',
    title: 'A fourth class of 50 minutes',
    goal: 'What clients can rely on: the stale read and its cures, a retry that counts twice, and leases.',
    minutes: 50,
    lessons: ['stale-read', 'ask-a-majority', 'new-leader-waits', 'send-it-again', 'leases'],
  },
  {
    id: 'two-minutes',
    title: 'New members in two minutes',
    goal: 'Three servers become five in two ways, a leader leaves, and a term has two leaders.',
    minutes: 2,
    lessons: ['members-in-two-minutes'],
  },
];

export const createPlaylists = (lessons: readonly Lesson[]): readonly Playlist[] => [
  ...CLASSES,
  {
    id: 'self-study',
    title: 'On your own',
    goal: 'The whole syllabus, from the first copy to what clients can rely on.',
    minutes: lessons.reduce((sum, { minutes }) => sum + minutes, 0),
    lessons: lessons.map(({ id }) => id),
  },
];
