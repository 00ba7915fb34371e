import { CLIENT } from '#sim/state/types.ts';
import { stepsRun } from '../../steps-run.ts';
import type { Lesson } from '../../types.ts';

export const leadershipTransfer: Lesson = {
  id: 'handing-over',
  topic: 'availability',
  title: 'Leadership transfer',
  goal: 'Explain how a leader transfers leadership with TimeoutNow, and what happens if the target server fails.',
  misconception: 'every change of leader leaves the cluster without a leader for an election timeout.',
  minutes: 7,
  paperSections: ['diss. §3.10', 'diss. §4.2.3'],
  instructorNotes:
    'Operators often use leadership transfer when the leader has to be restarted for an upgrade. ' +
    'Ask what the class would do with a leader that needs to be shut down. Most students will suggest simply stopping the leader. ' +
    'Use the timeline to measure how long the cluster has no leader after the transfer and after the crash. Allow 7 minutes. ' +
    'This is the last lesson of the syllabus.',
  runs: {
    main: { scenario: 'leadership-transfer' },
    crashed: { scenario: 'transfer-target-crashes' },
    ignored: { scenario: 'transfer-ignored' },
    task: stepsRun(
      'A target that is one entry behind',
      { noop: false },
      'elect S1',
      { do: 'write', value: '1' },
      { do: 'replicate', to: ['S2'] },
      { do: 'drop', from: 'S1', to: 'S3' },
    ),
  },
  steps: [
    {
      id: 'maintenance',
      startMarker: 'asked',
      text: 'Leadership transfer lets a leader pass its role to a chosen server, the target (dissertation §3.10). S1 must be shut down for an upgrade. S2 is missing two entries. A client is about to send z=3 to S1.',
      slide: {
        headline: 'S1 is asked to transfer leadership to S2',
        caption: 'S2, the target, is missing two entries. A client is about to send z=3 to S1.',
        focus: { views: ['cluster', 'logs'], servers: [1, 2], clients: [1] },
        showEventsSinceMarker: 's2-lags',
      },
      question: {
        text: 'What will S2’s log be when S2 starts its election? Enter the term of each entry.',
        prompt: {
          kind: 'log',
          server: 2,
          correctAnswer: '1 1',
          wrongAnswerFeedback: [
            {
              answer: '1 1 1',
              misconception: 'A leader keeps accepting writes during a leadership transfer.',
              because:
                'A leader stops accepting writes as soon as a transfer begins (dissertation §3.10, LT-1), so S1 rejected z=3.',
            },
            {
              answer: '1',
              misconception: 'The target of a leadership transfer needs only the leader’s newest entry.',
              because: 'A log has no gaps, so S1 sent S2 both of the missing entries.',
            },
          ],
        },
        hint: 'Which entries does S2 need in order to win an election? Does S1 still accept writes?',
        playUntilMarker: 'told',
        because:
          'S1 stopped accepting writes and sent S2 the missing entries with AppendEntries. S1 then sent TimeoutNow, an RPC that tells the target to start an election without waiting for its election timer.',
        answerSlide: {
          headline: 'S1 brings S2 up to date, then sends TimeoutNow',
          caption:
            'S1 rejects z=3 and sends the missing entries. TimeoutNow then makes S2 start an election immediately.',
          introduces: ['TimeoutNow'],
          focus: {
            views: ['cluster', 'logs'],
            servers: [1, 2],
            clients: [1],
            messages: [
              { type: 'TimeoutNow', from: 1, to: 2 },
              { type: 'ClientResponse', from: 1, to: CLIENT },
            ],
          },
        },
      },
      modelCheckerClaims: [],
    },
    {
      id: 'short-gap',
      startMarker: 's2-leads',
      text: 'S1 remained the leader until S2’s RequestVote arrived with a higher term. S2 then won term 2 as soon as the votes reached it.',
      slide: {
        headline: 'The transfer leaves no leader for about 10 ms',
        caption:
          'S1 remains the leader until S2’s RequestVote arrives with term 2. S2 wins as soon as the votes reach it.',
        focus: {
          views: ['timeline'],
          servers: [1, 2],
          messages: [
            { type: 'TimeoutNow', from: 1, to: 2 },
            { type: 'RequestVote', from: 2, to: 1 },
          ],
        },
      },
    },
    {
      id: 'long-gap',
      startMarker: 's2-crashes',
      jumpsToStartMarker: true,
      text: 'This time, S2 stops without warning, so no server receives TimeoutNow.',
      slide: {
        headline: 'For comparison, the new leader crashes',
        caption: 'This time, no server receives TimeoutNow.',
        focus: { views: ['timeline'], servers: [1, 2] },
        showEventsSinceMarker: 'asked',
      },
      question: {
        text: 'How long will the cluster be without a leader after the crash, compared with the transfer?',
        prompt: {
          kind: 'choice',
          answers: [
            {
              text: 'About the same time',
              misconception: 'Most of the time without a leader is spent on the election itself.',
              because:
                'After the crash, a follower first had to wait for its election timer to expire. The election itself took about 15 ms.',
            },
            { text: 'Over ten times as long', right: true },
            {
              text: 'Until S2 restarts',
              misconception: 'A cluster waits for its crashed leader to restart.',
              because: 'The other four servers are a majority, and they elected S1.',
            },
          ],
        },
        hint: 'What has to happen before any follower starts an election?',
        playUntilMarker: 'next-leader',
        because:
          'The cluster had no leader for about 155 ms. Most of that time was spent waiting for a follower’s election timer to expire.',
        answerSlide: {
          headline: 'A crash leaves no leader for about 155 ms',
          caption: 'Most of that time passes before a follower’s election timer expires.',
        },
      },
    },
    {
      id: 'no-successor',
      run: 'crashed',
      startMarker: 's2-crashes',
      jumpsToStartMarker: true,
      text: 'In this run, S1 is again asked to transfer leadership to S2, so it stops accepting writes.',
      slide: {
        headline: 'The target crashes before TimeoutNow arrives',
        caption: 'S1 was asked to transfer leadership to S2, so it has stopped accepting writes.',
        focus: { views: ['cluster'], messages: [{ type: 'TimeoutNow', from: 1, to: 2 }] },
        showEventsSinceMarker: 's1-leads',
      },
      question: {
        text: 'Which server will be the leader half a second from now?',
        prompt: {
          kind: 'server',
          correctAnswer: [1],
          wrongAnswerFeedback: [
            {
              answer: 2,
              misconception: 'The target becomes the leader as soon as it is chosen.',
              because: 'The target has to win an election first, and S2 is down.',
            },
          ],
        },
        hint: 'At what point in a leadership transfer does the old leader step down?',
        playUntilMarker: 'leads-on',
        because:
          'S1 remained the leader the whole time. After an election timeout, S1 aborted the transfer and started accepting writes again (dissertation §3.10, LT-4).',
        answerSlide: {
          headline: 'S1 aborts the transfer and remains the leader',
          caption:
            'S1 keeps sending heartbeats. After an election timeout, it gives up the transfer and accepts writes again.',
          focus: { views: ['timeline'], servers: [1, 2], clients: [1] },
        },
      },
    },
    {
      id: 'ignored',
      run: 'ignored',
      startMarker: 'ignored',
      jumpsToStartMarker: true,
      text: 'Leadership transfer can conflict with leader stickiness, which makes a server ignore RequestVote if it has recently heard from a leader (dissertation §4.2.3). Normally, the target’s RequestVote is exempt from that rule. In this run, there is no such exemption. The other servers ignore S2’s RequestVote, even though S1 chose S2 as the next leader.',
      slide: {
        headline: 'Leader stickiness can block the chosen target',
        caption:
          'In this run, the target’s RequestVote is not exempt from leader stickiness. The other servers have just heard from S1, so they ignore S2.',
        focus: { views: ['cluster'], messages: [{ type: 'RequestVote', from: 2, fields: ['term'] }] },
        showEventsSinceMarker: 'asked',
      },
    },
    {
      id: 'cost',
      startMarker: 'next-leader',
      text: 'S2 received no votes, but it rejected S1’s next heartbeat, and the higher term forced S1 to step down. The cluster then had to wait for an election timeout, just as it would after a crash. The transfer failed: S1 won the next election, not S2.',
      slide: {
        headline: 'The failed transfer costs an election timeout',
        caption:
          'S2’s higher term forces S1 to step down, as if S1 had crashed. After an election timeout, S1 is elected again, not S2.',
        focus: {
          views: ['timeline'],
          servers: [1, 2],
          messages: [{ type: 'AppendEntriesResponse', from: 2, to: 1, only: 'rejected', fields: ['term'] }],
          spacing: 'time',
        },
        showEventsSinceMarker: 'asked',
      },
    },
    {
      id: 'your-turn',
      run: 'task',
      startMarker: 'end',
      text: 'All rules are on again. S1 is the leader, and S3 is missing an entry. No election timer will expire.',
      slide: {
        headline: 'Transfer leadership to a server that is behind',
        caption: 'S1 is the leader, and S3 is missing an entry. No election timer will expire.',
        focus: { views: ['cluster', 'logs'] },
      },
      task: {
        instruction: 'Make S3 the leader, and S1 a follower.',
        hint: 'Start the transfer at the leader, which sends TimeoutNow once the target has the whole log. Then deliver the messages of the election. S1 steps down when it sees the new term.',
        because:
          'Once S3’s log was up to date, the leader sent it TimeoutNow. S3 started an election immediately and won it, so no server waited for a timeout.',
        board: {
          kind: 'steps',
          goal: { currentLeader: 'S3', role: { S1: 'follower' } },
          actions: [{ name: 'transfer' }, { name: 'replicate' }, { name: 'deliver' }],
          solution: ['transfer-1-3', 'replicate-1-3', 'deliver-1-3', 'deliver-3-1', 'deliver-3-2', 'deliver-1-3'],
        },
      },
    },
    {
      id: 'summary',
      run: 'main',
      startMarker: 's2-leads',
      jumpsToStartMarker: true,
      text: 'To transfer leadership, the leader stops accepting writes, brings the target’s log up to date and sends TimeoutNow (dissertation §3.10). The target’s RequestVote carries a flag that exempts it from leader stickiness (dissertation §4.2.3, LT-3).',
      slide: {
        headline: 'A transfer takes a few messages, not a timeout',
        caption:
          'The leader stops accepting writes, brings the target’s log up to date and sends TimeoutNow. The target then starts an election immediately.',
        focus: {
          views: ['timeline'],
          servers: [1, 2],
          messages: [
            { type: 'AppendEntries', from: 1, to: 2, only: 'entries' },
            { type: 'TimeoutNow', from: 1, to: 2 },
            { type: 'RequestVote', from: 2, to: 1 },
          ],
        },
        showEventsSinceMarker: 'asked',
      },
    },
  ],
  quizItemIds: ['q27'],
};
