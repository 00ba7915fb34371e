import type { Lesson } from '../../types.ts';
import fourCopies from './four-copies.json?raw';

export const threeServers: Lesson = {
  id: 'three-servers-suffice',
  part: 'safety',
  title: 'Three servers suffice',
  goal: 'Say why three servers are enough for Figure 8, and why four of five copies are not safe.',
  misconception: 'the danger of Figure 8 needs five servers.',
  minutes: 7,
  sections: ['§5.4.2'],
  teacher:
    'Ask for a plan before the first step: who must lead when? Fewer elections are not enough. ' +
    'Let volunteers try it by hand afterwards. The second run asks the same of four copies, with all rules on. ' +
    '7 minutes. Next: the part Partitions.',
  runs: { three: { scenario: 'figure-8-three-servers' }, four: { text: fourCopies } },
  steps: [
    {
      id: 'start',
      at: 'entry-1',
      jump: true,
      shows: 'logs',
      text: 'Three servers, and the rule is off again. Entry 1 is everywhere. Can an entry still be lost here?',
    },
    {
      id: 'two-leaders-later',
      at: 's2-appends',
      text: 'S1 led term 2 and appended x=A. It crashed, S2 won term 3 with S3 and appended x=B. Nobody else has either.',
      highlight: [
        { kind: 'entry', server: 1, index: 2 },
        { kind: 'entry', server: 2, index: 2 },
      ],
    },
    {
      id: 'third-election',
      at: 's1-leads-again',
      text: 'S2 crashes. S1 is back and wins term 4 with S3’s vote. It is about to send x=A to S3.',
    },
    {
      id: 'who-can-overwrite',
      at: 'counted',
      text: 'S3 has stored x=A. S1 counts two copies on three servers, advances commitIndex too early and applies x=A. Then S1 will crash, and S2 will come back.',
      highlight: [{ kind: 'entry', server: 3, index: 2 }],
      question: {
        text: 'Which server could then win and overwrite x=A? Click it.',
        prompt: {
          kind: 'server',
          right: [2],
          wrong: [
            {
              answer: 3,
              misconception: 'Whoever wins next overwrites the old entries.',
              because: 'S3 holds x=A, and as leader it would keep it.',
            },
            {
              answer: 1,
              misconception: 'A leader that wins again replaces its old entries.',
              because: 'S1 holds x=A, and as leader it would keep it.',
            },
          ],
          otherwise: {
            misconception: 'A leader can overwrite an entry that its own log holds.',
            because: 'S1 and S3 hold x=A and would keep it. Only S2 lacks it, and its log ends in the latest term.',
          },
        },
        hint: 'Whose log ends in the latest term?',
        until: 's2-leads-again',
        observation: {
          text: 'Whose vote did S2 win with, besides its own?',
          answers: [{ text: 'S1’s.' }, { text: 'S3’s, which holds x=A.', right: true }, { text: 'Nobody’s.' }],
        },
        because: 'S2’s log ends in term 3, later than the term 2 of x=A. So S3 votes for it (RV-3).',
      },
      claims: ['leaders-only-append', 'votes-for-no-log-behind', 'a-voter-may-hold-more'],
    },
    {
      id: 'fourth-election',
      text: 'That was the fourth election won since entry 1. S2 leads term 5 and sends its entry to S3.',
      question: {
        text: 'What will S3’s log be? Write the terms of its entries.',
        prompt: {
          kind: 'log',
          server: 3,
          right: '1 3',
          wrong: [
            {
              answer: '1 2',
              misconception: 'A follower keeps an entry that an earlier leader has applied.',
              because: 'S3 cannot know. It follows its leader, and x=A is gone.',
            },
          ],
          otherwise: {
            misconception: 'Logs are merged.',
            because: 'One entry stands at each index, and it is the leader’s.',
          },
        },
        until: 's3-overwritten',
        observation: {
          text: 'Which values were applied at index 2?',
          answers: [{ text: 'x=A on S1, x=B on S2.', right: true }, { text: 'x=A on both.' }, { text: 'x=B on both.' }],
        },
        because: 'S1 applied x=A and S2 x=B at the same index. Three servers were enough.',
      },
      claims: [],
    },
    {
      id: 'fewest',
      at: 'end',
      text: 'It took four won elections and three servers. A search found no run that needs fewer.',
      claims: ['counting-fails-with-three-servers', 'counting-fails-after-four-elections'],
    },
    {
      id: 'four-copies',
      run: 'four',
      at: 'four-copies',
      jump: true,
      text: 'Now five servers and all rules on. x=A of term 1 is on four of them. S1 leads term 3, so x=A is not committed.',
      highlight: [
        { kind: 'log', server: 4 },
        { kind: 'log', server: 5 },
      ],
    },
    {
      id: 'four-against-one',
      at: 's5-fails',
      jump: true,
      text: 'S1 crashes and S5 comes back. It failed in term 3, where S2 and S3 had voted for S1. It will ask again in term 4.',
      highlight: [{ kind: 'log', server: 5 }],
      question: {
        text: 'Which of S2, S3 and S4 will vote for S5 in term 4? Click them.',
        prompt: {
          kind: 'server',
          right: [2, 3, 4],
          wrong: [
            {
              answer: 4,
              misconception: 'Whoever has voted against a candidate once refuses it again.',
              because: 'A vote is of one term. In term 4 nobody had voted, and S2 and S3 voted for S5.',
            },
            {
              answer: 5,
              misconception: 'An entry on more than a majority keeps others from winning.',
              because: 'S2, S3 and S4 hold x=A and voted for S5 all the same.',
            },
          ],
          otherwise: {
            misconception: 'Whoever holds the entry refuses a candidate that lacks it.',
            because: 'Voters compare the last entries (RV-3). S5’s is of term 2, theirs of term 1.',
          },
        },
        hint: 'In which term does S5’s log end, and in which those of the others?',
        until: 's5-leads-again',
        observation: {
          text: 'How many of the servers that voted for S5 hold x=A?',
          answers: [{ text: 'None.' }, { text: 'One.' }, { text: 'Three.', right: true }],
        },
        because: 'S5’s log ends in the latest term, so all three vote for it. The four copies protect nothing.',
      },
      claims: ['four-of-five-can-be-lost', 'a-voter-may-hold-more'],
    },
    {
      id: 'three-gone',
      at: 'overwritten',
      text: 'S5 overwrites three of the four copies. No promise is broken: x=A was not committed, and no client was told that it was.',
    },
    {
      id: 'summary',
      text: 'Four of five copies do not protect an entry of an older term. The rule keeps a leader from promising it.',
      claims: ['four-of-five-can-be-lost', 'commits-by-its-own-term'],
    },
  ],
  quiz: ['q05'],
};
