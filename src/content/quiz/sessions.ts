/** What is asked of retries and sessions apart from their lessons. */
import type { QuizItem } from './types.ts';

export const sessions: readonly QuizItem[] = [
  {
    id: 'q38',
    proof: { run: { scenario: 'retry-with-session' }, at: 'once' },
    variants: [
      {
        text: 'A client with a session gets no answer to its command number 7. How does it retry safely?',
        answers: [
          {
            text: 'With number 8',
            misconception: 'Each request needs a new number.',
            because: 'A new number means a new command. Both could be executed.',
          },
          {
            text: 'With number 7',
            right: true,
            because: 'Session and number together tell the state machine that it is the same command (CL-3).',
          },
          {
            text: 'In a new session',
            misconception: 'A fresh start is safest.',
            because: 'The new session knows nothing of the first request. Both could be executed.',
          },
        ],
      },
      {
        text: 'Sessions are on, and a log holds the same command twice, with the same session and number. Both entries are committed. Is that a bug?',
        answers: [
          {
            text: 'Yes: it will be executed twice',
            misconception: 'Every committed entry changes the store.',
            because: 'Each server finds the number in the session, and skips the second entry.',
          },
          {
            text: 'No: the second one is skipped',
            right: true,
            because: 'Exactly once speaks of executing. The check is made when an entry is applied (CL-3).',
          },
        ],
      },
    ],
  },
  {
    id: 'q39',
    proof: { run: { scenario: 'session-expired' }, at: 'refused' },
    variants: [
      {
        text: 'A client retries a write, and is told that its session has expired. Was the write executed?',
        answers: [
          {
            text: 'No',
            misconception: 'A refused retry means that the command has failed.',
            because: 'The first request may have been executed while the session was alive.',
          },
          {
            text: 'Yes',
            misconception: 'A session expires after its commands are done.',
            because: 'It can also expire when the first request was lost on its way.',
          },
          {
            text: 'Unknown',
            right: true,
            because: 'The retry was not executed (CL-4). Whether the first request was is forgotten with the session.',
          },
        ],
      },
      {
        text: 'A committed command names a session that has expired. What should the state machine do?',
        answers: [
          {
            text: 'Open a new session and execute it',
            misconception: 'An unknown session means a new command.',
            because: 'It may have been executed before its session expired.',
          },
          {
            text: 'Refuse it',
            right: true,
            because: 'It may be a repeat, and nothing is left to tell. So it is refused (CL-4).',
          },
        ],
      },
    ],
  },
];
