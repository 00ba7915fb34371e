/** What is asked of restarts and sizes apart from their lessons. */
import type { QuizItem } from './types.ts';

export const loss: readonly QuizItem[] = [
  {
    id: 'q09',
    hard: true,
    proof: { run: { scenario: 'forgotten-vote' }, at: 'two-leaders' },
    claims: ['two-leaders-at-once'],
    variants: [
      {
        text: 'S3 restarts and has lost its vote and nothing else. May it go on?',
        answers: [
          {
            text: 'No: one term may get two leaders',
            right: true,
            because: 'S3 can vote twice in one term. Each vote can be the one that makes a majority.',
          },
          {
            text: 'Yes: its term and its log are intact',
            misconception: 'Term and log are enough to refuse a second vote.',
            because: 'Neither tells S3 that it has voted in this term. Only votedFor did.',
          },
          {
            text: 'Yes: the leader will tell it',
            misconception: 'A heartbeat brings the vote back.',
            because: 'It names the leader, but votedFor stays empty. S3 can still vote for another candidate.',
          },
          {
            text: 'Only if it holds no entries',
            misconception: 'A vote matters only once there is data.',
            because: 'Two leaders of one term may both write afterwards, at the same index.',
          },
        ],
      },
      {
        text: 'A server writes votedFor to disk only after its vote has been sent. It crashes in between. What can go wrong because of this order?',
        answers: [
          {
            text: 'Nothing: the vote has arrived',
            misconception: 'Only the candidate has to remember a vote.',
            because: 'The server must remember it too. After the restart it does not.',
          },
          {
            text: 'The election must be repeated',
            misconception: 'A crash takes a vote back.',
            because: 'If the vote arrives, it counts. Nobody takes it back.',
          },
          {
            text: 'It votes for somebody else in the same term',
            right: true,
            because: 'A vote must be on disk before the answer is sent (RV-4). Otherwise the server can vote twice.',
          },
          {
            text: 'A committed entry is applied twice',
            misconception: 'Votes decide what is applied.',
            because: 'A vote is about who leads. The harm is a second leader of the same term.',
          },
        ],
      },
      {
        text: 'Three servers. S1 and S2 stored x=1 as their first entry, S3 never got it, and S1 told the client “done”. S2’s disk loses x=1. S1 stays up. Can x=1 be lost?',
        answers: [
          {
            text: 'No: it is committed',
            misconception: 'A commit protects an entry whatever disks do.',
            because: 'The commit rested on S2’s copy. Without it S2 and S3 outvote S1.',
          },
          {
            text: 'No: S1 leads and sends it again',
            misconception: 'The leader repairs a lost entry in time.',
            because: 'Nothing makes S2 wait for S1. S3 can ask it for a vote first, and they are two of three.',
          },
          {
            text: 'Yes: S3 can win with S2’s vote',
            right: true,
            because:
              'An acknowledged entry is a promise. With two empty logs a majority can elect a leader without x=1.',
          },
          {
            text: 'Yes, but the client is told',
            misconception: 'A client hears when its write is undone.',
            because: 'It was told “done”, and nothing takes that back.',
          },
        ],
      },
    ],
  },
  {
    id: 'q10',
    proof: { run: { scenario: 'whole-cluster-restart' }, at: 'committed-again' },
    claims: [
      'restarted-servers-wait-for-a-new-entry',
      'later-leaders-hold-it',
      'followers-learn-of-commits',
      'commits-older-entries-with-its-own',
    ],
    variants: [
      {
        text: 'All servers restart at once, and commitIndex is lost everywhere. Is that safe?',
        answers: [
          {
            text: 'Yes: a new leader finds it again',
            right: true,
            because:
              'The logs are on disk. Once an entry of the new leader’s term is on a majority, commitIndex advances past every earlier entry (CM-2).',
          },
          {
            text: 'No: committed entries may be overwritten',
            misconception: 'commitIndex protects entries.',
            because: 'A majority of disks protects them: nobody without them can win an election.',
          },
          {
            text: 'No: each write takes effect twice',
            misconception: 'After a restart, entries are applied to a store that holds them already.',
            because: 'The store is volatile here too. It is built again from index 1.',
          },
          {
            text: 'Yes: each server counts the copies itself',
            misconception: 'Followers find out what is committed by themselves.',
            because: 'Only a leader counts. Followers learn commitIndex from its messages.',
          },
        ],
      },
      {
        text: 'To be safe, a team writes commitIndex to disk on every commit. What do they gain?',
        answers: [
          {
            text: 'Committed entries can no longer be lost',
            misconception: 'commitIndex must be durable for safety.',
            because: 'Entries are kept by logs on a majority of disks. commitIndex adds nothing to that.',
          },
          {
            text: 'No safety: it is found again anyway',
            right: true,
            because:
              'Only currentTerm, votedFor and the log must be durable. commitIndex is knowledge that comes back.',
          },
          {
            text: 'Elections need fewer votes',
            misconception: 'Voters compare commitIndex.',
            because: 'Voters compare the last entry of the logs (RV-3), not what is committed.',
          },
        ],
      },
    ],
  },
  {
    id: 'q22',
    proof: { run: { scenario: 'four-servers' }, at: 'no-winner' },
    claims: ['half-decides-nothing'],
    variants: [
      {
        text: 'Does a cluster of four servers survive more failures than one of three?',
        answers: [
          {
            text: 'Yes: it survives two failures',
            misconception: 'Half of the servers are enough.',
            because: 'A majority of four is three, so with two down nothing goes on.',
          },
          {
            text: 'No: both survive one failure',
            right: true,
            because: 'Of three a majority is two, of four it is three. Each leaves room for one failure.',
          },
          {
            text: 'Yes: there is one more copy',
            misconception: 'One more copy lets one more server fail.',
            because: 'The majority grows as well: three of four instead of two of three.',
          },
          {
            text: 'No: even sizes cannot elect',
            misconception: 'An even cluster always ties.',
            because: 'It elects with three of four. Ties are only somewhat more frequent.',
          },
        ],
      },
      {
        text: 'You run five servers and may buy one more. How many failures do six survive?',
        answers: [
          {
            text: 'Three',
            misconception: 'Each server added is a failure survived.',
            because: 'A majority of six is four. With three down, three are left.',
          },
          {
            text: 'Two, like five',
            right: true,
            because: 'Majorities of five and six are three and four. Both leave room for two failures.',
          },
          {
            text: 'One',
            misconception: 'An even cluster survives fewer failures than the next smaller one.',
            because: 'Six need four. With two down four are left, and that is enough.',
          },
        ],
      },
    ],
  },
];
