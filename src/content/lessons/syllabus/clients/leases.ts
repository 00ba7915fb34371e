/**
 * Links contain the ids in this lesson, so they can't be renamed. `parted` is the moment when S1 is partitioned, and
 * `stands` when it is paused or stalls. `loyalty` means leader stickiness, which is off in the step `disloyal`.
 */
import type { Lesson } from '../../types.ts';

export const leases: Lesson = {
  id: 'leases',
  topic: 'clients',
  title: 'Leader leases and clock drift',
  goal: 'List the assumptions behind lease reads, and explain what happens when each assumption fails.',
  misconception: 'even with lease reads, an inaccurate clock can affect performance but not correctness.',
  minutes: 8,
  paperSections: ['§8', 'diss. §6.4.1'],
  instructorNotes:
    'Draw one heartbeat with two intervals: the lease, which starts when the leader sends the heartbeat, and ' +
    'the follower’s stickiness period, which starts when the heartbeat arrives. Each failure in this lesson ' +
    'either lengthens the lease or shortens the stickiness period. Leader stickiness is introduced in the ' +
    'lesson “Removed leaders and disruptive servers”. Allow 8 minutes. This is the last lesson on client interaction.',
  runs: {
    accurateClocks: { scenario: 'lease-read' },
    slowLeaderClock: { scenario: 'lease-slow-clock' },
    fastFollowerClocks: { scenario: 'lease-fast-voters' },
    paused: { scenario: 'lease-paused' },
    stalled: { scenario: 'lease-stalled' },
    withoutStickiness: { scenario: 'lease-without-loyalty' },
    restarted: { scenario: 'lease-restarted-voter' },
  },
  steps: [
    {
      id: 'lease',
      startMarker: 'parted',
      text:
        'With leader stickiness, followers ignore RequestVote for 150 ms after a heartbeat. So after a majority ' +
        'replies, S1 expects no other leader for a while: this is its lease (LL-1). All clocks are accurate.',
      slide: {
        headline: 'S1 is partitioned just after renewing its lease',
        caption:
          'A lease is a period in which S1 expects followers to ignore RequestVote after its heartbeat (leader stickiness). All clocks are accurate.',
        introduces: ['lease', 'leader stickiness'],
        focus: { views: ['timeline'], servers: [1, 3], clients: [1] },
        showEventsSinceMarker: 'parted',
      },
      question: {
        text: 'What happens when C1 immediately reads x from S1?',
        prompt: {
          kind: 'choice',
          answers: [
            { text: 'S1 responds safely', right: true },
            {
              text: 'S1 may return a stale value',
              misconception: 'A partitioned leader can be replaced at any time.',
              because:
                'A new leader needs at least one vote from the majority that acknowledged S1’s heartbeat. If the clocks ' +
                'are accurate, those servers ignore RequestVote until after S1’s lease expires.',
            },
            {
              text: 'S1 makes C1 wait',
              misconception: 'Every linearizable read needs its own round of heartbeats.',
              because: 'While its lease is valid, S1 serves reads without contacting any other server (LL-3).',
            },
          ],
        },
        hint: 'How soon can the other servers elect a new leader?',
        playUntilMarker: 'leased',
        because:
          'To allow for clock drift, the lease ends 136 ms after the heartbeat was sent, before the minimum election ' +
          'timeout of 150 ms. No other leader is elected in that time, so S1 serves the read without a round of ' +
          'heartbeats. This is called a lease read (dissertation §6.4.1).',
        answerSlide: {
          headline: 'No leader can be elected during S1’s lease',
          caption:
            'The followers ignore RequestVote until after the lease expires, so S1 can respond without contacting them.',
        },
      },
    },
    {
      id: 'over',
      startMarker: 'expired',
      text:
        'Later, S3 becomes the leader, the write x=2 completes, and C1 reads from S1 again. S1’s lease has ' +
        'expired, so S1 falls back to ReadIndex and does not return a stale value.',
      slide: {
        headline: 'S1’s lease expires before S3 is elected',
        caption:
          'S1 falls back to ReadIndex for the second read. It reaches no majority, so C1 waits instead of getting a stale value.',
        focus: { views: ['timeline'], servers: [1, 3], clients: [2, 1], fields: ['pendingReads'] },
      },
    },
    {
      id: 'slow',
      run: 'slowLeaderClock',
      startMarker: 'x-is-2',
      jumpsToStartMarker: true,
      text:
        'In this run, S1’s clock has been slow since the partition began. About 240 ms have passed, and the write ' +
        'x=2 has completed on S3.',
      slide: {
        headline: 'S1’s clock runs at a quarter of normal speed',
        caption: 'S1’s clock has been slow since the partition began.',
        focus: { views: ['timeline'], servers: [1, 3], clients: [2, 1] },
        showEventsSinceMarker: 'parted',
      },
      question: {
        text: 'Which servers now believe that they hold a lease? Select all that apply.',
        prompt: {
          kind: 'server',
          correctAnswer: [1, 3],
          wrongAnswerFeedback: [
            {
              answer: 3,
              misconception: 'A lease expires at the same instant from every server’s point of view.',
              because:
                'S1 believes that it holds a lease too, because its own clock shows that about 60 ms have passed.',
            },
            {
              answer: 1,
              misconception: 'A new leader waits until the old leader gives up its lease.',
              because:
                'S3 knows nothing about S1’s clock. A majority has acknowledged S3’s AppendEntries RPCs, so S3 holds a lease too.',
            },
          ],
        },
        hint: 'How much time has passed according to S1’s clock?',
        playUntilMarker: 'stale',
        because:
          'The leases of S1 and S3 overlap, so C1 reads the stale value 1 from S1. Every server followed the ' +
          'protocol, but the assumption that clock drift is bounded did not hold.',
        answerSlide: {
          headline: 'A slow clock causes a stale read at S1',
          caption: 'S1 still uses its lease after S3 is elected, so C1 reads x=1 although the write x=2 has completed.',
        },
      },
    },
    {
      id: 'fast',
      run: 'fastFollowerClocks',
      startMarker: 'stale',
      jumpsToStartMarker: true,
      text:
        'In this run, S1’s clock is accurate, but the followers’ clocks run at four times normal speed. Leader ' +
        'stickiness ends too early, so the followers elect a new leader during S1’s lease, and C1 again reads ' +
        'the stale value 1.',
      slide: {
        headline: 'Fast follower clocks also cause a stale read',
        caption:
          'The followers’ clocks end leader stickiness too early, so S2 is elected while S1’s lease is still valid.',
        focus: { views: ['timeline'], servers: [1, 2], clients: [2, 1] },
        showEventsSinceMarker: 'parted',
      },
    },
    {
      id: 'paused',
      run: 'paused',
      startMarker: 'stale',
      jumpsToStartMarker: true,
      text:
        'A clock that stops causes the same problem. In this run, S1 was paused together with its clock, like a ' +
        'suspended virtual machine. When S1 resumed, its lease still appeared valid, so it returned the stale ' +
        'value 1.',
      slide: {
        headline: 'A stopped clock keeps an old lease valid',
        caption:
          'S1 was paused together with its clock, like a suspended virtual machine. When S1 resumes, its lease still appears valid.',
        focus: { views: ['timeline'], servers: [1, 3], clients: [2, 1] },
        showEventsSinceMarker: 'stands',
      },
    },
    {
      id: 'stalled',
      run: 'stalled',
      startMarker: 'expired',
      jumpsToStartMarker: true,
      text:
        'In this run, S1 stalled for the same length of time, but its clock kept running. S1 sees that its ' +
        'lease has expired, so it makes C1 wait. The dissertation lists garbage collection pauses as a threat to ' +
        'leases (§6.4.1). Such a pause is harmless here, because S1’s clock counts it. A clock that the stalled ' +
        'process advances itself would stop, as in the previous run.',
      slide: {
        headline: 'A stall is safe if the lease’s clock counts it',
        caption:
          'S1’s clock keeps running, so S1 sees that its lease has expired. A garbage collection pause is still a threat to a clock that stops with the process.',
        focus: { views: ['timeline'], servers: [1, 3], clients: [2, 1], fields: ['pendingReads'] },
        showEventsSinceMarker: 'stands',
      },
    },
    {
      id: 'disloyal',
      run: 'withoutStickiness',
      startMarker: 'campaigns',
      jumpsToStartMarker: true,
      text:
        'In this run, every clock is accurate. S2’s reply has just renewed the lease. S3 has lost its link to S1 ' +
        'and starts an election.',
      slide: {
        headline: 'S1 uses a lease without leader stickiness',
        caption: 'All clocks are accurate. S3 has lost its link to S1 and starts an election.',
        focus: {
          views: ['timeline'],
          servers: [1, 2, 3],
          clients: [],
          messages: [{ type: 'RequestVote', to: 2 }],
        },
        showEventsSinceMarker: 'campaigns',
      },
      question: {
        text: 'Which servers will be leaders after S3 receives S2’s reply? Select all that apply.',
        prompt: {
          kind: 'server',
          correctAnswer: [1, 3],
          wrongAnswerFeedback: [
            {
              answer: 1,
              misconception: 'A follower that has just heard from the leader does not vote for another server.',
              because:
                'S2 sees a higher term and an up-to-date log, so it grants its vote to S3. Leader stickiness (§6) would prevent that vote, but it is not part of Figure 2, and it is turned off here.',
            },
            {
              answer: 3,
              misconception: 'The old leader steps down as soon as a new leader is elected.',
              because: 'No message from term 2 has reached S1 yet, so S1 still considers itself the leader.',
            },
          ],
        },
        hint: 'Do the rules in Figure 2 of the paper give S2 any reason to deny its vote?',
        playUntilMarker: 's3-leads',
        because:
          'Without leader stickiness, nothing stops S2 from electing S3 during S1’s lease, so the lease is unsafe ' +
          '(LL-2).',
        answerSlide: {
          headline: 'S3 is elected while S1’s lease is still valid',
          caption: 'Without leader stickiness, nothing stops S2 from voting for S3.',
          focus: {
            views: ['timeline'],
            servers: [1, 2, 3],
            clients: [],
            messages: [{ type: 'RequestVote', to: 2 }, { type: 'RequestVoteResponse' }],
          },
        },
      },
    },
    {
      id: 'no-drift',
      startMarker: 'stale',
      text: 'C2 writes x=2 through S3, and C1 then reads the value 1 from S1.',
      slide: {
        headline: 'A stale read occurs without any clock drift',
        caption: 'C2 writes x=2 through S3. S1 still holds its lease, so it returns the old value to C1.',
        focus: { views: ['timeline'], servers: [1, 3], clients: [2, 1] },
      },
    },
    {
      id: 'restarted',
      run: 'restarted',
      startMarker: 'stale',
      jumpsToStartMarker: true,
      text:
        'A follower that restarts forgets when it last heard from the leader. In this run, S2 restarted and ' +
        'immediately voted for S3, which caused another stale read. To keep leases safe, a restarted server must ' +
        'wait 150 ms before it votes (LL-2).',
      slide: {
        headline: 'A restart makes S2 forget the lease',
        caption:
          'S2 restarts and immediately votes for S3 during S1’s lease. To keep leases safe, a restarted server must wait 150 ms before it votes.',
        focus: { views: ['timeline'], servers: [1, 2, 3], clients: [2, 1], fields: ['votedFor'] },
        showEventsSinceMarker: 'restarted',
      },
    },
    {
      id: 'summary',
      run: 'accurateClocks',
      startMarker: 'x-is-2',
      jumpsToStartMarker: true,
      text:
        'A lease saves a round of heartbeats on every read, but it depends on bounded clock drift and on leader ' +
        'stickiness, even across restarts. A leadership transfer, in which the leader tells a follower to start ' +
        'an election, bypasses stickiness, so the leader must first give up its lease (LT-5). ' +
        'ReadIndex depends on none of these assumptions.',
      slide: {
        headline: 'A lease must expire before leader stickiness ends',
        caption:
          'That requires bounded clock drift, and leader stickiness even across restarts. ReadIndex depends on neither assumption.',
        focus: { views: ['timeline'], servers: [1, 3], clients: [] },
        showEventsSinceMarker: 'parted',
      },
    },
  ],
  quizItemIds: ['q16', 'q40'],
};
