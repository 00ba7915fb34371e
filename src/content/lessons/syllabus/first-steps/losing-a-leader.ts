import type { Lesson } from '../../types.ts';
import losingALeader from './losing-a-leader.json?raw';

export const losingALeaderLesson: Lesson = {
  id: 'losing-a-leader',
  part: 'first-steps',
  title: 'Losing a leader',
  goal: 'Explain what an old leader can still do while the others have a new one.',
  misconception: 'a leader knows at once that it has been replaced.',
  minutes: 8,
  sections: ['§5.1', '§5.2', '§5.3'],
  teacher:
    'The fifth step is the one to take hands on. Watch for split brain: ask which of the two leaders can commit a new write. Eight minutes. Next: The next leader has what was committed.',
  runs: { main: { text: losingALeader } },
  steps: [
    {
      id: 'heartbeats',
      text: 'S1 leads term 3, and all five hold x=7. Its heartbeats keep the others from starting an election.',
      at: 'committed-7',
      jump: true,
    },
    {
      id: 'the-cut',
      text: 'The network is cut: S1 and S2 on one side, S3, S4 and S5 on the other.',
      at: 'cut',
      question: {
        text: 'Which followers’ election timers are no longer reset by heartbeats? Click them all.',
        hint: 'Every heartbeat from S1 that arrives resets a timer.',
        prompt: {
          kind: 'server',
          right: [3, 4, 5],
          wrong: [
            {
              answer: [2, 3, 4, 5],
              misconception: 'Every follower notices that the network is cut.',
              because: 'S2 still hears S1’s heartbeats, and each of them resets its timer.',
            },
            {
              answer: 1,
              misconception: 'The leader notices at once that it has lost the others.',
              because: 'A leader sends heartbeats and waits for none. S1 goes on as before.',
            },
            {
              answer: [1, 2],
              misconception: 'The smaller side knows that it is the smaller one.',
              because: 'Nobody tells S1 and S2. S1 goes on leading, and S2 goes on following.',
            },
            {
              answer: [1, 3, 4, 5],
              misconception: 'A leader waits for heartbeats too.',
              because: 'S1 sends the heartbeats. While it leads, it waits for none.',
            },
          ],
          otherwise: {
            misconception: 'Some heartbeats still cross the cut, or S2 gets none either.',
            because: 'No heartbeat reaches S3, S4 and S5, beyond the cut. S2 is on S1’s side and gets them all.',
          },
        },
        until: 'one-round',
        observation: {
          text: 'Where did S1’s heartbeats arrive?',
          answers: [{ text: 'Nowhere.' }, { text: 'At S2 alone.', right: true }, { text: 'At all four others.' }],
        },
        because: 'S3, S4 and S5 are cut off from the leader, so no heartbeat resets their timers.',
      },
    },
    {
      id: 'first-timeout',
      text: 'S4’s timer is the first to end. S4 starts term 4, votes for itself and asks the others.',
      at: 's4-starts',
      highlight: [{ kind: 'server', server: 4 }],
      speakerNotes: 'Two of its four requests end at the cut. Ask whether that matters.',
    },
    {
      id: 'first-vote',
      text: 'S3 votes for S4. S5 will be asked next, and S1 has heard of nothing.',
      at: 'one-vote',
      highlight: [{ kind: 'message', message: { type: 'RequestVoteResponse', from: 3, to: 4 } }],
    },
    {
      id: 'a-write-to-s1',
      text: 'S4 is about to win the election in term 4. S1 still leads term 3.',
      at: 'one-vote',
      question: {
        text: 'S4 wins, and then a client writes x=8 to S1. What happens?',
        hint: 'Count the servers that S1 can reach, itself included.',
        prompt: {
          kind: 'choice',
          answers: [
            {
              text: 'It is committed',
              detail: 'S1 is still a leader, so its writes count.',
              misconception: 'Whatever a leader takes is committed.',
              because: 'S1 needs a majority for each write. It reaches S2 alone: two of five.',
            },
            {
              text: 'S1 stores it, uncommitted',
              detail: 'In term 3 it cannot gather enough copies.',
              right: true,
            },
            {
              text: 'S1 refuses it',
              detail: 'S1 knows that it has been replaced.',
              misconception: 'A leader knows at once that it has been replaced.',
              because: 'No message of term 4 can reach S1. It takes x=8 and sends it to the others.',
            },
            {
              text: 'Both leaders commit it',
              detail: 'Each side has its own log.',
              misconception: 'Each side of a cut goes on as a cluster of its own.',
              because: 'A majority is three of all five. Only one side can have it, and S1’s side has two servers.',
            },
          ],
        },
        until: 'not-committed',
        observation: {
          text: 'Which servers hold x=8 now?',
          answers: [{ text: 'S1 alone.' }, { text: 'S1 and S2.', right: true }, { text: 'S1, S2 and S4.' }],
        },
        because: 'S1 cannot know that it was replaced, and two copies of five commit nothing.',
      },
      speakerNotes:
        'Two leaders, but in different terms. Ask: is this split brain? It would be if they could commit different entries at one index.',
      claims: [
        'commits-with-a-majority',
        'nothing-new-in-the-old-term',
        'two-leaders-at-once',
        'two-leaders-can-commit',
      ],
    },
    {
      id: 'the-other-side',
      text: 'S4 takes x=9 and sends it to S3 and S5. Three of five hold it, so it is committed.',
      at: 'committed-9',
      shows: 'logs',
      highlight: [{ kind: 'entry', server: 4, index: 2 }],
    },
    {
      id: 'whole-again',
      text: 'The network is whole again. Servers of term 4 refuse what S1 sends, so S1 becomes a follower.',
      at: 's1-steps-down',
      question: {
        text: 'What will S1’s log be when S4’s entries have arrived? Write the terms of its entries.',
        hint: 'x=7 is of term 3. At index 2, S1 holds x=8 of term 3, and S4 holds x=9 of term 4.',
        prompt: {
          kind: 'log',
          server: 1,
          right: '3 4',
          wrong: [
            {
              answer: '3 3 4',
              misconception: 'Both writes are kept, one after the other.',
              because: 'Only one entry can stand at index 2, and x=9 is committed there.',
            },
            {
              answer: '3 3',
              misconception: 'A server never gives up what it has stored.',
              because: 'S1 follows S4 now. An entry that conflicts with the leader’s is removed.',
            },
            {
              answer: '4',
              misconception: 'A new leader replaces the whole log.',
              because: 'Entry 1 is the same in both logs, so it stays.',
            },
          ],
          otherwise: {
            misconception: 'The two logs are mixed.',
            because: 'S1’s log becomes like S4’s: x=7 of term 3, then x=9 of term 4.',
          },
        },
        until: 's1-follows',
        observation: {
          text: 'What became of x=8 on S1?',
          answers: [
            { text: 'It was removed.', right: true },
            { text: 'It moved behind x=9.' },
            { text: 'It stayed at index 2.' },
          ],
        },
        because: 'x=8 was never committed, so it may be lost. x=9 was, so it stays for ever.',
      },
      speakerNotes: 'The client of x=8 is told that the outcome is unknown. It was never told that x=8 is done.',
      claims: ['old-leaders-are-refused', 'committed-stays'],
    },
    {
      id: 'at-most-one',
      text: 'Two leaders can live at once, in different terms. Only the newer one can commit new writes.',
      at: 'whole-again',
      claims: ['two-leaders-at-once', 'nothing-new-in-the-old-term'],
    },
  ],
  quiz: ['q13'],
};
