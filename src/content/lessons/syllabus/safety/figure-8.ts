import type { Lesson } from '../../types.ts';

export const figure8: Lesson = {
  id: 'figure-8',
  part: 'safety',
  title: 'Figure 8 without the commit rule',
  goal: 'Follow how an entry on a majority is overwritten when a leader advances commitIndex just by counting copies.',
  misconception: 'an entry on a majority of servers is committed.',
  minutes: 8,
  sections: ['§5.4.2'],
  teacher:
    'One half of CM-1 is switched off here, and the page says so. Do not hurry at (c): let the class name S5 itself. ' +
    'Watch for “S1 applied it, so it is safe”. 8 minutes. Next: The rule that saves it.',
  runs: { main: { scenario: 'figure-8' } },
  steps: [
    {
      id: 'rule-off',
      at: 'entry-1',
      jump: true,
      shows: 'logs',
      text: 'Figure 8 of the paper, with one rule switched off. Here a leader treats any entry on a majority as committed. Entry 1 is everywhere.',
    },
    {
      id: 'a',
      at: 'two-copies',
      text: '(a) S1 leads term 2. It has brought entry 2, x=A, to S2.',
      highlight: [
        { kind: 'entry', server: 1, index: 2 },
        { kind: 'entry', server: 2, index: 2 },
      ],
    },
    {
      id: 'b',
      at: 's5-appends',
      text: '(b) S1 crashes. S5 wins term 3 with S3 and S4, and appends x=B at index 2. Nobody else has it yet.',
      highlight: [{ kind: 'entry', server: 5, index: 2 }],
    },
    {
      id: 'c',
      at: 'third-copy',
      text: '(c) S5 crashes, S1 is back and wins term 4. S3 has just stored entry 2 of term 2.',
      highlight: [{ kind: 'entry', server: 3, index: 2 }],
    },
    {
      id: 'counts',
      highlight: [{ kind: 'server', server: 2 }],
      text: 'S2 will confirm its copy once more. Then S1 knows of three copies of entry 2.',
      question: {
        text: 'What will S1 do, with this rule off?',
        prompt: {
          kind: 'choice',
          answers: [
            { text: 'Advance commitIndex, apply x=A', detail: 'Three of five have it.', right: true },
            {
              text: 'Wait for a fourth copy',
              detail: 'S4 and S5 lack it.',
              misconception: 'More than a majority is needed for old entries.',
              because:
                'S1 counted three of five and advanced commitIndex. A fourth copy would not make it safe either.',
            },
            {
              text: 'Wait for an entry of term 4',
              detail: 'Entry 2 is from term 2.',
              misconception: 'The rule is on.',
              because: 'That is what Raft does. Here the rule is off, so S1 advanced commitIndex immediately.',
            },
          ],
        },
        hint: 'The rule that asks for the leader’s own term is off.',
        until: 'counted',
        observation: {
          text: 'What did S1 do with x=A?',
          answers: [
            { text: 'It stored it, and no more.' },
            { text: 'It applied it.', right: true },
            { text: 'It removed it.' },
          ],
        },
        because: 'Without the rule a majority of copies is enough for S1. It has applied x=A.',
      },
      claims: ['four-of-five-can-be-lost'],
    },
    {
      id: 'who-can-overwrite',
      text: 'S1 has broken the commit rule, but State Machine Safety still holds. S1 will crash, and S5 will restart.',
      question: {
        text: 'Which server could win an election and overwrite entry 2? Click it.',
        prompt: {
          kind: 'server',
          right: [5],
          wrong: [
            {
              answer: 4,
              misconception: 'Any server without the entry could win.',
              because: 'S4’s log ends in term 1. S2 and S3 would refuse it.',
            },
            {
              answer: [4, 5],
              misconception: 'Any server without the entry could win.',
              because: 'S4’s log ends in term 1. S2 and S3 would refuse it.',
            },
            {
              answer: 2,
              misconception: 'Whoever wins next overwrites the old entries.',
              because: 'S2 holds entry 2 and would keep it. A leader never removes its own entries.',
            },
            {
              answer: 3,
              misconception: 'Whoever wins next overwrites the old entries.',
              because: 'S3 holds entry 2 and would keep it. A leader never removes its own entries.',
            },
            {
              answer: 1,
              misconception: 'A leader that wins again replaces its old entries.',
              because: 'S1 holds entry 2. As leader it would keep it.',
            },
          ],
          otherwise: {
            misconception: 'A leader can overwrite an entry that its own log holds.',
            because:
              'S1, S2 and S3 hold entry 2 and would keep it. Only S5 lacks it and can win: its log ends in term 3.',
          },
        },
        hint: 'Whose log ends in the latest term?',
        until: 's5-leads-again',
        observation: {
          text: 'Who voted for S5, although they hold entry 2?',
          answers: [{ text: 'S2 and S3.', right: true }, { text: 'Nobody: only S4 did.' }, { text: 'S1.' }],
        },
        because: 'S5’s log ends in term 3, those of S2 and S3 in term 2. So both vote for S5 (RV-3).',
      },
      speakerNotes: 'The heart of the lesson. The vote looks at the last term, not at what is committed.',
      claims: ['leaders-only-append', 'votes-for-no-log-behind', 'a-voter-may-hold-more'],
    },
    {
      id: 'd',
      text: '(d) S5 leads term 5 without x=A. It sends its log to S2 and S3.',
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
              because: 'S3 does not know that S1 applied x=A. It follows its leader.',
            },
            {
              answer: '1 2 3',
              misconception: 'Logs are merged.',
              because: 'S5’s entry stands at index 2. There is one entry at each index.',
            },
          ],
          otherwise: {
            misconception: 'A follower decides what it keeps.',
            because: 'A follower’s log becomes like the leader’s: 1 3.',
          },
        },
        hint: 'Whose entry wins where two stand at one index?',
        until: 'applied-twice',
        observation: {
          text: 'What has S5 applied at index 2?',
          answers: [{ text: 'x=A, as S1 did.' }, { text: 'x=B.', right: true }, { text: 'Nothing.' }],
        },
        because: 'S1 applied x=A at index 2, and S5 x=B: State Machine Safety is broken.',
      },
      claims: [],
    },
    {
      id: 'lost',
      at: 'end',
      text: 'S1 loses x=A too, though it had applied it. A majority of copies of an older term proves nothing.',
      claims: ['four-of-five-can-be-lost'],
    },
  ],
  quiz: ['q04', 'q05'],
};
