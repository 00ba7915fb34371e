import type { Lesson } from '../../types.ts';

export const whatMayGo: Lesson = {
  id: 'what-may-go',
  part: 'snapshots',
  title: 'What a server may forget',
  goal: 'Say which entries a server may drop, and who has to agree.',
  misconception: 'the leader decides when entries are dropped, for all at once.',
  minutes: 5,
  sections: ['§7', 'diss. §5.1'],
  teacher:
    'Begin with the disk: ten writes a second are 315 million entries a year, for a store that may hold ten values. ' +
    'Three logs of different length and one store are the point. 5 minutes. Next: Catching up after log compaction.',
  runs: { own: { scenario: 'own-snapshots' } },
  steps: [
    {
      id: 'four-applied',
      run: 'own',
      at: 'four-applied',
      jump: true,
      shows: 'logs',
      text: 'Each write makes every log longer, and one day a disk is full. Here all three servers have applied four entries: a=2 and b=2. But their key-value stores are in memory, so a restart still needs the log.',
      highlight: [
        { kind: 'log', server: 1 },
        { kind: 'log', server: 2 },
        { kind: 'log', server: 3 },
      ],
    },
    {
      id: 'which-entries',
      at: 'five-stored',
      text: 'S3 has stored entry 5, a=3, and has not applied it yet. Now S3 takes a snapshot: it writes its key-value store to disk. Then it discards the entries that the snapshot covers.',
      highlight: [{ kind: 'log', server: 3 }],
      question: {
        text: 'Click the last entry that S3 may drop.',
        prompt: {
          kind: 'entry',
          right: [{ server: 3, index: 4 }],
          otherwise: {
            misconception: 'What is stored can be dropped, or what the leader has dropped.',
            because:
              'S3 can discard an entry once a snapshot on disk includes its result. The snapshot includes the applied entries, 1 to 4.',
          },
        },
        hint: 'The result of which entries is in S3’s store?',
        until: 's3-snapshot',
        observation: {
          text: 'What did S1 and S2 drop?',
          answers: [{ text: 'The same entries.' }, { text: 'Nothing.', right: true }],
        },
        because:
          'The snapshot covers the four applied entries (SN-1). It is on disk, with lastIncludedIndex and lastIncludedTerm, so S3 can discard them (SN-2). Entry 5 stays in the log.',
      },
      speakerNotes: 'Whoever clicks entry 5: ask what a is in S3’s store. It is 2, so a=3 would be lost.',
    },
    {
      id: 'own-snapshot',
      text: 'S3’s log now begins with a block that stands for entries 1 to 4. The other two logs are as before. S3 has asked nobody.',
      highlight: [{ kind: 'log', server: 3 }],
    },
    {
      id: 'sent-again',
      at: 'healed',
      text: 'S1 has not heard S3 for a while. It does not know how much S3 has, so it will send entries 3 to 5 once more.',
      highlight: [
        { kind: 'log', server: 1 },
        { kind: 'log', server: 3 },
      ],
      question: {
        text: 'S3 no longer has entries 3 and 4. What will it answer?',
        prompt: {
          kind: 'choice',
          answers: [
            {
              text: 'That the logs do not match',
              detail: 'There is nothing to compare with.',
              misconception: 'What is not in the log does not match.',
              because: 'The snapshot stands for what was committed. The leader’s entries there are the same (SN-9).',
            },
            { text: 'That it has all five', detail: 'Its snapshot covers the rest.', right: true },
            {
              text: 'That it needs a snapshot',
              detail: 'Entries are missing.',
              misconception: 'A server without an entry lacks what the entry has done.',
              because: 'S3 lacks nothing: the results of entries 3 and 4 are in its snapshot.',
            },
          ],
        },
        hint: 'Does S3 lack anything that these entries have brought about?',
        until: 's1-knows',
        observation: {
          text: 'What is S1’s commitIndex now?',
          answers: [{ text: '4.' }, { text: '5.', right: true }],
        },
        because:
          'What a snapshot covers is committed, so it matches. S3 has entry 5 as well, so S1 advances commitIndex to 5.',
      },
    },
    {
      id: 'summary',
      at: 'end',
      text: 'A server can discard applied entries once a snapshot of them is on disk. Each server takes its own snapshots, at any time. Logs then differ in length, and the stores are equal.',
    },
  ],
  quiz: ['q28'],
};
