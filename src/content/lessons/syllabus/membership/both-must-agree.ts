import type { Lesson } from '../../types.ts';

export const bothMustAgree: Lesson = {
  id: 'both-must-agree',
  part: 'membership',
  title: 'Joint consensus',
  goal: 'Say at each moment of a change who must agree, also when the leader crashes.',
  misconception: 'while the members change, a majority of all servers decides.',
  minutes: 8,
  sections: ['§6', 'diss. §4.3'],
  teacher:
    'This is Figure 11, joint consensus. Write three lines on the board: the old ones, both, the new ones. Ask “Who must agree now?” at each step. ' +
    'The crashes show that no line has a gap: somebody can go on from each. 8 minutes. Next: The bug of 2015.',
  runs: {
    main: { scenario: 'other-members' },
    late: { scenario: 'figure-11-crash-after' },
    early: { scenario: 'figure-11-crash-before' },
  },
  steps: [
    {
      id: 'both',
      run: 'main',
      at: 'both',
      jump: true,
      shows: 'logs',
      text: 'S3, S4 and S5 are to take over from S1, S2 and S3. The new ones have caught up. Look at entry 2: S1 has written both groups. Whoever has that entry needs both to agree.',
      highlight: [{ kind: 'entry', server: 1, index: 2 }],
    },
    {
      id: 'three-of-five',
      at: 'three-of-five',
      text: 'S1, S2 and S3 have entry 2. That is three of the five servers.',
      highlight: [{ kind: 'entry', server: 3, index: 2 }],
      question: {
        text: 'How many more servers must store entry 2 before it is committed?',
        prompt: {
          kind: 'number',
          right: 1,
          unit: '',
          wrong: [
            {
              answer: 0,
              misconception: 'A majority of all servers decides.',
              because: 'All three old servers have the entry, but just one of the three new servers does: S3.',
            },
          ],
          otherwise: {
            misconception: 'Every new server has to store the entry.',
            because:
              'A majority of each configuration is enough. S3 and either S4 or S5 are a majority of {S3, S4, S5}.',
          },
        },
        hint: 'Count the new members by themselves: S3, S4 and S5.',
        until: 'agreed',
        observation: {
          text: 'What did S1 do as soon as S4 had the entry?',
          answers: [{ text: 'It stepped down.' }, { text: 'It wrote the new members alone.', right: true }],
        },
        because:
          'With S4 two of the three new members have it. Both groups agree, and S1 takes the second step (JC-2).',
      },
    },
    {
      id: 'not-a-member',
      at: 'one-of-three',
      text: 'Entry 3 names S3, S4 and S5 alone. S1 and S4 have it. S1 still leads.',
      highlight: [{ kind: 'entry', server: 1, index: 3 }],
      question: {
        text: 'How many of the three members have entry 3?',
        prompt: {
          kind: 'number',
          right: 1,
          unit: '',
          wrong: [
            {
              answer: 2,
              misconception: 'The leader’s own copy counts in any case.',
              because: 'S1 is no member by entry 3. Its copy counts for nothing, though it leads.',
            },
          ],
          otherwise: {
            misconception: 'All that have been sent an entry have it.',
            because: 'S1 and S4 have stored it, and S1 is no member any more.',
          },
        },
        hint: 'Is S1 a member by entry 3?',
        until: 's1-leaves',
        observation: {
          text: 'What did S1 do when S5 had the entry, too?',
          answers: [{ text: 'It led on.' }, { text: 'It stepped down.', right: true }],
        },
        because:
          'S4 alone. With S5 it was two of three: committed. The change was through, and S1 stepped down (MC-9).',
      },
    },
    {
      id: 'leader-crashes',
      run: 'late',
      at: 'crashed',
      jump: true,
      text: 'Now three servers become five at once, and both groups have agreed to that. S1 has written the new members alone, and crashes before anybody else has that. S2 asks S4 and S5 for their votes.',
      highlight: [{ kind: 'server', server: 2 }],
      question: {
        text: 'With its own vote S2 has three of five. Does it lead?',
        prompt: {
          kind: 'choice',
          answers: [
            {
              text: 'Yes',
              detail: 'Three of five are a majority.',
              misconception: 'Two majorities are for entries, not for elections.',
              because: 'They are for both. Of the three old members S2 has its own vote alone.',
            },
            { text: 'No', detail: 'It needs one more old member.', right: true },
          ],
        },
        hint: 'Count the old members by themselves: S1, S2 and S3.',
        until: 'not-yet',
        observation: {
          text: 'What is S2 now?',
          answers: [{ text: 'A candidate.', right: true }, { text: 'The leader.' }],
        },
        because: 'It has three of the five new members, and one of the three old ones. It needs S3’s vote, too.',
      },
    },
    {
      id: 'finishes',
      at: 'finishes',
      text: 'With S3’s vote S2 leads. It finds the change half done in its log and finishes it: entry 4 names the five new members alone.',
      highlight: [{ kind: 'entry', server: 2, index: 4 }],
    },
    {
      id: 'earlier',
      run: 'early',
      at: 's1-back',
      jump: true,
      text: 'Here S1 crashed earlier, when nobody else had heard of the change. S2 leads three members, as before. S1 is back and still has the change as its entry 2.',
      highlight: [{ kind: 'entry', server: 1, index: 2 }],
      question: {
        text: 'Write S1’s log when it has followed S2: the term of each entry.',
        prompt: {
          kind: 'log',
          server: 1,
          right: '1 2',
          wrong: [
            {
              answer: '1 1',
              misconception: 'A change of the members stays in the log.',
              because: 'It is an entry like any other. S2’s entry 2 takes its place.',
            },
            {
              answer: '1 1 2',
              misconception: 'The logs are joined.',
              because: 'At each index stands one entry, and it is the leader’s.',
            },
          ],
          otherwise: {
            misconception: 'A change of the members is kept apart from other entries.',
            because: 'It is an entry like any other, and S2’s log has another entry 2.',
          },
        },
        hint: 'S2’s log is 1 2.',
        until: 'undone',
        observation: {
          text: 'How many members does S1 go by now?',
          answers: [{ text: 'Three.', right: true }, { text: 'Five.' }],
        },
        because: 'S2’s entry takes the place of the change. With it go the new members: S1 goes by three again (MC-2).',
      },
    },
    {
      id: 'summary',
      text: 'First the old configuration decides, then both, then the new one. After a crash, the next leader either overwrites the change or finishes it. Keep the old servers running until the new configuration is committed: an election may still need them.',
    },
  ],
  quiz: ['q20'],
};
