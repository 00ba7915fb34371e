/** Words of the handout. */
import { pluralize, formatUpTo } from '../../../narration/index.ts';

export const handoutText = {
  made: 'Raftarium',
  cluster: (servers: number) => `Raft, ${pluralize(servers, 'server', 'servers')}`,
  minutes: (minutes: number) => pluralize(minutes, 'minute', 'minutes'),
  name: 'Name',
  goal: 'Goal',
  misconception: 'Many think …',
  correction: 'But',
  teacher: 'To teach it',
  picture: (clock: string, headline: string) => `At ${clock} s: ${headline}`,
  logs: (clock: string) => `The logs at ${clock} s: of each entry the term and the command`,
  index: 'Index',
  goesBy: 'goes by',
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
  goesOn: 'Now the run goes on. Answer each of the next questions when it has come to it.',
  answer: 'Answer',
  why: 'Because',
  otherwise: 'Anything else.',
  notes: 'Notes',
  /** Alone on a page. */
  between: 'This page is empty, so that no answer is printed on the back of a sheet for students.',
  answers: 'Answers, for the teacher',
  opens: {
    start: 'Opens this scenario at its start.',
    moment: 'Opens this run at this moment, paused.',
    lesson: 'Opens this lesson. It asks before it shows what happens.',
  },
  code: 'QR code of the link',
} as const;
