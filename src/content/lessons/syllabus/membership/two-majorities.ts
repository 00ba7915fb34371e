import type { Lesson } from '../../types.ts';

export const twoMajorities: Lesson = {
  id: 'two-majorities',
  part: 'membership',
  title: 'Two majorities that do not meet',
  goal: 'Say why three servers must not become five in a single step.',
  misconception: 'a majority of the members is safe, whoever the members are.',
  minutes: 6,
  sections: ['§6', 'diss. §4.1'],
  teacher:
    'This is Figure 10. Draw S1 to S5 in a row, and circle the voters of S2 and those of S4. Ask which server could have said no to the second one. ' +
    'The question behind it: who knows of the new members, and from when on? 6 minutes. Next: Joint consensus.',
  runs: { main: { scenario: 'figure-10' } },
  steps: [
    {
      id: 'three',
      at: 'three',
      jump: true,
      shows: 'logs',
      text: 'S1 leads three members, and x=1 is committed. Two more are to join. Raft has two safe algorithms for that: single-server changes and joint consensus. Here S1 uses neither, and adds both servers in a single step.',
      highlight: [{ kind: 'server', server: 1 }],
    },
    {
      id: 'who-knows',
      at: 's4-knows',
      text: 'S4 and S5 have caught up. Entry 2 names the five members, and S1 and S4 have it. Beside each log stands which members that server goes by.',
      highlight: [
        { kind: 'entry', server: 1, index: 2 },
        { kind: 'entry', server: 4, index: 2 },
      ],
      question: {
        text: 'S2 now wants to lead. How many votes does it need, its own included?',
        prompt: {
          kind: 'number',
          right: 2,
          unit: '',
          wrong: [
            {
              answer: 3,
              misconception: 'All servers know the new members at the same time.',
              because: 'Three is a majority of five. S2’s log names no new members, so it goes by three.',
            },
          ],
          otherwise: {
            misconception: 'A candidate needs all votes.',
            because: 'A majority is enough, and S2 goes by three members.',
          },
        },
        hint: 'Which members does S2 go by?',
        until: 's2-leads',
        observation: {
          text: 'Who voted for S2, besides itself?',
          answers: [{ text: 'S3.', right: true }, { text: 'S3 and S1.' }, { text: 'Nobody.' }],
        },
        because:
          'A server goes by the latest members in its own log (MC-2). For S2 these are three, so two votes are enough.',
      },
    },
    {
      id: 's4-asks',
      text: 'S2 leads term 2. S4 knows nothing of that and asks for votes in term 2, too. By its log there are five members.',
      highlight: [{ kind: 'server', server: 4 }],
      question: {
        text: 'Which servers have a free vote in term 2 and can make S4 the leader? Click them.',
        prompt: {
          kind: 'server',
          right: [1, 5],
          wrong: [
            {
              answer: 3,
              misconception: 'A server can vote for each candidate that asks.',
              because: 'S3 has voted for S2 in term 2. It has one vote a term.',
            },
          ],
          otherwise: {
            misconception: 'Where one server leads, no other can win the same term.',
            because: 'S1 and S5 have not voted in term 2. With S4 they are three of five.',
          },
        },
        hint: 'Who has not voted for S2?',
        until: 'two-leaders',
        observation: {
          text: 'How many leaders does term 2 have now?',
          answers: [{ text: 'One.' }, { text: 'Two.', right: true }],
        },
        because: 'S1 and S5 vote for S4. With its own vote these are three of five, so S4 leads term 2 as well.',
      },
    },
    {
      id: 'nobody-in-both',
      shows: 'timeline',
      text: 'S2 and S3 are a majority of three. S1, S4 and S5 are a majority of five. No server is in both, so nobody was there to say no.',
      highlight: [
        { kind: 'server', server: 2 },
        { kind: 'server', server: 4 },
      ],
      speakerNotes:
        'Ask for any other pair of such groups. Then ask for one when a single server is added: there is none.',
    },
    {
      id: 'two-histories',
      shows: 'logs',
      at: 's4-commits',
      text: 'Both continue. S2 has applied x=2 after S3 stored it, and S4 has applied x=4 after S1 and S5 stored it. Both clients were told that it is done.',
      highlight: [
        { kind: 'log', server: 2 },
        { kind: 'log', server: 4 },
      ],
    },
    {
      id: 'with-the-rule',
      at: 'two-leaders',
      jump: true,
      compare: 'rule',
      text: 'Side by side: the same run with joint consensus (§6). S1 has appended a joint configuration, which needs a majority of both the old and the new servers. S4 gets the same votes, and does not lead.',
    },
    {
      id: 'summary',
      text: 'Servers hear of new members one after the other. So for a while two configurations are in use, and their majorities must overlap. Single-server changes ensure that by adding or removing one voter at a time. Joint consensus ensures it by requiring both majorities.',
    },
  ],
  quiz: ['q31'],
};
