/** What is asked of replication apart from its lessons. */
import type { QuizItem } from './types.ts';

export const replication: readonly QuizItem[] = [
  {
    id: 'q04',
    hard: true,
    proof: { run: { scenario: 'log-replication' }, at: 'committed' },
    claims: [
      'commits-with-a-majority',
      'a-minority-may-lack-it',
      'commits-by-its-own-term',
      'commits-older-entries-with-its-own',
    ],
    variants: [
      {
        text: 'S1 leads term 1 of five servers. S2 and S3 have confirmed its entry of term 1. Is the entry committed?',
        answers: [
          {
            text: 'Yes, three of five have it',
            right: true,
            because: 'A majority has stored an entry of the leader’s own term. That commits it (CM-1).',
          },
          {
            text: 'Only when all five have it',
            misconception: 'An entry is committed only when every server has it.',
            because: 'A majority is enough. The other two may be down.',
          },
          {
            text: 'Only when the followers know it',
            misconception: 'A commit counts only once the followers know of it.',
            because: 'They hear of a commit that has happened already, with the next message.',
          },
        ],
      },
      {
        text: 'S3 leads term 6 of five servers. S1 and S5 have confirmed an entry of term 4 to it. Is that entry committed by this?',
        answers: [
          {
            text: 'Yes, three of five have it',
            misconception: 'An entry on a majority is committed, whatever its term.',
            because: 'A server whose log ends in term 5 could still win and overwrite it.',
          },
          {
            text: 'No, it is not of term 6',
            right: true,
            because: 'A leader counts copies of its own term alone. Older entries are committed with them (CM-1).',
          },
          {
            text: 'No, and it never will be',
            misconception: 'Entries of older terms are never committed.',
            because: 'The first entry of term 6 on a majority commits all that lie before it.',
          },
        ],
      },
      {
        text: 'Seven servers. The leader of term 2 has its entry of term 2 confirmed by two followers. Is it committed?',
        answers: [
          {
            text: 'Yes, it is on three servers',
            misconception: 'Three copies are always enough.',
            because: 'Three of seven are no majority. Four others could elect a leader without it.',
          },
          {
            text: 'No, one more copy is needed',
            right: true,
            because: 'A majority of seven is four, and the leader’s own copy is one of them.',
          },
          {
            text: 'No, two more copies are needed',
            misconception: 'The leader’s own copy does not count.',
            because: 'It does. With one more it is on four of seven.',
          },
        ],
      },
    ],
  },
  {
    id: 'q14',
    proof: { run: { scenario: 'leader-crash-entry-survives' }, at: 'both-committed' },
    claims: ['a-write-can-outlive-its-leader', 'a-write-can-die-with-its-leader'],
    variants: [
      {
        text: 'A client got no answer to x=1, because the leader crashed. Did x=1 happen?',
        answers: [
          {
            text: 'No',
            misconception: 'No answer means that the write did not happen.',
            because: 'In this run a follower had x=1, became leader and committed it.',
          },
          {
            text: 'Yes',
            misconception: 'What a leader has taken is safe.',
            because: 'If nobody else has stored it, a later leader may overwrite it.',
          },
          {
            text: 'Unknown',
            right: true,
            because: 'It may be committed, or a later leader may overwrite it. The client cannot tell which.',
          },
        ],
      },
      {
        text: 'The command “add 10” puts 10 on a bill. It has no serial number. The client gets no answer and sends it again. What is the worst that may happen?',
        answers: [
          {
            text: '10 is added once',
            misconception: 'Raft notices that a command comes again.',
            because: 'For the log these are two commands. Nothing in them says that they are one.',
          },
          {
            text: '10 is added twice',
            right: true,
            because: 'The first attempt may have been committed. Then the second one adds 10 once more.',
          },
          {
            text: 'Nothing: the second is refused',
            misconception: 'A leader refuses a write while an earlier one is open.',
            because: 'A leader takes every write, whatever has come before it.',
          },
        ],
      },
    ],
  },
];
