/** Text for the printed handout. */
import { pluralize, formatUpTo } from '../../../narration/index.ts';

export const handoutText = {
  made: 'Raftarium',
  cluster: (servers: number) => `Raft, ${pluralize(servers, 'server', 'servers')}`,
  minutes: (minutes: number) => pluralize(minutes, 'minute', 'minutes'),
  name: 'Name',
  goal: 'Goal:',
  misconception: 'Common misconception:',
  correction: 'In fact:',
  teacher: 'Teaching notes:',
  picture: (clock: string, headline: string) => `At ${clock} s: ${headline}`,
  logs: (clock: string) => `The logs at ${clock} s. The number in each entry is its term.`,
  index: 'Index',
  configuration: 'Configuration',
  noop: 'no-op',
  snapshot: (last: number) => `snapshot ${formatUpTo(last)}`,
  server: (id: number, status: 'up' | 'down' | 'paused') => (status === 'up' ? `S${id}` : `S${id}, ${status}`),
  role: {
    leader: 'Leader',
    preCandidate: 'Pre-candidate',
    candidate: 'Candidate',
    follower: 'Follower',
    down: 'Down',
    paused: 'Paused',
  },
  term: (term: number) => `term ${term}`,
  steps: 'Step by step',
  at: (clock: string) => `${clock} s`,
  question: (n: number, of: number) => (of === 1 ? 'Question' : `Question ${n} of ${of}`),
  /** Before the second question. */
  runContinues: 'The simulation now continues. Answer each remaining question when the simulation reaches it.',
  answer: 'Answer',
  why: 'Explanation',
  otherwise: 'Any other answer.',
  notes: 'Notes',
  /** The only text on its page. */
  between: 'This page is intentionally blank, so that the answer key is not printed on the back of a student sheet.',
  answers: 'Answer key',
  opens: {
    start: 'This link opens the scenario from the beginning.',
    moment: 'This link opens the run, paused at the moment shown.',
    lesson: 'This link opens the interactive lesson.',
  },
  code: 'QR code for the link',
} as const;
