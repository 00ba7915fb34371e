import type { Lesson } from '../../types.ts';

export const inTwoMinutes: Lesson = {
  id: 'members-in-two-minutes',
  part: 'membership',
  title: 'New members in two minutes',
  goal: 'See a cluster grow, change at once, lose its leader by order, and fall apart without a rule.',
  misconception: 'a cluster has to stop before its members can change.',
  minutes: 2,
  sections: ['§6', 'diss. §4'],
  teacher:
    'For the end of a class, or as a taste of the next one. Go on with one key, and let the class answer the last question by a show of hands. ' +
    'Each picture has a lesson of its own in this part. 2 minutes. Next: Two majorities that do not meet.',
  runs: {
    slowly: { scenario: 'one-by-one' },
    atOnce: { scenario: 'figure-11' },
    crashBefore: { scenario: 'figure-11-crash-before' },
    crashBetween: { scenario: 'figure-11-crash-after' },
    crashLate: { scenario: 'figure-11-crash-late' },
    leader: { scenario: 'remove-leader' },
    broken: { scenario: 'figure-10' },
  },
  steps: [
    {
      id: 'one-by-one',
      run: 'slowly',
      at: 'five',
      jump: true,
      shows: 'logs',
      text: 'Three servers have become five, one after the other. Look at entries 3 and 5: the members stand in the log. A client has written y=2 in between.',
      highlight: [
        { kind: 'entry', server: 2, index: 3 },
        { kind: 'entry', server: 2, index: 5 },
      ],
    },
    {
      id: 'both-agree',
      shows: 'timeline',
      run: 'atOnce',
      at: 'three-of-five',
      jump: true,
      text: 'Here two servers join at once. Three of five have entry 2, and it is not committed: two of the three old members must have it as well.',
      highlight: [{ kind: 'entry', server: 1, index: 2 }],
    },
    {
      id: 'new-decide',
      at: 'new',
      text: 'Once the joint configuration was committed, S1 appended the new configuration. From that moment, three of five were enough for S1.',
      highlight: [{ kind: 'entry', server: 1, index: 3 }],
    },
    {
      id: 'crash-before',
      run: 'crashBefore',
      at: 's1-back',
      jump: true,
      text: 'The leader may crash on the way. Here S1 crashed before anybody else had heard of the change: S2 leads three members, as before.',
      highlight: [{ kind: 'server', server: 2 }],
    },
    {
      id: 'crash-between',
      run: 'crashBetween',
      at: 'finishes',
      jump: true,
      text: 'Here both groups had agreed. S2 leads, finds the change half done and finishes it.',
      highlight: [{ kind: 'server', server: 2 }],
    },
    {
      id: 'crash-late',
      run: 'crashLate',
      at: 's4-leads',
      jump: true,
      text: 'And here S4 had the last entry already. S4 is new, and it leads with three of five votes.',
      highlight: [{ kind: 'server', server: 4 }],
    },
    {
      id: 'leader-leaves',
      run: 'leader',
      at: 'steps-down',
      jump: true,
      text: 'S1 has removed itself. It led until S2 and S3 had the entry that says so, and then stepped down.',
      highlight: [{ kind: 'server', server: 1 }],
    },
    {
      id: 'two-leaders',
      run: 'broken',
      at: 's2-leads',
      jump: true,
      text: 'Now one rule is off: S1 has added S4 and S5 in a single step. S2 has not heard of it and leads term 2 with S3’s vote. S4 asks S1 and S5.',
      highlight: [
        { kind: 'server', server: 2 },
        { kind: 'server', server: 4 },
      ],
      question: {
        text: 'How many leaders will term 2 have?',
        prompt: {
          kind: 'number',
          right: 2,
          unit: '',
          wrong: [
            {
              answer: 1,
              misconception: 'A majority is a majority, whoever the members are.',
              because: 'S2 had two of three, S4 three of five. No server is in both groups.',
            },
          ],
          otherwise: {
            misconception: 'Terms have many leaders, or none.',
            because: 'S2 leads already, and S4 gets three of five votes.',
          },
        },
        hint: 'Have S1 and S5 voted in term 2?',
        until: 'two-leaders',
        observation: {
          text: 'Which server voted for both?',
          answers: [{ text: 'S1.' }, { text: 'S3.' }, { text: 'None.', right: true }],
        },
        because: 'S2 and S3 are two of three. S1, S4 and S5 are three of five. These two majorities do not meet.',
      },
    },
  ],
  quiz: [],
};
