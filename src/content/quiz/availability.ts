/** What is asked of staying available apart from its lessons. */
import type { QuizItem } from './types.ts';

export const availability: readonly QuizItem[] = [
  {
    id: 'q17',
    proof: { run: { scenario: 'back-with-term-17' }, at: 's5-refused' },
    variants: [
      {
        text: 'S5 was cut off for ten election timeouts and lacks a committed entry. PreVote is off. What can come of its return?',
        answers: [
          {
            text: 'Nothing: its log is behind',
            misconception: 'A server that has no chance does no harm.',
            because: 'Its term is ahead. A leader that hears of a later term steps down.',
          },
          {
            text: 'It ends the leadership, and another server wins',
            right: true,
            because: 'Its high term makes the leader step down. Its old log keeps it from winning.',
          },
          {
            text: 'It wins, for its term is the highest',
            misconception: 'The highest term wins.',
            because: 'A majority has the committed entry and refuses a log without it.',
          },
          {
            text: 'It goes back to the term of the others',
            misconception: 'Whoever comes back takes over the term of the majority.',
            because: 'Terms grow. The others take over its term.',
          },
        ],
      },
      {
        text: 'S1 leads term 4, and a write is committed on every server but S3. S3 comes back in term 30, without PreVote. Who can be the next leader?',
        answers: [
          {
            text: 'S1, which stays leader of term 4',
            misconception: 'A leader with a majority keeps its term.',
            because: 'S3 refuses its heartbeat and names term 30. S1 steps down.',
          },
          {
            text: 'S3, in term 31',
            misconception: 'The highest term wins.',
            because: 'S3 lacks the write. The others refuse its log.',
          },
          {
            text: 'Any server but S3, in a later term',
            right: true,
            because: 'S3’s term ends S1’s leadership. One of those with the write wins a later term.',
          },
        ],
      },
    ],
  },
  {
    id: 'q18',
    proof: { run: { scenario: 'deaf-leader' }, at: 'still-deaf' },
    variants: [
      {
        text: 'What a leader sends arrives, but it hears nobody. All servers do what Figure 2 says, and no more. What happens?',
        answers: [
          {
            text: 'The others elect a new leader',
            misconception: 'Followers notice that their leader’s commitIndex is stuck.',
            because: 'They hear its heartbeats. Their election timers start again each time.',
          },
          {
            text: 'It steps down after an election timeout',
            misconception: 'A leader checks that it is heard.',
            because: 'That is CheckQuorum, which Figure 2 does not have.',
          },
          {
            text: 'It stays leader, and writes get no response',
            right: true,
            because: 'The followers hear a leader, and the leader hears of no later term. Nobody has a reason to act.',
          },
        ],
      },
      {
        text: 'S4 leads. Its network card still sends, but receives nothing from other servers. CheckQuorum is off. Which server starts an election?',
        answers: [
          {
            text: 'S4 itself',
            misconception: 'A leader that hears nobody has itself elected again.',
            because: 'A leader has no election timer in Figure 2.',
          },
          {
            text: 'The follower whose timer runs out first',
            misconception: 'Followers time out when their answers are lost.',
            because: 'They time out when they hear nothing. S4’s heartbeats arrive.',
          },
          { text: 'None', right: true, because: 'S4’s heartbeats keep all others quiet, and S4 waits for answers.' },
        ],
      },
    ],
  },
  {
    id: 'q26',
    proof: { run: { scenario: 'prevote-alone' }, at: 'no-progress' },
    variants: [
      {
        text: 'Five servers, PreVote without CheckQuorum. S5 is down. The leader S4 reaches S2 alone. S1, S2 and S3 reach each other. What happens?',
        answers: [
          {
            text: 'S1, S2 and S3 elect one of them',
            misconception: 'A majority that can talk elects a leader.',
            because: 'S2 hears S4 and says no to S1 and S3. Two of five are no majority.',
          },
          {
            text: 'S4 stays leader and commits nothing',
            right: true,
            because: 'S2 is loyal to a leader that commits nothing. With CheckQuorum S4 would step down.',
          },
          {
            text: 'S4 steps down',
            misconception: 'PreVote makes a leader check its followers.',
            because: 'That is CheckQuorum. PreVote is about those who would like to lead.',
          },
        ],
      },
      {
        text: 'Five servers, PreVote without CheckQuorum. S3 is down. The leader S1 reaches S5 alone. S2, S4 and S5 reach each other. What keeps S2 from leading?',
        answers: [
          {
            text: 'S4 says no',
            misconception: 'Who hears no leader waits for the old one.',
            because: 'S4 hears no leader either, so it says yes.',
          },
          {
            text: 'S5 says no',
            right: true,
            because:
              'S5 hears S1 and wants no other leader. CheckQuorum would make S1 step down, and then S5 would say yes.',
          },
          {
            text: 'Nothing: it leads',
            misconception: 'Three servers that reach each other elect a leader.',
            because: 'S5 still hears S1. S2 has two yes of five, its own among them.',
          },
        ],
      },
    ],
  },
  {
    id: 'q27',
    proof: { run: { scenario: 'leadership-transfer' }, at: 's2-leads' },
    variants: [
      {
        text: 'A leader hands over to S3. Why is the time without a leader so much shorter than after a crash?',
        answers: [
          {
            text: 'S3 becomes leader without any votes',
            misconception: 'A leader can name its successor.',
            because: 'It can ask S3 to start. S3 still needs the votes of a majority.',
          },
          {
            text: 'Nobody waits for an election timeout',
            right: true,
            because: 'S3 is told to start at once. After a crash the others first have to miss the leader.',
          },
          {
            text: 'The term stays the same',
            misconception: 'A transfer goes on with the old term.',
            because: 'S3 starts a new term like any candidate.',
          },
        ],
      },
      {
        text: 'After a crash a cluster had no leader for 200 ms, after a transfer for 10 ms. What has the transfer saved?',
        answers: [
          {
            text: 'The votes',
            misconception: 'A successor is not elected.',
            because: 'It is elected as ever, by a majority.',
          },
          {
            text: 'Bringing the log up to date',
            misconception: 'A successor may lead with an old log.',
            because: 'The old leader brings its log up to date first, while it still leads.',
          },
          {
            text: 'Waiting for an election timeout',
            right: true,
            because: 'An election takes some messages. What takes long after a crash is the timeout before it.',
          },
        ],
      },
    ],
  },
];
