import type { Lesson } from '../../types.ts';

export const figure8Rule: Lesson = {
  id: 'figure-8-rule',
  part: 'safety',
  title: 'The rule that saves it',
  goal: 'Say which entries a leader may commit by counting, and how older ones get committed.',
  misconception: 'an entry of an older term can never be committed any more.',
  minutes: 8,
  sections: ['§5.4.2', '§8'],
  teacher:
    'Same story, rule on. Ask why (d) is harmless now: nobody was told anything. Then compare both futures. ' +
    'Close with the empty entry that a new leader appends. 8 minutes. Next: Three servers suffice.',
  runs: {
    on: { scenario: 'figure-8-with-rule' },
    off: { scenario: 'figure-8' },
    own: { scenario: 'figure-8-own-term' },
  },
  steps: [
    {
      id: 'rule-on',
      run: 'on',
      at: 'third-copy',
      jump: true,
      shows: 'logs',
      text: 'Figure 8 of the paper at (c), with all rules on. S1 led term 2, crashed, and now leads term 4. Its entry 2 of term 2, x=A, is on S1, S2 and S3. S5 is down, and its own entry 2 is x=B of term 3.',
      highlight: [{ kind: 'entry', server: 1, index: 2 }],
    },
    {
      id: 'own-term',
      text: 'S2 confirms its copy, so S1 knows of three. A leader may count copies only of entries of its own term (CM-1).',
      question: {
        text: 'What will S1 do now?',
        prompt: {
          kind: 'choice',
          answers: [
            {
              text: 'Advance commitIndex to 2',
              detail: 'It took the entry itself.',
              misconception: 'A leader may count whatever it has written itself.',
              because: 'It wrote it in term 2. Now it leads term 4.',
            },
            { text: 'Wait', detail: 'Entry 2 is not of term 4.', right: true },
            {
              text: 'Remove entry 2 and write it again',
              detail: 'In term 4.',
              misconception: 'A leader renews old entries in its own term.',
              because: 'A leader never removes or changes its own entries (LR-7).',
            },
          ],
        },
        hint: 'Of which term is entry 2, and which term does S1 lead?',
        until: 'on-majority',
        observation: {
          text: 'Was the client told that x=A is done?',
          answers: [{ text: 'Yes.' }, { text: 'No.', right: true }],
        },
        because: 'Entry 2 is of term 2. S1 leads term 4, so three copies do not make entry 2 committed.',
      },
      claims: ['commits-by-its-own-term', 'leaders-only-append'],
    },
    {
      id: 'harmless',
      at: 's2-overwritten',
      text: '(d) S1 crashes. S5 comes back, wins term 5 and overwrites x=A. That is allowed: nobody had applied it or been told of it.',
    },
    {
      id: 'side-by-side',
      run: 'off',
      at: 'applied-twice',
      jump: true,
      text: 'Both futures at the end of (d). Without the rule S5 has applied x=B where S1 had applied x=A, and two properties are broken. With it none is.',
      compare: 'rule',
    },
    {
      id: 'e',
      run: 'own',
      at: 'c-appended',
      jump: true,
      text: '(e) Back at (c), S1 does something else: it appends y=C as entry 3, of its own term 4.',
      highlight: [{ kind: 'entry', server: 1, index: 3 }],
    },
    {
      id: 'how-far',
      text: 'Entry 3 goes to S2 and S3. They hold entry 2 already.',
      question: {
        text: 'What will S1’s commitIndex be then?',
        prompt: {
          kind: 'number',
          right: 3,
          unit: '',
          wrong: [
            {
              answer: 2,
              misconception: 'The entry that waited longest is committed first, alone.',
              because: 'Entry 3 was counted, and entry 2 was committed with it.',
            },
            {
              answer: 1,
              misconception: 'An old entry before it keeps a new one from being committed.',
              because: 'Entry 3 is of term 4 and on a majority. That is all that is asked.',
            },
            {
              answer: 0,
              misconception: 'Nothing can be committed after an old entry.',
              because: 'Entry 3 is of term 4 and on a majority. That is all that is asked.',
            },
          ],
          otherwise: {
            misconception: 'A leader commits beyond its log.',
            because: 'S1’s log ends at index 3.',
          },
        },
        hint: 'A log has no gaps. What lies before entry 3?',
        until: 'both-committed',
        observation: {
          text: 'Which commands did S1 apply at that moment?',
          answers: [{ text: 'y=C alone.' }, { text: 'x=1, x=A and y=C.', right: true }, { text: 'x=1 and x=A.' }],
        },
        because: 'Entry 3 is of term 4 and on three of five. So it is committed, along with every entry before it.',
      },
      claims: ['commits-older-entries-with-its-own'],
    },
    {
      id: 's5-tries',
      at: 's5-restarts',
      text: 'S1 crashes and S5 is back. Its log ends in term 3. It will ask S2, S3 and S4 for votes. A server refuses a log that ends in an earlier term than its own.',
      highlight: [{ kind: 'log', server: 5 }],
      question: {
        text: 'Which of S2, S3 and S4 will vote for S5? Click them.',
        prompt: {
          kind: 'server',
          right: [4],
          wrong: [
            {
              answer: [2, 3, 4],
              misconception: 'S5 wins again, as before.',
              because: 'S2 and S3 end in term 4 now. That is more up to date than term 3.',
            },
            {
              answer: [2, 3],
              misconception: 'Voters prefer the older log.',
              because: 'S2 and S3 refused: their logs end in term 4.',
            },
          ],
          otherwise: {
            misconception: 'A vote depends only on who asks first.',
            because:
              'A voter refuses a log that is behind its own (RV-3). S5’s is behind those of S2 and S3, not behind S4’s.',
          },
        },
        hint: 'In which terms do their logs end?',
        until: 's5-refused',
        observation: {
          text: 'How many votes did S5 have, its own included?',
          answers: [{ text: 'One.' }, { text: 'Two.', right: true }, { text: 'Four.' }],
        },
        because: 'S5 has two of five votes. The committed entries are on a majority, which rejects S5.',
      },
      claims: ['votes-for-no-log-behind', 'its-own-entry-protects-older-ones'],
    },
    {
      id: 'summary',
      at: 'end',
      text: 'S2 leads now. To advance its commitIndex, it needs an entry of its own term on a majority. So in the paper, each new leader immediately appends a no-op entry.',
      claims: ['commits-older-entries-with-its-own'],
    },
  ],
  quiz: ['q04', 'q05'],
};
