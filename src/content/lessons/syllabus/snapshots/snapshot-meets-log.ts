import type { Lesson } from '../../types.ts';

export const snapshotMeetsLog: Lesson = {
  id: 'snapshot-meets-log',
  part: 'snapshots',
  title: 'A snapshot meets a log',
  goal: 'Say what becomes of a follower’s own entries when a snapshot arrives.',
  misconception: 'a snapshot takes the place of whatever a follower has.',
  minutes: 7,
  sections: ['§7'],
  teacher:
    'Three cases: the log conflicts, the log goes further, the snapshot is old. Let the class say before each what could go wrong. ' +
    'In the second the rule protects entries that a majority rests on. 7 minutes.',
  runs: {
    conflict: { scenario: 'snapshot-replaces-log' },
    further: { scenario: 'snapshot-keeps-suffix' },
    late: { scenario: 'late-snapshot' },
  },
  steps: [
    {
      id: 'conflict',
      run: 'conflict',
      at: 'healed',
      jump: true,
      shows: 'logs',
      text: 'S3 was cut off as leader of term 1, and has taken three writes since: entries 5 to 7. S1 leads term 2 and has a snapshot of eight entries. The network is whole again, and S1 will send it.',
      highlight: [
        { kind: 'log', server: 1 },
        { kind: 'log', server: 3 },
      ],
      question: {
        text: 'How many of its own seven entries will S3’s log still hold?',
        prompt: {
          kind: 'number',
          right: 0,
          unit: 'entries',
          wrong: [
            {
              answer: 3,
              misconception: 'What a follower has taken itself stays behind the snapshot.',
              because: 'The snapshot covers indexes 1 to 8, and entries 5 to 7 among them. They were not committed.',
            },
            {
              answer: 4,
              misconception: 'What agrees stays in the log.',
              because: 'Entries 1 to 4 agree, but the snapshot holds their result. The log does not need them.',
            },
            {
              answer: 7,
              misconception: 'A snapshot is added to what is there.',
              because: 'Entries 5 to 7 conflict with what was committed. They have to go.',
            },
          ],
          otherwise: {
            misconception: 'S3 and S1 agree on what stays.',
            because:
              'The snapshot stands for all that S3 has, and S3’s log does not match it at entry 8. So all of it goes.',
          },
        },
        hint: 'How far does the snapshot go, and how far does S3’s log?',
        until: 'installed',
        observation: {
          text: 'What is a in S3’s store now?',
          answers: [{ text: '9, from S3’s own entries.' }, { text: '4, from S1’s snapshot.', right: true }],
        },
        because: 'S3’s log does not match the snapshot, so all of it goes (SN-8). Nothing is lost that was committed.',
      },
      speakerNotes: 'Compare with Back from isolation: there the entries were replaced one by one.',
    },
    {
      id: 'further',
      run: 'further',
      at: 'on-its-way',
      jump: true,
      text: 'Another run. S3 has stored five entries, but its answer is late. S1 takes S3 for empty and sends it a snapshot of entries 1 to 3.',
      highlight: [
        { kind: 'log', server: 1 },
        { kind: 'log', server: 3 },
      ],
      question: {
        text: 'What becomes of entries 4 and 5 in S3’s log?',
        prompt: {
          kind: 'choice',
          answers: [
            {
              text: 'They go',
              detail: 'The snapshot takes the place of the log.',
              misconception: 'A snapshot takes the place of the whole log.',
              because: 'S3 has answered that it holds five entries. The leader may count on that answer.',
            },
            { text: 'They stay', detail: 'Nothing speaks against them.', right: true },
            {
              text: 'They go and come again',
              detail: 'S1 sends them after the snapshot.',
              misconception: 'What can be sent again can be dropped.',
              because: 'S1 can crash before it sends them. Then nobody who is up would have them.',
            },
          ],
        },
        hint: 'Does S3’s log hold the last entry that the snapshot stands for?',
        until: 'kept',
        observation: {
          text: 'How many entries has S3 applied now?',
          answers: [{ text: 'None.' }, { text: 'Three.', right: true }, { text: 'Five.' }],
        },
        because:
          'S3 has entry 3, so it keeps the entries after it (SN-7). The paper deletes entries 1 to 3 here. This simulator uses a variant: S3 applies them and keeps them until its own next snapshot.',
      },
    },
    {
      id: 'why-it-matters',
      at: 's3-leads',
      text: 'That mattered. S3’s response arrived, and S1 counted it to advance commitIndex to 5. Then S1 crashed. S3 was the last running server with entries 4 and 5, and now it leads.',
      highlight: [{ kind: 'log', server: 3 }],
    },
    {
      id: 'late',
      run: 'late',
      at: 'own-snapshot',
      jump: true,
      text: 'A third run. The network has doubled each part of an old snapshot, with a=1 and b=1. S3 has long had four entries applied: a=2 and b=2. Now the copies arrive, all four parts.',
      highlight: [{ kind: 'server', server: 3 }],
      question: {
        text: 'What will b be in S3’s store?',
        prompt: {
          kind: 'number',
          right: 2,
          unit: '',
          wrong: [
            {
              answer: 1,
              misconception: 'What arrives last is the newest.',
              because: 'Messages can come late. S3’s commitIndex is past the end of this snapshot, so S3 ignores it.',
            },
          ],
          otherwise: {
            misconception: 'Two snapshots are added up.',
            because: 'S3 leaves the old one aside, so its store stays as it is.',
          },
        },
        hint: 'How far does the old snapshot go, and what is S3’s commitIndex?',
        until: 'left-aside',
        observation: {
          text: 'What did S3 answer to the old parts?',
          answers: [
            { text: 'That it has all that already.', right: true },
            { text: 'That it wants the next part.' },
            { text: 'Nothing.' },
          ],
        },
        because: 'S3’s commitIndex is 4, and the snapshot ends with entry 2. So S3 ignores it (SN-6).',
      },
    },
    {
      id: 'summary',
      text: 'If the log lacks the snapshot’s last entry, the snapshot replaces the whole log. Otherwise, the paper (§7) deletes the covered entries and keeps the rest. A follower ignores a snapshot that ends at or before its commitIndex.',
    },
  ],
  quiz: ['q30'],
};
