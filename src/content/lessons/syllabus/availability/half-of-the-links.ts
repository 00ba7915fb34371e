import type { Lesson } from '../../types.ts';

/**
 * Markers are the labels of steps in a scenario file. `claims` lists the model checker claims that support a step's
 * general statements, and is empty if the step describes only this run.
 */
export const partialConnectivity: Lesson = {
  id: 'half-of-the-links',
  topic: 'availability',
  title: 'PreVote under partial connectivity',
  goal: 'Explain how PreVote helps when some network links are down, and what can go wrong when PreVote is used without CheckQuorum.',
  misconception: 'a network is either fully connected or split into separate groups.',
  minutes: 8,
  sections: ['diss. §9.6', 'diss. §6.2'],
  instructorNotes:
    'Before you start, draw the five remaining links on the board: S1–S2, S1–S3, S2–S3, S2–S4 and S3–S5. ' +
    'Have the class trace how term 2 travels from S4 to S3. In the second half, ask why three servers that can reach each other fail to elect a leader. ' +
    'The reason is that S2 still hears from S4 and denies their pre-votes. ' +
    'Mention that such failures happen in practice: on November 2, 2020, a partially failed switch left an etcd cluster at Cloudflare without a stable leader. ' +
    'Allow 8 minutes. Next: Leadership transfer.',
  runs: { partialConnectivity: { scenario: 'few-links' }, preVoteOnly: { scenario: 'prevote-alone' } },
  steps: [
    {
      id: 'five-links',
      run: 'partialConnectivity',
      startMarker: 'commits',
      jumpsToMarker: true,
      text: 'With partial connectivity, some pairs of servers can communicate and other pairs cannot. In this cluster, five of the ten links are down. S3, the leader of term 1, can still reach a majority, so x=1 has just been committed. S4 can reach only S2.',
      highlight: [{ kind: 'server', server: 4 }],
      claims: [],
    },
    {
      id: 'term-2',
      startMarker: 's4-asks',
      text: 'S4 receives no heartbeats, so it times out and starts an election for term 2. S4’s RequestVote cannot reach the leader, S3.',
      highlight: [
        { kind: 'server', server: 3 },
        { kind: 'server', server: 4 },
      ],
      question: {
        text: 'Which server will send S3 its first message from term 2? Click that server.',
        prompt: {
          kind: 'server',
          correctAnswer: [2],
          wrongAnswerFeedback: [
            {
              answer: 4,
              misconception: 'A candidate’s RequestVote eventually reaches every server.',
              because: 'The link between S3 and S4 is down, and S4 can reach only S2.',
            },
          ],
          defaultFeedback: {
            misconception: 'Every server learns about a new term at the same time.',
            because:
              'A server learns about a new term when it receives a message from that term. S2 learns about term 2 from S4, and S3 then learns about it from S2.',
          },
        },
        hint: 'Which server can S4 reach, and does that server exchange messages with S3?',
        decidingMarker: 's3-steps-down',
        observationQuestion: {
          text: 'Did S2 vote for S4?',
          answers: [
            { text: 'Yes, and S2 updated its term to 2.' },
            { text: 'No, but S2 updated its term to 2.', right: true },
          ],
        },
        because:
          'S2 denied its vote but adopted term 2 from S4’s RequestVote. S2 then rejected S3’s next heartbeat, and the higher term in that reply forced S3 to step down (§5.1, TM-1).',
      },
      claims: [],
    },
    {
      id: 'next-leader',
      startMarker: 's2-leads',
      text: 'S2 wins the election for term 3. S2 has working links to S1, S3 and S4.',
      highlight: [{ kind: 'server', server: 2 }],
      question: {
        text: 'Which server will start the election that deposes S2? Click that server.',
        prompt: {
          kind: 'server',
          correctAnswer: [5],
          wrongAnswerFeedback: [
            {
              answer: 4,
              misconception: 'The server that disrupted the previous leader will disrupt the next leader too.',
              because: 'S4 now receives S2’s heartbeats, and each heartbeat resets S4’s election timer.',
            },
          ],
          defaultFeedback: {
            misconception: 'Any follower might time out and start an election.',
            because:
              'S1, S3 and S4 receive S2’s heartbeats, so they do not time out. S5 is the one server that receives no heartbeats.',
          },
        },
        hint: 'Which server does not receive S2’s heartbeats?',
        decidingMarker: 's2-steps-down',
        observationQuestion: {
          text: 'By which path does S5’s higher term reach S2?',
          answers: [{ text: 'Directly from S5.' }, { text: 'Through S3.', right: true }, { text: 'Through S4.' }],
        },
        because:
          'S5’s one working link is to S3, which is no longer the leader. S5 therefore times out and starts elections, and its higher term reaches S2 through S3.',
      },
    },
    {
      id: 'restless',
      startMarker: 'more-leaders',
      jumpsToMarker: true,
      text: 'No matter which server is the leader, either S4 or S5 misses its heartbeats, so elections keep occurring. Three seconds into the run, every server is in term 12 or term 13.',
    },
    {
      id: 'with-prevote',
      startMarker: 'more-leaders',
      compareWithEnabled: 'preVote',
      text: 'Compare the same three seconds with PreVote (dissertation §9.6), which requires a server to collect pre-votes from a majority before it increments its term. S2 has recently heard from S3, so it denies S4’s PreVote requests. No server increments its term, and S3 is still the leader of term 1.',
    },
    {
      id: 'another-fault',
      run: 'preVoteOnly',
      startMarker: 's2-alone',
      jumpsToMarker: true,
      text: 'Now consider a different failure, with PreVote turned on. S5 is down, and the leader, S4, can reach only S2, so no new entry can be committed. S1, S2 and S3 can all reach each other. S1 is about to time out and send PreVote requests.',
      highlight: [
        { kind: 'server', server: 1 },
        { kind: 'server', server: 4 },
      ],
      question: {
        text: 'Click every other server that will grant S1 a pre-vote.',
        prompt: {
          kind: 'server',
          correctAnswer: [3],
          wrongAnswerFeedback: [
            {
              answer: [2, 3],
              misconception: 'If a majority of the servers can reach each other, they will elect a leader.',
              because:
                'S2 still receives heartbeats from S4, and a server that has recently heard from a leader denies pre-votes (dissertation §9.6, PV-2).',
            },
            {
              answer: 2,
              misconception: 'A follower can tell when its leader has lost contact with the majority.',
              because:
                'S2 still receives S4’s heartbeats, and nothing in a heartbeat says that S4 has lost its majority.',
            },
          ],
          defaultFeedback: {
            misconception: 'Every running server grants a pre-vote.',
            because:
              'A server that has recently heard from a leader denies pre-votes (dissertation §9.6, PV-2). S2 still hears from S4, but S3 does not, so S3 grants the pre-vote.',
          },
        },
        hint: 'Which server still receives heartbeats from S4?',
        decidingMarker: 's2-says-no',
        observationQuestion: {
          text: 'Which term is S1 in after the PreVote replies arrive?',
          answers: [{ text: 'Term 1.', right: true }, { text: 'Term 2.' }],
        },
        because:
          'S3 grants the pre-vote, and S2 denies it. S1 has two of five pre-votes, including its own, so it does not start an election.',
      },
      claims: ['commits-with-a-majority'],
    },
    {
      id: 'stuck',
      startMarker: 'no-progress',
      jumpsToMarker: true,
      text: 'More than three seconds later, S4 is still the leader, and no entry has been committed. As long as S5 is down and S2 keeps hearing from S4, no server can collect three pre-votes.',
      highlight: [{ kind: 'server', server: 4 }],
    },
    {
      id: 'with-check-quorum',
      startMarker: 'no-progress',
      compareWithEnabled: 'checkQuorum',
      text: 'Compare the same run with CheckQuorum also turned on: a leader steps down if an election timeout passes without replies from a majority (dissertation §6.2). S4 stepped down and stopped sending heartbeats. S2 then timed out and won term 2.',
    },
    {
      id: 'summary',
      text: 'PreVote keeps a leader in place as long as a majority still hears from that leader. If the leader is completely isolated, the other servers can still replace it. But while S5 was down, every election was blocked because one follower still received S4’s heartbeats. CheckQuorum fixes that problem by making a leader step down when it loses contact with a majority.',
    },
  ],
  quizItemIds: ['q26', 'q17'],
};
