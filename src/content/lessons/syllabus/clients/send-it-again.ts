import type { Lesson } from '../../types.ts';

export const sendItAgain: Lesson = {
  id: 'send-it-again',
  part: 'clients',
  title: 'May I send it again?',
  goal: 'Say when a retry is safe, and what exactly once does and does not promise.',
  misconception: 'a request that has timed out has failed, so it is safe to send it again.',
  minutes: 8,
  sections: ['§8', 'diss. §6.3'],
  teacher:
    'Make x a bank balance. Somebody will say that x=1 is safe to repeat: ask what happens if another client writes x=2 between the two copies. ' +
    '8 minutes. Next: Leases and clocks.',
  runs: {
    plain: { scenario: 'retry-twice' },
    session: { scenario: 'retry-with-session' },
    copies: { scenario: 'two-copies' },
    snapshot: { scenario: 'retry-after-snapshot' },
    expired: { scenario: 'session-expired' },
  },
  steps: [
    {
      id: 'lost',
      run: 'plain',
      at: 'lost',
      jump: true,
      text: 'x was 0, and C1 has asked S1 to add 1. S1 has done it, but the answer is lost. To C1 that looks the same as a lost request.',
      highlight: [{ kind: 'entry', server: 1, index: 3 }],
    },
    {
      id: 'retry',
      at: 's2-leads',
      text: 'S1 has crashed, and S2 leads. C1 will time out and send x+1 again.',
      highlight: [{ kind: 'server', server: 2 }],
      question: {
        text: 'Which value of x will C1 be told?',
        prompt: {
          kind: 'number',
          right: 2,
          unit: '',
          wrong: [
            {
              answer: 1,
              misconception: 'Raft notices that a command comes again.',
              because: 'Raft applies each entry once. The retry is a second entry, and nothing ties it to the first.',
            },
          ],
          otherwise: {
            misconception: 'The first request died with its leader, or counts more than once.',
            because: 'There are two entries x+1, and each adds 1.',
          },
        },
        hint: 'How could S2 tell a retry from a new command?',
        until: 'twice',
        observation: {
          text: 'How often is x+1 in S2’s log?',
          answers: [{ text: 'Once.' }, { text: 'Twice.', right: true }],
        },
        because: 'C1 wanted to add 1, and has added 2. The servers agree on that, but the history is not linearizable.',
      },
    },
    {
      id: 'session',
      run: 'session',
      at: 'again',
      jump: true,
      shows: 'logs',
      text: 'The same with sessions. Entry 2 has opened one (CL-2), and C1 numbers its commands. A server that applies a command keeps its number and its answer. S2 now holds x+1 as entries 4 and 6, with the same number.',
      highlight: [
        { kind: 'entry', server: 2, index: 4 },
        { kind: 'entry', server: 2, index: 6 },
      ],
      question: {
        text: 'C1 will get an answer from S2. Click the entry of S2 whose execution has produced that answer.',
        prompt: {
          kind: 'entry',
          right: [{ server: 2, index: 4 }],
          otherwise: {
            misconception: 'The first answer was lost with S1.',
            because: 'S2 has applied entry 4 too, and has kept the answer in C1’s session.',
          },
        },
        hint: 'Which entry has made x=1?',
        until: 'once',
        observation: {
          text: 'x+1 is in S2’s log twice. Which value was C1 told?',
          answers: [{ text: '1.', right: true }, { text: '2.' }],
        },
        because: 'Applying entry 6, S2 found its number in the session and gave the answer of entry 4 (CL-3).',
      },
    },
    {
      id: 'two-copies',
      run: 'copies',
      at: 'again',
      jump: true,
      text: 'Why not check the session when a request arrives? Here the retry has come before S1 has applied the first copy. The session knows of neither.',
      highlight: [
        { kind: 'entry', server: 1, index: 4 },
        { kind: 'entry', server: 1, index: 5 },
      ],
    },
    {
      id: 'at-applying',
      at: 'end',
      jump: true,
      text: 'So the check is made at applying. Entry 4 is executed and entry 5 is skipped, by each server alike.',
      highlight: [{ kind: 'entry', server: 1, index: 5 }],
    },
    {
      id: 'snapshot',
      run: 'snapshot',
      at: 'once',
      jump: true,
      text: 'Sessions are part of the state machine, so a snapshot holds them too (CL-6). Here S3 got a snapshot in place of the first x+1. It has still recognised the retry.',
      highlight: [{ kind: 'server', server: 3 }],
    },
    {
      id: 'expired',
      run: 'expired',
      at: 'expired',
      jump: true,
      shows: 'timeline',
      text: 'Sessions take room, so old ones expire (CL-5). These servers keep a single one. C1’s answer is lost again, and meanwhile C2’s session has replaced C1’s.',
      question: {
        text: 'C1 sends x+1 again. What will it know afterwards?',
        prompt: {
          kind: 'choice',
          answers: [
            {
              text: 'That x+1 was executed',
              misconception: 'With sessions every outcome becomes known.',
              because: 'The stored answer was dropped with the session.',
            },
            {
              text: 'That x+1 was not executed',
              misconception: 'A refused retry means that the command has failed.',
              because: 'The retry was not executed, but the first request was. x is 1.',
            },
            { text: 'Neither', right: true },
          ],
        },
        hint: 'What do the servers still know of C1?',
        until: 'refused',
        observation: {
          text: 'What was C1 told?',
          answers: [
            { text: 'That x is 1.' },
            { text: 'That x is 2.' },
            { text: 'That its session has expired.', right: true },
          ],
        },
        because:
          'Without the session, the servers refuse the retry (CL-4). Nothing is executed twice, but the outcome stays unknown.',
      },
    },
    {
      id: 'summary',
      text: 'You may send it again, in the same session and with the same number. If you get its result, it was executed exactly once. If you do not, it may have been executed, or may yet be, but not twice.',
    },
  ],
  quiz: ['q38', 'q39'],
};
