import type { Lesson } from '../../types.ts';

export const askAMajority: Lesson = {
  id: 'ask-a-majority',
  part: 'clients',
  title: 'Ask a majority first',
  goal: 'Say how the log and ReadIndex each prevent a stale read, and what they cost.',
  misconception: 'a safe read has to go through the log.',
  minutes: 7,
  sections: ['§8', 'diss. §6.4'],
  teacher:
    'Begin a table on the board: way of reading, messages, disk writes, what it relies on. The lessons on followers and leases add rows. ' +
    'Ask what C1 would prefer: an old answer or none. 7 minutes. Next: Why a new leader waits.',
  runs: {
    log: { scenario: 'read-through-log' },
    readIndex: { scenario: 'read-index' },
    unconfirmed: { scenario: 'read-unconfirmed' },
  },
  steps: [
    {
      id: 'log',
      run: 'log',
      at: 'x-is-2',
      jump: true,
      text: 'Again S1 is cut off with S2, and x=2 is done at S3. A first cure: a read becomes an entry, like a write. It is answered when that entry is applied.',
      highlight: [
        { kind: 'server', server: 1 },
        { kind: 'server', server: 3 },
      ],
      question: {
        text: 'C1 will ask S1 for x, and C2 will ask S3. Click each leader that answers while the network is split.',
        prompt: {
          kind: 'server',
          right: [3],
          wrong: [
            {
              answer: [1, 3],
              misconception: 'A read changes nothing, so it needs no majority.',
              because: 'As an entry it must be committed. S1 brings it to two of five servers.',
            },
          ],
          otherwise: {
            misconception: 'Any server that has the value can answer.',
            because:
              'The answer comes from a leader that commits the entry. S3 has a majority for that, and S1 has none.',
          },
        },
        hint: 'Who can commit an entry?',
        until: 'served',
        observation: {
          text: 'What became of C1’s read?',
          answers: [
            { text: 'It returned 1.' },
            { text: 'It is in two logs, and C1 waits.', right: true },
            { text: 'S1 refused it.' },
          ],
        },
        because:
          'S3’s read entry is committed, and S3 answers 2. S1 gives no answer, and so no wrong one. But each read costs an entry on disk.',
      },
    },
    {
      id: 'read-index',
      run: 'readIndex',
      at: 'noted',
      jump: true,
      text: 'A cheaper cure is ReadIndex. C1’s read has just reached S1. S1 notes its commitIndex as the readIndex (RI-2), and sends heartbeats. If a majority accepts them, S1 had no successor when the read came (RI-3).',
      highlight: [{ kind: 'server', server: 1 }],
      question: {
        text: 'What does C1 get while the network is split?',
        prompt: {
          kind: 'choice',
          answers: [
            {
              text: 'The old value, once S2 has answered',
              misconception: 'One witness is enough.',
              because: 'The other three have elected S3 without S2. It takes a majority to rule that out.',
            },
            {
              text: 'A hint that S3 leads',
              misconception: 'The others will refuse the heartbeats, and so warn S1.',
              because: 'The heartbeats are lost at the cut. S1 hears no refusal.',
            },
            { text: 'No answer', right: true },
          ],
        },
        hint: 'Whom does S1 reach?',
        until: 'waits',
        observation: {
          text: 'Who has answered S1?',
          answers: [{ text: 'Nobody.' }, { text: 'S2 alone.', right: true }, { text: 'All four.' }],
        },
        because:
          'S1 and S2 are two of five, so the read waits. Any third server would be one of S3’s voters, and would refuse.',
      },
    },
    {
      id: 'cost',
      shows: 'logs',
      text: 'Now C2 asks S3, whose log has four entries.',
      highlight: [{ kind: 'server', server: 3 }],
      question: {
        text: 'Write S3’s log as it will be when C2 has its answer.',
        prompt: {
          kind: 'log',
          server: 3,
          right: '1 1 2 2',
          wrong: [
            {
              answer: '1 1 2 2 2',
              misconception: 'A safe read needs an entry.',
              because: 'The entry served to prove that the leader still leads. Heartbeats prove that too.',
            },
          ],
          otherwise: { misconception: 'A read changes the log.', because: 'ReadIndex adds no entry and removes none.' },
        },
        hint: 'What does a heartbeat carry?',
        until: 'served',
        observation: {
          text: 'What did S3 wait for?',
          answers: [
            { text: 'Answers from S4 and S5.', right: true },
            { text: 'An answer from S1.' },
            { text: 'Nothing.' },
          ],
        },
        because: 'One round of heartbeats, and no entry. S3 has applied up to its readIndex (RI-4), so it answers 2.',
      },
    },
    {
      id: 'healed',
      at: 'fresh',
      shows: 'timeline',
      text: 'The network heals. S1 steps down and sends C1 to S3, where it gets 2. C1 has waited long, but the history is linearizable.',
    },
    {
      id: 'without',
      run: 'unconfirmed',
      at: 'stale',
      jump: true,
      text: 'The same with RI-3 off: S1 skips the heartbeats, and the stale read is back. Nothing in S1’s own state shows that it has been replaced.',
      highlight: [{ kind: 'server', server: 1 }],
    },
    {
      id: 'summary',
      text: 'Both cures hear from a majority after the read has come. Answers to earlier heartbeats would not do: an election may have followed them. Neither cure relies on a clock.',
    },
  ],
  quiz: ['q36'],
};
