/** What is asked of staying available apart from its lessons. */
import type { QuizItem } from '../lessons/types.ts';

export const availability: readonly QuizItem[] = [
  {
    id: 'q17',
    proof: { run: { scenario: 'back-with-term-17' }, at: 's5-refused' },
    forms: [
      {
        ask: 'S5 was cut off for ten election timeouts and lacks a committed entry. PreVote is off. What can come of its return?',
        options: [
          {
            text: 'Nothing: its log is behind',
            wrong: {
              misconception: 'A server that has no chance does no harm.',
              because: 'Its term is ahead. A leader that hears of a later term steps down.',
            },
          },
          { text: 'It ends the leadership, and another server wins', wrong: null },
          {
            text: 'It wins, for its term is the highest',
            wrong: {
              misconception: 'The highest term wins.',
              because: 'A majority has the committed entry and refuses a log without it.',
            },
          },
          {
            text: 'It goes back to the term of the others',
            wrong: {
              misconception: 'Whoever comes back takes over the term of the majority.',
              because: 'Terms grow. The others take over its term.',
            },
          },
        ],
        because: 'Its high term makes the leader step down. Its old log keeps it from winning.',
      },
      {
        ask: 'S1 leads term 4, and a write is committed on every server but S3. S3 comes back in term 30, without PreVote. Who can be the next leader?',
        options: [
          {
            text: 'S1, which stays leader of term 4',
            wrong: {
              misconception: 'A leader with a majority keeps its term.',
              because: 'S3 refuses its heartbeat and names term 30. S1 steps down.',
            },
          },
          {
            text: 'S3, in term 31',
            wrong: {
              misconception: 'The highest term wins.',
              because: 'S3 lacks the write. The others refuse its log.',
            },
          },
          { text: 'Any server but S3, in a later term', wrong: null },
        ],
        because: 'S3’s term ends S1’s leadership. One of those with the write wins a later term.',
      },
    ],
  },
  {
    id: 'q18',
    proof: { run: { scenario: 'deaf-leader' }, at: 'still-deaf' },
    forms: [
      {
        ask: 'What a leader sends arrives, but it hears nobody. All servers do what Figure 2 says, and no more. What happens?',
        options: [
          {
            text: 'The others elect a new leader',
            wrong: {
              misconception: 'Followers notice that their leader’s commitIndex is stuck.',
              because: 'They hear its heartbeats. Their election timers start again each time.',
            },
          },
          {
            text: 'It steps down after an election timeout',
            wrong: {
              misconception: 'A leader checks that it is heard.',
              because: 'That is CheckQuorum, which Figure 2 does not have.',
            },
          },
          { text: 'It stays leader, and writes get no response', wrong: null },
        ],
        because: 'The followers hear a leader, and the leader hears of no later term. Nobody has a reason to act.',
      },
      {
        ask: 'S4 leads. Its network card still sends, but receives nothing from other servers. CheckQuorum is off. Which server starts an election?',
        options: [
          {
            text: 'S4 itself',
            wrong: {
              misconception: 'A leader that hears nobody has itself elected again.',
              because: 'A leader has no election timer in Figure 2.',
            },
          },
          {
            text: 'The follower whose timer runs out first',
            wrong: {
              misconception: 'Followers time out when their answers are lost.',
              because: 'They time out when they hear nothing. S4’s heartbeats arrive.',
            },
          },
          { text: 'None', wrong: null },
        ],
        because: 'S4’s heartbeats keep all others quiet, and S4 waits for answers.',
      },
    ],
  },
  {
    id: 'q26',
    proof: { run: { scenario: 'prevote-alone' }, at: 'no-progress' },
    forms: [
      {
        ask: 'Five servers, PreVote without CheckQuorum. S5 is down. The leader S4 reaches S2 alone. S1, S2 and S3 reach each other. What happens?',
        options: [
          {
            text: 'S1, S2 and S3 elect one of them',
            wrong: {
              misconception: 'A majority that can talk elects a leader.',
              because: 'S2 hears S4 and says no to S1 and S3. Two of five are no majority.',
            },
          },
          { text: 'S4 stays leader and commits nothing', wrong: null },
          {
            text: 'S4 steps down',
            wrong: {
              misconception: 'PreVote makes a leader check its followers.',
              because: 'That is CheckQuorum. PreVote is about those who would like to lead.',
            },
          },
        ],
        because: 'S2 is loyal to a leader that commits nothing. With CheckQuorum S4 would step down.',
      },
      {
        ask: 'Five servers, PreVote without CheckQuorum. S3 is down. The leader S1 reaches S5 alone. S2, S4 and S5 reach each other. What keeps S2 from leading?',
        options: [
          {
            text: 'S4 says no',
            wrong: {
              misconception: 'Who hears no leader waits for the old one.',
              because: 'S4 hears no leader either, so it says yes.',
            },
          },
          { text: 'S5 says no', wrong: null },
          {
            text: 'Nothing: it leads',
            wrong: {
              misconception: 'Three servers that reach each other elect a leader.',
              because: 'S5 still hears S1. S2 has two yes of five, its own among them.',
            },
          },
        ],
        because:
          'S5 hears S1 and wants no other leader. CheckQuorum would make S1 step down, and then S5 would say yes.',
      },
    ],
  },
  {
    id: 'q27',
    proof: { run: { scenario: 'leadership-transfer' }, at: 's2-leads' },
    forms: [
      {
        ask: 'A leader hands over to S3. Why is the time without a leader so much shorter than after a crash?',
        options: [
          {
            text: 'S3 becomes leader without any votes',
            wrong: {
              misconception: 'A leader can name its successor.',
              because: 'It can ask S3 to start. S3 still needs the votes of a majority.',
            },
          },
          { text: 'Nobody waits for an election timeout', wrong: null },
          {
            text: 'The term stays the same',
            wrong: {
              misconception: 'A transfer goes on with the old term.',
              because: 'S3 starts a new term like any candidate.',
            },
          },
        ],
        because: 'S3 is told to start at once. After a crash the others first have to miss the leader.',
      },
      {
        ask: 'After a crash a cluster had no leader for 200 ms, after a transfer for 10 ms. What has the transfer saved?',
        options: [
          {
            text: 'The votes',
            wrong: {
              misconception: 'A successor is not elected.',
              because: 'It is elected as ever, by a majority.',
            },
          },
          {
            text: 'Bringing the log up to date',
            wrong: {
              misconception: 'A successor may lead with an old log.',
              because: 'The old leader brings its log up to date first, while it still leads.',
            },
          },
          { text: 'Waiting for an election timeout', wrong: null },
        ],
        because: 'An election takes some messages. What takes long after a crash is the timeout before it.',
      },
    ],
  },
];
