import type { Lesson } from '../../types.ts';

export const leases: Lesson = {
  id: 'leases',
  part: 'clients',
  title: 'Leases and clocks',
  goal: 'Name what a lease read relies on, and say what happens when that fails.',
  misconception: 'a wrong clock can slow Raft down, but not make it give a wrong answer.',
  minutes: 8,
  sections: ['§8', 'diss. §6.4.1'],
  teacher:
    'Draw one heartbeat with two bars: the lease from its sending, the voter’s loyalty from its arrival. Each failure stretches the first or shortens the second. ' +
    'Loyal voters come from A leader that hears nobody. 8 minutes. This is the last lesson of the part.',
  runs: {
    good: { scenario: 'lease-read' },
    slow: { scenario: 'lease-slow-clock' },
    fast: { scenario: 'lease-fast-voters' },
    paused: { scenario: 'lease-paused' },
    stalled: { scenario: 'lease-stalled' },
    disloyal: { scenario: 'lease-without-loyalty' },
    restarted: { scenario: 'lease-restarted-voter' },
  },
  steps: [
    {
      id: 'lease',
      run: 'good',
      at: 'parted',
      jump: true,
      text: 'A loyal voter ignores candidates for 150 ms after a heartbeat. So a heartbeat that a majority answers gives the leader a lease: 136 ms from its sending, to allow for drift (LL-1). S1 has renewed its lease, and is cut off just now.',
      question: {
        text: 'C1 asks S1 for x at once. What happens?',
        prompt: {
          kind: 'choice',
          answers: [
            { text: 'S1 answers, and that is safe', right: true },
            {
              text: 'S1 answers, and risks a stale value',
              misconception: 'A leader that is cut off may be replaced at any moment.',
              because:
                'A successor needs a vote from the majority that has answered S1. With right clocks, their loyalty outlasts the lease.',
            },
            {
              text: 'C1 has to wait',
              misconception: 'Every safe read needs its own round of heartbeats.',
              because: 'Within its lease S1 asks nobody (LL-3).',
            },
          ],
        },
        hint: 'How soon can the others elect a leader?',
        until: 'leased',
        observation: {
          text: 'Who led on the other side when S1 answered?',
          answers: [{ text: 'S3.' }, { text: 'Nobody.', right: true }],
        },
        because:
          'While the lease holds, nobody else is elected. So S1 answers from its store, and saves the round of heartbeats.',
      },
    },
    {
      id: 'over',
      at: 'expired',
      text: 'Later S3 leads, x=2 is done, and C1 asks S1 again. By now the lease is over. S1 falls back on ReadIndex, and gives no stale answer.',
    },
    {
      id: 'slow',
      run: 'slow',
      at: 'x-is-2',
      jump: true,
      text: 'The same, but since the cut S1’s clock runs at a quarter of the right speed. About 240 ms have passed, and x=2 is done at S3.',
      question: {
        text: 'Click every server that now believes it holds a lease.',
        prompt: {
          kind: 'server',
          right: [1, 3],
          wrong: [
            {
              answer: 3,
              misconception: 'A lease ends at the same moment for everybody.',
              because: 'S1 has no clock but its own. On that one about 60 ms have passed.',
            },
            {
              answer: 1,
              misconception: 'A new leader waits until the old one gives up its lease.',
              because: 'S3 knows nothing of S1’s clock. A majority has answered it, so it has a lease.',
            },
          ],
          otherwise: {
            misconception: 'Followers hold leases too.',
            because: 'A lease belongs to a leader. S1 and S3 each count theirs on their own clock.',
          },
        },
        hint: 'How much time has passed for S1?',
        until: 'stale',
        observation: {
          text: 'C1 has asked S1. What did it get?',
          answers: [{ text: '1.', right: true }, { text: '2.' }, { text: 'No answer.' }],
        },
        because:
          'Two leases overlap, and C1 reads a stale 1 at S1. No rule is broken, but the assumption about clocks is.',
      },
    },
    {
      id: 'fast',
      run: 'fast',
      at: 'stale',
      jump: true,
      text: 'Here S1’s clock is right, but those of its voters run four times too fast. Their loyalty ends early, they elect a leader within S1’s lease, and C1 reads a stale 1 again.',
    },
    {
      id: 'paused',
      run: 'paused',
      at: 'stale',
      jump: true,
      text: 'A clock that stops does the same harm. Here S1 was paused with its clock, like a suspended virtual machine. It woke up, trusted its lease, and answered 1.',
    },
    {
      id: 'stalled',
      run: 'stalled',
      at: 'expired',
      jump: true,
      text: 'Here S1 stood still for as long, but its clock ran on, as in a garbage collection. It sees that the lease is over, and C1 waits.',
    },
    {
      id: 'disloyal',
      run: 'disloyal',
      at: 'campaigns',
      jump: true,
      text: 'Now all clocks are right, but voters are not loyal, and S1 uses a lease all the same. S2 has just renewed it. S3 is cut off from S1, and starts an election.',
      highlight: [{ kind: 'server', server: 2 }],
      question: {
        text: 'Click every server that will be a leader when S3 has S2’s answer.',
        prompt: {
          kind: 'server',
          right: [1, 3],
          wrong: [
            {
              answer: 1,
              misconception: 'A follower that has just heard its leader votes for nobody else.',
              because:
                'That is leader stickiness. The paper adds it in §6, but it is not in Figure 2, and it is off here. S2 sees a higher term and an up-to-date log.',
            },
            {
              answer: 3,
              misconception: 'The old leader steps down when a new one is elected.',
              because: 'Nobody has told S1 yet.',
            },
          ],
          otherwise: {
            misconception: 'A server can lead without having asked for votes.',
            because: 'S2 is no candidate. It votes for S3, and S1 does not hear of it yet.',
          },
        },
        hint: 'Does Figure 2 give S2 a reason to refuse?',
        until: 's3-leads',
        observation: {
          text: 'What did S2 do?',
          answers: [{ text: 'It voted for S3.', right: true }, { text: 'It ignored S3.' }],
        },
        because: 'S3 is elected within S1’s lease. A lease is worth nothing without the voters’ promise (LL-2).',
      },
    },
    {
      id: 'no-drift',
      at: 'stale',
      text: 'C2 writes x=2 at S3, and then C1 reads 1 at S1: a stale read without any drift.',
    },
    {
      id: 'restarted',
      run: 'restarted',
      at: 'stale',
      jump: true,
      text: 'A loyal voter forgets its promise when it restarts. Here S2 has restarted and voted at once, with the same result. So LL-2 makes it wait for 150 ms first.',
      highlight: [{ kind: 'server', server: 2 }],
    },
    {
      id: 'summary',
      text: 'A lease saves a round of heartbeats for each read. It relies on clocks that keep pace, and on voters that stay loyal, across restarts too. They do vote for a successor that the leader names, so it gives up its lease before it hands over (LT-5). ReadIndex relies on none of this.',
    },
  ],
  quiz: ['q16', 'q40'],
};
