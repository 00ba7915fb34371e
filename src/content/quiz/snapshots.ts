/** What is asked of snapshots apart from their lessons. */
import type { QuizItem } from './types.ts';

export const snapshots: readonly QuizItem[] = [
  {
    id: 'q28',
    proof: { run: { scenario: 'own-snapshots' }, at: 's3-snapshot' },
    variants: [
      {
        text: 'A follower has stored 90 entries and applied 70. Its leader has a snapshot of 50. Up to which entry may the follower take one?',
        answers: [
          {
            text: 'Entry 50',
            misconception: 'The leader decides how far logs are cut.',
            because: 'Each server takes its own snapshots. It needs nobody’s leave.',
          },
          {
            text: 'Entry 70',
            right: true,
            because: 'A snapshot writes the applied state to disk, so it can cover entries up to lastApplied.',
          },
          {
            text: 'Entry 90',
            misconception: 'What is stored can be dropped.',
            because: 'The result of entries 71 to 90 is not in its store yet. It would be lost.',
          },
        ],
      },
      {
        text: 'S2 leads, and its commitIndex is 40. S4 has stored 45 entries and applied 38. How many may S4 drop for a snapshot?',
        answers: [
          {
            text: '45',
            misconception: 'What is stored can be dropped.',
            because: 'S4 has not applied the last seven. Their result would be lost.',
          },
          {
            text: '40',
            misconception: 'Every server has applied every committed entry.',
            because: 'S4 has not applied entries 39 and 40 yet.',
          },
          {
            text: '38',
            right: true,
            because: 'S4 has applied 38 entries. Once a snapshot of that state is on disk, S4 can discard them.',
          },
        ],
      },
    ],
  },
  {
    id: 'q29',
    proof: { run: { scenario: 'install-snapshot' }, at: 'installed' },
    variants: [
      {
        text: 'After a snapshot a leader’s log begins with entry 501. A follower has 100 entries. What does the leader send?',
        answers: [
          {
            text: 'Entries 101 to 500, which it asks of another follower',
            misconception: 'A follower needs every entry.',
            because: 'It needs what they have brought about. The snapshot holds that.',
          },
          {
            text: 'Entries from 501 on',
            misconception: 'A log may have a gap.',
            because: 'Entry 501 fits behind entry 500, which the follower does not have.',
          },
          {
            text: 'The snapshot, and then entries from 501 on',
            right: true,
            because: 'The snapshot takes the place of entries 1 to 500. What follows is sent as usual.',
          },
        ],
      },
      {
        text: 'A server was down for a day, and its log ends with entry 2000. The leader’s snapshot ends with entry 9000, its log with 9100. What does the server get?',
        answers: [
          {
            text: 'The snapshot and 100 entries',
            right: true,
            because: 'The snapshot stands for entries 1 to 9000. The log has 100 more.',
          },
          {
            text: '7100 entries',
            misconception: 'A leader can send every entry again.',
            because: 'Entries up to 9000 are gone from its log.',
          },
          {
            text: 'The snapshot and 7100 entries',
            misconception: 'A snapshot goes on where the follower’s log ends.',
            because: 'It stands for all entries from 1 to 9000.',
          },
        ],
      },
    ],
  },
  {
    id: 'q30',
    proof: { run: { scenario: 'snapshot-keeps-suffix' }, at: 'kept' },
    variants: [
      {
        text: 'A follower holds entries 1 to 20, the same as its leader. A snapshot of 1 to 15 arrives, because its answer was late. What becomes of entries 16 to 20?',
        answers: [
          {
            text: 'They go: the snapshot takes the place of the log',
            misconception: 'A snapshot takes the place of the whole log.',
            because: 'The late answer says that the follower has them. The leader may count on it.',
          },
          {
            text: 'They stay',
            right: true,
            because:
              'The log has the snapshot’s last entry. So the paper deletes entries 1 to 15 and keeps entries 16 to 20.',
          },
          {
            text: 'They go, unless they are committed',
            misconception: 'What is not committed may be dropped at will.',
            because: 'An entry gets committed because servers keep what they have confirmed.',
          },
        ],
      },
      {
        text: 'S5 has confirmed entries 31 to 33. Before that answer arrives, the leader sends it a snapshot up to entry 30. May S5 drop entries 31 to 33?',
        answers: [
          {
            text: 'Yes, the leader sends them again',
            misconception: 'What can be sent again can be dropped.',
            because: 'The leader may crash before that, with S5’s answer counted already.',
          },
          {
            text: 'Yes, a snapshot is newer than a log',
            misconception: 'What arrives last is the newest.',
            because: 'This snapshot ends where S5 has long been.',
          },
          {
            text: 'No, the leader may count them',
            right: true,
            because: 'S5 has said that it holds them. A majority may rest on that.',
          },
        ],
      },
    ],
  },
];
