import type { Lesson } from '../../types.ts';

export const newLeaderWaits: Lesson = {
  id: 'new-leader-waits',
  part: 'clients',
  title: 'Why a new leader waits',
  goal: 'Say why a leader with every committed entry may still not serve a read.',
  misconception: 'a new leader can serve reads at once, since it has every committed entry.',
  minutes: 5,
  sections: ['§8', 'diss. §6.4'],
  teacher:
    'Keep two things apart: to hold a committed entry, and to know that it is committed. Recall Figure 8 for why S2 may not count copies of x=2. ' +
    '5 minutes. Next: Reading at followers.',
  runs: { early: { scenario: 'new-leader-reads-early' }, waits: { scenario: 'new-leader-waits' } },
  steps: [
    {
      id: 'crash',
      run: 'early',
      at: 'x-is-2',
      jump: true,
      shows: 'logs',
      text: 'S1 does not reach S3. x=2 is committed on S1 and S2, and S1 has told C2 that it is done. Then S1 crashed, before its next heartbeat.',
      highlight: [{ kind: 'entry', server: 2, index: 3 }],
    },
    {
      id: 'elected',
      at: 's2-leads',
      text: 'S2 leads term 2, and holds every committed entry, up to x=2 in entry 3. In this run it begins ReadIndex as soon as a read comes: the rule RI-1 is off.',
      highlight: [{ kind: 'server', server: 2 }],
      claims: ['later-leaders-hold-it'],
      question: {
        text: 'C1 asks S2 for x right now. Click the entry of S2 that becomes the readIndex.',
        prompt: {
          kind: 'entry',
          right: [{ server: 2, index: 2 }],
          otherwise: {
            misconception: 'A new leader knows how much of its log is committed.',
            because: 'It knows what the old leader has told it. S1 crashed before it told S2 about entry 3.',
          },
        },
        hint: 'The readIndex is S2’s commitIndex.',
        until: 'stale',
        observation: {
          text: 'What did C1 get?',
          answers: [{ text: '1.', right: true }, { text: '2.' }, { text: 'No answer.' }],
        },
        because: 'S2’s commitIndex was still 2. S3 confirmed it as leader, and it answered 1, long after x=2 was done.',
      },
    },
    {
      id: 'rule',
      run: 'waits',
      at: 'held',
      jump: true,
      text: 'The same with RI-1 on. The read has reached S2, and S2 holds it back.',
      highlight: [{ kind: 'server', server: 2 }],
      claims: ['commits-older-entries-with-its-own'],
      question: {
        text: 'Click the last entry of S2 that must be on a majority before the read goes on.',
        prompt: {
          kind: 'entry',
          right: [{ server: 2, index: 4 }],
          otherwise: {
            misconception: 'Copies of an older entry tell a new leader that it is committed.',
            because:
              'A leader counts copies for entries of its own term. commitIndex then moves past the older entries too.',
          },
        },
        hint: 'For which entries may a leader count copies?',
        until: 'commits',
        observation: {
          text: 'How did S2’s commitIndex move?',
          answers: [{ text: 'From 2 to 3.' }, { text: 'From 2 to 4.', right: true }, { text: 'Not at all.' }],
        },
        because:
          'Entry 4 is S2’s no-op. Once that is committed, S2’s commitIndex covers all that earlier leaders have committed.',
      },
    },
    {
      id: 'summary',
      at: 'fresh',
      shows: 'timeline',
      text: 'C1 gets 2. ReadIndex waits for three things: a commit in the leader’s term (RI-1), a majority (RI-3), the store (RI-4). The no-op brings that commit even if nobody writes.',
    },
  ],
  quiz: ['q15'],
};
