import type { Lesson } from '../../types.ts';

export const entry3IsGone: Lesson = {
  id: 'entry-3-is-gone',
  part: 'snapshots',
  title: 'Catching up after log compaction',
  goal: 'Say how a follower catches up when its leader no longer has the entries that it lacks.',
  misconception: 'a leader can send every entry again at any time.',
  minutes: 6,
  sections: ['§7'],
  teacher:
    'Before the network heals, ask where entry 3 is: on S2, and its result in two stores. Then ask what S3 really needs. ' +
    '6 minutes. Next: A snapshot meets a log.',
  runs: { behind: { scenario: 'install-snapshot' } },
  steps: [
    {
      id: 'ten-entries',
      run: 'behind',
      at: 'ten-entries',
      jump: true,
      shows: 'logs',
      text: 'S3 is cut off. Meanwhile ten writes, to a and to b in turn, were committed on S1 and S2.',
      highlight: [{ kind: 'log', server: 3 }],
    },
    {
      id: 'snapshot',
      at: 'snapshot',
      text: 'S1 takes a snapshot up to entry 8. One block stands for eight entries and holds what they have left: a=4 and b=4.',
      highlight: [{ kind: 'log', server: 1 }],
    },
    {
      id: 'entry-3',
      at: 'healed',
      text: 'The network is whole again. S3 has no entry at all, and S1 leads.',
      highlight: [
        { kind: 'log', server: 1 },
        { kind: 'log', server: 3 },
      ],
      question: {
        text: 'Can S1 send entry 3 to S3?',
        prompt: {
          kind: 'choice',
          answers: [
            {
              text: 'Yes',
              detail: 'Entry 3 is committed.',
              misconception: 'A leader can resend any committed entry.',
              because: 'S1 has dropped entry 3. Its log begins with entry 9.',
            },
            { text: 'No', detail: 'It sends its snapshot instead.', right: true },
            {
              text: 'No',
              detail: 'S2 sends the entry.',
              misconception: 'Whoever has an entry sends it.',
              because: 'S2 has entry 3, but a follower sends no entries. S1 sent something in their place.',
            },
            {
              text: 'No',
              detail: 'S3 has to be set up anew.',
              misconception: 'Without the whole history a server cannot take part.',
              because: 'S3 needs what the entries have brought about, not the entries.',
            },
          ],
        },
        hint: 'Look at S1’s log. With which entry does it begin?',
        until: 'first-part',
        observation: {
          text: 'What has S1 sent?',
          answers: [{ text: 'Entry 1.' }, { text: 'A part of its snapshot.', right: true }, { text: 'Entry 9.' }],
        },
        because: 'Entries 1 to 8 are gone from S1’s log. So it sends the snapshot that stands for them (SN-3).',
      },
      claims: [],
    },
    {
      id: 'in-parts',
      text: 'A snapshot can be large, so it travels in parts: here in four. S3 has the first. Its log stays as it is until the last one is there.',
      highlight: [{ kind: 'server', server: 3 }],
    },
    {
      id: 'installed',
      at: 'installed',
      text: 'All four parts have arrived. S3 has a=4 and b=4, as if it had applied eight entries itself. S1’s log ends with entry 10.',
      highlight: [{ kind: 'log', server: 3 }],
      question: {
        text: 'How many entries will S1 send to S3 now?',
        prompt: {
          kind: 'number',
          right: 2,
          unit: 'entries',
          wrong: [
            {
              answer: 10,
              misconception: 'A snapshot is a start, and the entries are needed all the same.',
              because: 'The snapshot stands for entries 1 to 8. Only what follows is missing.',
            },
            {
              answer: 0,
              misconception: 'A snapshot holds all that there is.',
              because: 'It ends with entry 8. Entries 9 and 10 came later.',
            },
          ],
          otherwise: {
            misconception: 'A snapshot ends where the follower’s log ended.',
            because: 'It ends with entry 8, and the log with entry 10.',
          },
        },
        hint: 'With which entry does the snapshot end?',
        until: 'caught-up',
        observation: {
          text: 'What is a in S3’s store now?',
          answers: [{ text: '4.' }, { text: '5.', right: true }],
        },
        because: 'Entries 9 and 10 followed the snapshot as usual. Now S3 has a=5 and b=5, like the others.',
      },
      claims: [],
    },
    {
      id: 'summary',
      text: 'Who lacks entries that are gone gets the result in their place. Then it goes on with entries.',
    },
  ],
  quiz: ['q29'],
};
