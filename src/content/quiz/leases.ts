/** What is asked of leases apart from their lessons. */
import type { QuizItem } from './types.ts';

export const leases: readonly QuizItem[] = [
  {
    id: 'q16',
    proof: { run: { scenario: 'lease-without-loyalty' }, at: 'stale' },
    variants: [
      {
        text: 'All clocks are perfect. The leader reads by lease, and followers vote as Figure 2 says. Can a read be stale?',
        answers: [
          {
            text: 'No',
            misconception: 'With perfect clocks a lease is safe.',
            because: 'Clocks measure how long a promise lasts. These voters have made none.',
          },
          {
            text: 'Yes',
            right: true,
            because:
              'A follower may answer a heartbeat and vote for another server a moment later. A lease needs loyal voters (LL-2).',
          },
        ],
      },
      {
        text: 'A lease rests on S2’s answer to a heartbeat. What must S2 do until the lease is over?',
        answers: [
          {
            text: 'Start no election; it may vote',
            misconception: 'An election needs the timers of a majority to run out.',
            because: 'One timer is enough. A server that missed the heartbeat can win with S2’s vote.',
          },
          {
            text: 'Start no election, and grant no vote',
            right: true,
            because: 'A successor needs a vote from the majority that the lease rests on (LL-2).',
          },
          {
            text: 'Stay up',
            misconception: 'A crash of a voter ends the lease.',
            because: 'A server that is down votes for nobody. It must wait after its restart.',
          },
        ],
      },
    ],
  },
  {
    id: 'q40',
    proof: { run: { scenario: 'lease-slow-clock' }, at: 'stale' },
    variants: [
      {
        text: 'Which fault of the leader’s clock can make a lease read stale?',
        answers: [
          {
            text: 'It is an hour ahead, at the right speed',
            misconception: 'Leases need clocks that show the same time.',
            because: 'Each server measures a duration on its own clock.',
          },
          {
            text: 'It runs much too fast',
            misconception: 'Any wrong speed of the leader’s clock is dangerous.',
            because:
              'The lease then ends early, which costs time and does no harm. A fast clock is dangerous at a voter: its loyalty ends early.',
          },
          {
            text: 'It runs much too slowly',
            right: true,
            because: 'On a slow clock the lease outlasts the voters’ loyalty.',
          },
        ],
      },
      {
        text: 'Your servers may be suspended for seconds, and their clocks stop meanwhile. Which reads stay linearizable?',
        answers: [
          {
            text: 'Those by ReadIndex',
            right: true,
            because: 'ReadIndex asks a majority after each read has come. It relies on no clock.',
          },
          {
            text: 'Those by ReadIndex and those by lease',
            misconception: 'A leader notices that it has been suspended.',
            because: 'By its clock no time has passed, so it trusts a lease that is over.',
          },
          {
            text: 'Neither',
            misconception: 'Every read without an entry relies on clocks.',
            because: 'ReadIndex relies on the order of messages, not on time.',
          },
        ],
      },
    ],
  },
];
