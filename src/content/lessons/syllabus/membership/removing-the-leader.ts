import type { Lesson } from '../../types.ts';

/** `restless` labels the point in the scenario at which the removed server keeps starting elections. */
export const removingTheLeader: Lesson = {
  id: 'removing-the-leader',
  topic: 'membership',
  title: 'Removed leaders and disruptive servers',
  goal: 'Explain when a leader steps down after removing itself, and how a removed server can disrupt the cluster.',
  misconception: 'a server stops participating as soon as it is removed.',
  minutes: 7,
  paperSections: ['§6', 'diss. §4.2.2', 'diss. §4.2.3'],
  instructorNotes:
    'Ask which server could complete the membership change if S1 stepped down immediately. ' +
    'Then ask how a removed follower finds out that it has been removed. ' +
    'The leader does not notify the removed follower, so in practice an operator shuts that follower down. Allow 7 minutes. This is the last lesson on membership changes.',
  runs: {
    main: { scenario: 'remove-leader' },
    tooEarly: { scenario: 'remove-leader-too-early' },
    follower: { scenario: 'removed-server' },
    ignored: { scenario: 'removed-server-ignored' },
  },
  steps: [
    {
      id: 'one-copy',
      startMarker: 'removed',
      text: 'S1 has appended entry 2, which changes the three-server configuration to C_new = {S2, S3}. So far, only S1 has stored entry 2.',
      slide: {
        headline: 'The leader, S1, is removing itself',
        caption: 'Entry 2 is C_new = {S2, S3}. So far, only S1 has stored it.',
        focus: { views: ['logs'], entries: [{ index: 2 }], fields: ['configuration'] },
      },
      question: {
        text: 'How many more servers must store entry 2 before it is committed?',
        prompt: {
          kind: 'number',
          correctAnswer: 2,
          pollOptions: [0, 1, 2],
          unit: '',
          wrongAnswerFeedback: [
            {
              answer: 1,
              misconception: 'Two replicas are enough, because the cluster has three servers.',
              because:
                'S1 is not in C_new, so its replica does not count. A majority of {S2, S3} requires both servers.',
            },
          ],
        },
        hint: 'Which servers are in C_new?',
        playUntilMarker: 'steps-down',
        because:
          'A leader that removes itself keeps replicating entries but does not count itself in majorities. Once S2 and S3 store entry 2, C_new is committed, and S1 steps down (dissertation §4.2.2, MC-9).',
        answerSlide: {
          headline: 'S1 steps down once C_new is committed',
          caption: 'S1 does not count itself, so both S2 and S3 had to store entry 2.',
          focus: { views: ['replicas'], entries: [{ index: 2 }] },
        },
      },
      modelCheckerClaims: [],
    },
    {
      id: 'too-early',
      run: 'tooEarly',
      startMarker: 's2-refused',
      jumpsToStartMarker: true,
      text: 'The rule to wait is off, so just S1 has C_new. S1 denied S2 its vote: S1’s log is more up-to-date.',
      slide: {
        headline: 'Now a removed leader steps down immediately',
        caption: 'No other server has received C_new, and S1 has denied S2 its vote.',
        focus: { views: ['logs'], entries: [{ server: 1, index: 2 }], fields: ['configuration'] },
      },
      question: {
        text: 'What will happen when S1 times out and starts an election?',
        prompt: {
          kind: 'choice',
          answers: [
            {
              text: 'S1 loses the election',
              detail: 'S1 was removed.',
              misconception: 'Every server knows which servers have been removed.',
              because:
                'S2 and S3 have not received C_new, and S1’s log is more up-to-date than theirs, so both vote for S1.',
            },
            { text: 'S1 wins and steps down again', detail: 'S1 is not in C_new.', right: true },
            {
              text: 'S1 wins and remains the leader',
              detail: 'It finishes the change.',
              misconception:
                'Even with the rule turned off, a leader that removes itself stays the leader until the other servers have C_new.',
              because:
                'In this run, S1 steps down immediately after every election that it wins. S1 would complete the change if it remained the leader.',
            },
          ],
        },
        hint: 'In this run, what does S1 do when it is the leader but is not in its own configuration?',
        playUntilMarker: 'and-again',
        because:
          'S1 wins one election after another, but it steps down each time before it has replicated C_new. To avoid this delay, a removed leader remains the leader until C_new is committed.',
        answerSlide: {
          headline: 'S1 keeps winning and stepping down',
          caption: 'S1 has the most up-to-date log, but it steps down before it has replicated C_new.',
          focus: {
            views: ['votes'],
            elections: [
              { candidate: 1, term: 3 },
              { candidate: 1, term: 4 },
            ],
          },
        },
      },
    },
    {
      id: 'a-follower',
      run: 'follower',
      startMarker: 'removed',
      jumpsToStartMarker: true,
      text: 'This causes a different problem. S1, one of four servers, was removed. It is still running, but the leader no longer sends it AppendEntries.',
      slide: {
        headline: 'The leader, S2, has just removed a follower',
        caption: 'S1 is still running, but it is no longer in the leader’s configuration.',
        focus: { views: ['cluster'], fields: ['configuration'] },
      },
      question: {
        text: 'Which server will start the next election? Click that server.',
        prompt: {
          kind: 'server',
          correctAnswer: [1],
        },
        hint: 'Which server no longer receives heartbeats?',
        playUntilMarker: 'asks',
        because:
          'Without heartbeats, S1’s election timer expires. S1 is still a member according to its own log, so it increments its term and sends RequestVote.',
        answerSlide: {
          headline: 'S1 does not know that it was removed',
          caption: 'S1 receives no more heartbeats, so it times out and sends RequestVote.',
          focus: { views: ['cluster'], messages: [{ type: 'RequestVote', from: 1 }], fields: ['configuration'] },
        },
      },
    },
    {
      id: 'restless',
      startMarker: 'restless',
      jumpsToStartMarker: true,
      text: 'S1 has become a disruptive server (dissertation §4.2.3, MC-12). S1 cannot win an election, because its log is missing a committed entry. But the higher terms in its RequestVote RPCs force one leader after another to step down.',
      slide: {
        headline: 'The removed server deposes one leader after another',
        caption:
          'S1 cannot win, because its log is missing a committed entry. But each of its higher terms forces the current leader to step down.',
        focus: { views: ['timeline'], servers: [1, 2] },
      },
      modelCheckerClaims: [],
    },
    {
      id: 'ignored',
      run: 'ignored',
      startMarker: 'quiet',
      jumpsToStartMarker: true,
      text: 'Raft’s solution is commonly called leader stickiness: a server ignores RequestVote if it has heard from a leader within the minimum election timeout (§6). This run has leader stickiness turned on. S1 has been starting elections for three seconds, and S2 is still the leader of term 1.',
      slide: {
        headline: 'With leader stickiness, the others ignore S1',
        caption:
          'A server ignores RequestVote if it has heard from a leader within the minimum election timeout. S2 is still the leader of term 1.',
        introduces: ['leader stickiness'],
        focus: { views: ['timeline'], servers: [1, 2] },
        showEventsSinceMarker: 'removed',
      },
    },
    {
      id: 'summary',
      run: 'follower',
      startMarker: 'restless',
      jumpsToStartMarker: true,
      text: 'A leader that removes itself remains the leader until C_new is committed, and then steps down. A removed follower is not notified, so it keeps starting elections until an operator shuts it down. Leader stickiness prevents those elections from deposing a leader whose heartbeats are reaching its followers.',
      slide: {
        headline: 'Leader stickiness stops a disruptive server',
        caption: 'A removed follower is not notified, so it keeps starting elections.',
        focus: { views: ['timeline'], servers: [1, 2] },
        showEventsSinceMarker: 'removed',
        comparison: {
          enabled: 'stickiness',
          caption: 'Servers that hear from their leader ignore those elections.',
        },
      },
    },
  ],
  quizItemIds: ['q23', 'q33'],
};
