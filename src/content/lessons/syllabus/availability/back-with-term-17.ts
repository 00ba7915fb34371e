import type { Lesson } from '../../types.ts';

export const backWithTerm17: Lesson = {
  id: 'back-with-term-17',
  part: 'availability',
  title: 'Back with term 17',
  goal: 'Say what a server does to the others when it comes back with a high term, and how PreVote spares them.',
  misconception: 'a server that has missed everything can do no harm.',
  minutes: 7,
  sections: ['§5.1', 'diss. §9.6'],
  teacher:
    'Ask two questions before the network heals: can S5 win, and can it do harm? Most people give one answer for both. ' +
    'Then let everyone write down S5’s term with PreVote on: it is 1, not 17. 7 minutes. Next: A leader that counts.',
  runs: { off: { scenario: 'back-with-term-17' }, on: { scenario: 'back-with-prevote' } },
  steps: [
    {
      id: 'cut-off',
      run: 'off',
      at: 's5-misses',
      jump: true,
      text: 'S1 leads term 1, and S5 is cut off. x=1 has been committed on the other four.',
      highlight: [{ kind: 'server', server: 5 }],
    },
    {
      id: 'first-try',
      at: 'first-try',
      text: 'S5 hears no leader, so its election timer runs out. It starts term 2 and asks for votes. Nobody hears that.',
      highlight: [{ kind: 'server', server: 5 }],
    },
    {
      id: 'term-17',
      at: 'term-17',
      jump: true,
      text: 'It tries again after each timeout, and each try begins a term. Almost four seconds later S5 has tried 16 times and is in term 17. The others are still in term 1.',
      highlight: [{ kind: 'server', server: 5 }],
    },
    {
      id: 'comes-back',
      at: 'healed',
      text: 'The network is whole again. S1’s next heartbeat will reach S5.',
      highlight: [
        { kind: 'server', server: 1 },
        { kind: 'server', server: 5 },
      ],
      question: {
        text: 'What will come of that heartbeat?',
        prompt: {
          kind: 'choice',
          answers: [
            {
              text: 'S5 follows S1 again',
              detail: 'S1 has a majority.',
              misconception: 'A server that comes back falls in line.',
              because: 'A server never goes back to an earlier term. S5 refuses what is of term 1 (AE-1).',
            },
            { text: 'S1 steps down', detail: 'Though it works well.', right: true },
            {
              text: 'S5 leads',
              detail: 'Its term is the highest.',
              misconception: 'The highest term wins.',
              because: 'A leader needs votes of a majority. S5 has asked 16 times, and nobody heard it.',
            },
            {
              text: 'Nothing changes',
              detail: 'S5 is one of five.',
              misconception: 'A majority protects a leader from all others.',
              because: 'With a majority S1 can commit. But whoever names a later term ends its leadership (TM-1).',
            },
          ],
        },
        hint: 'What does a server do with a message of an earlier term? And a leader with an answer of a later one?',
        until: 's1-steps-down',
        observation: {
          text: 'What did S5 answer?',
          answers: [
            { text: 'It accepted the heartbeat.' },
            { text: 'It refused, and named term 17.', right: true },
            { text: 'It did not answer.' },
          ],
        },
        because: 'S5 refused the heartbeat and named term 17. A leader that sees a later term steps down (TM-1).',
      },
      claims: ['terms-only-grow'],
    },
    {
      id: 'who-can-win',
      text: 'Nobody leads now. S1 to S4 hold x=1. S5’s log is empty.',
      highlight: [{ kind: 'server', server: 5 }],
      question: {
        text: 'Click every server that could win the next election.',
        prompt: {
          kind: 'server',
          right: [1, 2, 3, 4],
          wrong: [
            {
              answer: 5,
              misconception: 'The highest term wins.',
              because: 'All others refused S5: its log is behind theirs (RV-3).',
            },
            {
              answer: [2, 3, 4],
              misconception: 'A leader that stepped down may not lead again.',
              because: 'S1 is a follower like the others, and its log holds x=1. It could have won, too.',
            },
            {
              answer: [1, 2, 3, 4, 5],
              misconception: 'Whoever times out first wins.',
              because: 'S5 did time out first. All others refused it, because its log is behind theirs (RV-3).',
            },
          ],
          otherwise: {
            misconception: 'Only some of those with x=1 can win.',
            because: 'S1 to S4 hold the same log. Any of them could have had the votes of a majority.',
          },
        },
        hint: 'A voter refuses a log that is behind its own.',
        until: 'next-leader',
        observation: {
          text: 'How many of the others voted for S5?',
          answers: [{ text: 'None.', right: true }, { text: 'Two.' }, { text: 'All four.' }],
        },
        because: 'S5 asked first, in term 18, and was refused. Then S2 won term 19.',
      },
      speakerNotes:
        'S5 cannot win, and still it has cost the others their leader. Let somebody say that in one sentence.',
      claims: ['votes-for-no-log-behind'],
    },
    {
      id: 'prevote',
      run: 'on',
      at: 's5-misses',
      jump: true,
      text: 'PreVote is made against that. A server that misses its leader first asks who would vote for it. It starts a term after a majority has said yes. Here it is on, and S5 is cut off again.',
      highlight: [{ kind: 'server', server: 5 }],
      question: {
        text: 'In which term will S5 be after its third timeout?',
        prompt: {
          kind: 'number',
          right: 1,
          unit: '',
          wrong: [
            {
              answer: 4,
              misconception: 'Each timeout costs a term.',
              because: 'With PreVote each timeout costs a question. Nobody answered, so no term began.',
            },
            {
              answer: 2,
              misconception: 'The question itself belongs to a new term.',
              because: 'S5 asks about term 2 and does not start it. For that it needs a majority of yes (PV-1).',
            },
          ],
          otherwise: {
            misconception: 'S5 gets some votes and starts some terms.',
            because: 'Nobody hears S5, so nobody says yes. Without a majority it starts no term.',
          },
        },
        hint: 'How many of five would say yes, when nobody hears the question?',
        until: 'third-try',
        observation: {
          text: 'What did S5 do all that time?',
          answers: [
            { text: 'It waited in silence.' },
            { text: 'It asked again and again who would vote for it.', right: true },
            { text: 'It followed S1.' },
          ],
        },
        because: 'S5 had one yes, its own. Without a majority it stays in its term and asks again.',
      },
      claims: [],
    },
    {
      id: 'side-by-side',
      run: 'off',
      at: 'next-leader',
      jump: true,
      compare: 'preVote',
      text: 'Both runs just after S5 has come back: the same cut, the same clocks. Without PreVote that has cost a leader, and all are in term 19. With it all are in term 1, and S1 still leads.',
    },
    {
      id: 'summary',
      text: 'A later term ends a leadership, whoever brings it. With PreVote, a partitioned server gets no majority of pre-votes, so its term does not grow. PreVote does not prevent every needless election: a delayed pre-vote can still let a server start one that it loses.',
    },
  ],
  quiz: ['q17'],
};
