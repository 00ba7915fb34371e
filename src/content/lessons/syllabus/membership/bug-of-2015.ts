import type { Lesson } from '../../types.ts';

export const bugOf2015: Lesson = {
  id: 'bug-of-2015',
  part: 'membership',
  title: 'The bug of 2015',
  goal: 'Say how removing one server at a time could lose a write, and which rule cures that.',
  misconception: 'changing one server at a time is safe, because old and new majorities meet.',
  minutes: 8,
  sections: ['diss. §4.1'],
  teacher:
    'The rule was missing from the dissertation of 2014. Huanchen Zhang and Brandon Amos found that in a class project, and Diego Ongaro announced it in July 2015. ' +
    'Joint consensus does not have this bug. Write S1–4 on the board, and the two changes below it like children of one parent. ' +
    'Each child meets the parent, and the children miss each other. With an odd number of old members they would meet. 8 minutes. Next: A new server.',
  runs: { main: { scenario: 'bug-of-2015' }, cured: { scenario: 'bug-of-2015-cured' } },
  steps: [
    {
      id: 'first-change',
      run: 'main',
      at: 's2-removed',
      jump: true,
      shows: 'logs',
      text: 'Four members, and one change at a time. S1 leads and removes S2. That stands in S1’s log, and nobody else has heard of it: look at which members each server goes by.',
      highlight: [{ kind: 'entry', server: 1, index: 1 }],
    },
    {
      id: 'second-change',
      at: 'x-committed',
      text: 'S2 has won term 2 with S3 and S4. It has removed S1. That change and then x=1 were committed on S2 and S4. The client was told that it is done.',
      highlight: [
        { kind: 'log', server: 2 },
        { kind: 'log', server: 4 },
      ],
      question: {
        text: 'S1 still goes by S1, S3 and S4. It will ask for votes. Whose vote makes it the leader? Click that server.',
        prompt: {
          kind: 'server',
          right: [3],
          wrong: [
            {
              answer: 4,
              misconception: 'Any member will do.',
              because: 'S4’s log ends in term 2, S1’s in term 1. S4 would refuse.',
            },
          ],
          otherwise: {
            misconception: 'A server that has been removed can win no more.',
            because: 'S3 has heard of neither change. It votes for S1, and two of three are enough.',
          },
        },
        hint: 'Who has no entry of term 2?',
        until: 's1-leads-again',
        observation: {
          text: 'Does the new leader have x=1?',
          answers: [{ text: 'Yes.' }, { text: 'No.', right: true }],
        },
        because:
          'S3’s log is empty, so it votes for S1. With two of S1, S3 and S4 the old leader is back, without x=1.',
      },
    },
    {
      id: 'siblings',
      shows: 'timeline',
      text: 'S2 and S4 were a majority of S2, S3 and S4. S1 and S3 are one of S1, S3 and S4. No server is in both. Each change was small, and both came from the same four.',
      highlight: [
        { kind: 'server', server: 1 },
        { kind: 'server', server: 2 },
      ],
    },
    {
      id: 'overwrites',
      shows: 'logs',
      text: 'S1 leads term 3. A client writes x=3 to it, and S1 sends its log to S3 and S4.',
      highlight: [{ kind: 'log', server: 4 }],
      question: {
        text: 'S4’s log is 2 2. Write what it will be then: the term of each entry.',
        prompt: {
          kind: 'log',
          server: 4,
          right: '1 3',
          wrong: [
            {
              answer: '2 2 3',
              misconception: 'A committed entry protects itself.',
              because: 'S4 follows its leader. Rules have to keep a leader without x=1 from winning.',
            },
            {
              answer: '2 2',
              misconception: 'A server refuses to give up what is committed.',
              because: 'S4 follows its leader, and the leader’s log is another one.',
            },
          ],
          otherwise: {
            misconception: 'Logs are merged.',
            because: 'S4’s log becomes the leader’s: its change of term 1, then x=3.',
          },
        },
        hint: 'S1’s log is 1 3.',
        until: 'lost',
        observation: {
          text: 'What is left of x=1?',
          answers: [{ text: 'S2 has it, and nobody follows S2.', right: true }, { text: 'S3 and S4 have it.' }],
        },
        because: 'S1 overwrites both entries of S4. A client was told that x=1 is done, and it is lost.',
      },
    },
    {
      id: 'cure',
      run: 'cured',
      at: 'asked',
      jump: true,
      text: 'The same again with one more rule: a new leader first commits an entry of its own term (MC-5). S2 leads term 2 and is asked to remove S1.',
      highlight: [{ kind: 'entry', server: 2, index: 2 }],
      question: {
        text: 'On how many of the four servers must S2’s entry of term 2 be first?',
        prompt: {
          kind: 'number',
          right: 3,
          unit: '',
          wrong: [
            {
              answer: 2,
              misconception: 'S2 may count by the new members already.',
              because: 'Its change is not in its log yet. There are four members, and two are no majority.',
            },
            {
              answer: 4,
              misconception: 'All members have to hear of the new leader.',
              because: 'A majority is enough.',
            },
          ],
          otherwise: {
            misconception: 'The entry has to be written, not stored by others.',
            because: 'It has to be committed: on three of four servers.',
          },
        },
        hint: 'What is a majority of four?',
        until: 'own-term',
        observation: {
          text: 'What did S2 write right after that?',
          answers: [{ text: 'The new members.', right: true }, { text: 'Nothing.' }],
        },
        because: 'On three of four. Then the entry is committed, and S2 may write the new members.',
      },
    },
    {
      id: 'refused',
      at: 'refused',
      text: 'S1 asks S3 and S4, as before. Both have S2’s entry of term 2, so both refuse. S1’s own change goes nowhere.',
      highlight: [
        { kind: 'entry', server: 3, index: 2 },
        { kind: 'entry', server: 4, index: 2 },
      ],
    },
    {
      id: 'summary',
      text: 'Two leaders changed the same old members, each in its own way. The rule makes the second one first reach a majority of those, and that shuts the first one out.',
    },
  ],
  quiz: ['q19'],
};
