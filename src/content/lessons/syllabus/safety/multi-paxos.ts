import type { Lesson } from '../../types.ts';
import logMatchingRun from './log-matching.json?raw';

/**
 * The simulator runs only Raft. The statements about Multi-Paxos come from §10 and from chapter 11 of the dissertation.
 */
export const multiPaxos: Lesson = {
  id: 'multi-paxos',
  topic: 'safety',
  title: 'Raft and Multi-Paxos',
  goal: 'Say what Raft shares with Multi-Paxos, and name three differences.',
  misconception: 'Raft is faster than Paxos, or tolerates more failures.',
  minutes: 3,
  paperSections: ['§10', 'diss. §11.2', 'diss. §11.3'],
  instructorNotes:
    'Every picture shows Raft. Multi-Paxos is a family of algorithms, and many implementations adopt some of ' +
    'Raft’s choices, so present the differences as those of the classic form. Allow three minutes.',
  runs: { main: { text: logMatchingRun } },
  steps: [
    {
      id: 'similarities',
      text: 'Paxos is an older consensus algorithm that agrees on one value, and Multi-Paxos extends it to a log. It tolerates the same failures as Raft. Both use a leader, overlapping majorities and rising numbers, which Paxos calls proposal numbers instead of terms. Both commit an entry in one round trip from a stable leader to a majority.',
      startMarker: 'first-stored',
      slide: {
        headline: 'Multi-Paxos, an older algorithm, works similarly',
        caption:
          'It tolerates the same failures, and its leader also commits an entry in one round trip to a majority. Its terms are called proposal numbers.',
        focus: { views: ['logs'], messages: [{ type: 'AppendEntries', only: 'entries' }] },
      },
    },
    {
      id: 'who-can-lead',
      text: 'The greatest difference is Raft’s strong leader (§10). In Paxos, a leader is an optimization for speed. Any server can become leader, and it then learns the entries that it lacks from a majority. In Raft, S1 could not win even after a restart, because its log is out of date. Raft’s entries therefore flow only from the leader to the followers.',
      startMarker: 'second-stored',
      jumpsToStartMarker: true,
      slide: {
        headline: 'A new Raft leader has all committed entries',
        caption:
          'In Raft, S1 could not win with this log, even after a restart. In Multi-Paxos, any server can become leader, and it then learns the missing entries from a majority.',
        focus: { views: ['logs'], entries: [{ server: 1, index: 2 }] },
        showEventsSinceMarker: 'second-stored',
      },
      modelCheckerClaims: ['no-vote-for-outdated-log', 'only-leaders-change-logs'],
    },
    {
      id: 'old-entries',
      text: 'The second difference concerns entries from earlier terms. A new Multi-Paxos leader proposes again, under its own number, every entry that it does not know to be committed. In this Raft cluster, S3 leads term 3 and is about to send S1 entry 2, which S2 created.',
      startMarker: 'rejected',
      jumpsToStartMarker: true,
      slide: {
        headline: 'A new leader resends an entry from an earlier term',
        caption: 'In this Raft cluster, S3 leads term 3 and is about to send entry 2 to S1.',
        focus: { views: ['logs'], entries: [{ server: 3, index: 2 }] },
        showEventsSinceMarker: 'rejected',
      },
      question: {
        text: 'Which term will that entry have in S1’s log?',
        prompt: {
          kind: 'number',
          correctAnswer: 2,
          unit: '',
          pollOptions: [1, 2, 3],
          wrongAnswerFeedback: [
            {
              answer: 3,
              misconception: 'A Raft leader renumbers old entries, as a Multi-Paxos leader does.',
              because: 'A Raft entry keeps the term in which it was created.',
            },
          ],
        },
        playUntilMarker: 'repaired',
        because:
          'Raft does not renumber an entry, whether or not it is committed. That makes logs easy to compare, but it is also why a new leader must wait for an entry from its own term (§5.4.2). Multi-Paxos renumbers the entry instead, so it needs no special case for old entries.',
        answerSlide: {
          headline: 'A Raft entry keeps its original term',
          caption:
            'A Multi-Paxos leader resends an uncommitted entry under its own number and counts those copies. Raft keeps the term, so it waits for an entry from its own term.',
          focus: { views: ['logs'], entries: [{ server: 1, index: 2 }] },
        },
      },
    },
    {
      id: 'gaps',
      text: 'The third difference is order. Classic Multi-Paxos can commit entries in any order, so its logs can have gaps, although it still applies entries in order. Overall, Multi-Paxos leaves more choices to the implementer, and Raft makes those choices itself in order to be easier to understand. Their performance is similar (§9.3).',
      startMarker: 'end',
      slide: {
        headline: 'Raft allows no gaps, and leaves fewer choices open',
        caption:
          'Multi-Paxos can commit entries out of order, and it has many variants. Raft gives up that flexibility to be easier to understand, at similar speed.',
        focus: { views: ['logs'] },
        showEventsSinceMarker: 'end',
      },
    },
  ],
  quizItemIds: [],
};
