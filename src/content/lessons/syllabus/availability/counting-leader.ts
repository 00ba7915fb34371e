import type { Lesson } from '../../types.ts';

export const countingLeader: Lesson = {
  id: 'counting-leader',
  part: 'availability',
  title: 'A leader that counts',
  goal: 'Say how a leader can notice that it is cut off, and what its clients gain from that.',
  misconception: 'a leader that is cut off takes writes until the network heals.',
  minutes: 5,
  sections: ['diss. §6.2'],
  teacher:
    'Remind the class of Back from isolation: there S1 took three writes in vain. Ask who suffers from such a leader: clients, not data. ' +
    '5 minutes. Next: A leader that hears nobody.',
  runs: { isolated: { scenario: 'isolated-leader-steps-down' } },
  steps: [
    {
      id: 'cut-off',
      run: 'isolated',
      at: 'taken',
      jump: true,
      text: 'S1 leads term 1 and has just been cut off from all others. Clients still reach it. One has sent it x=1.',
      highlight: [{ kind: 'server', server: 1 }],
    },
    {
      id: 'two-leaders',
      at: 's4-leads',
      text: 'The others miss S1, and S4 wins term 2. S1 hears nothing of that. But CheckQuorum is on: now and then a leader counts who has answered it lately.',
      highlight: [
        { kind: 'server', server: 1 },
        { kind: 'server', server: 4 },
      ],
      question: {
        text: 'What will S1 do?',
        prompt: {
          kind: 'choice',
          answers: [
            {
              text: 'Lead on',
              detail: 'Until it hears of term 2.',
              misconception: 'Nothing but a later term ends a leadership.',
              because: 'So it is in Figure 2. With CheckQuorum, missing answers end it as well.',
            },
            { text: 'Step down', detail: 'Still in term 1.', right: true },
            {
              text: 'Start an election',
              detail: 'To see who is there.',
              misconception: 'A leader in doubt has itself elected again.',
              because: 'A leader starts no election. S1 steps down first, and then it is a follower like others.',
            },
            {
              text: 'Commit x=1 alone',
              detail: 'It is the leader.',
              misconception: 'A leader decides alone when nobody objects.',
              because: 'x=1 has one copy of five. S1 needs three.',
            },
          ],
        },
        hint: 'How many of five has S1 heard since its last count, itself included?',
        until: 'steps-down',
        observation: {
          text: 'In which term was S1 when it stepped down?',
          answers: [{ text: 'In term 1.', right: true }, { text: 'In term 2.' }],
        },
        because: 'S1 counted one of five: itself. A leader that no majority answers steps down (CQ-1).',
      },
      claims: ['commits-with-a-majority'],
    },
    {
      id: 'next-write',
      text: 'S1 has told its client that the outcome of x=1 is unknown. Now another client writes y=2, and tries S1 first.',
      highlight: [{ kind: 'server', server: 1 }],
      question: {
        text: 'Click the server that will commit y=2.',
        prompt: {
          kind: 'server',
          right: [4],
          wrong: [
            {
              answer: 1,
              misconception: 'Whoever is asked takes the write.',
              because: 'S1 is a follower now and sends the client away (LR-1).',
            },
          ],
          otherwise: {
            misconception: 'A follower can take a write.',
            because: 'A follower sends clients away. S4 leads, so the write ends up there.',
          },
        },
        hint: 'Who leads a majority?',
        until: 'done',
        observation: {
          text: 'What did S1 do with y=2?',
          answers: [
            { text: 'It stored it.' },
            { text: 'It sent the client away at once.', right: true },
            { text: 'It did not answer.' },
          ],
        },
        because:
          'S1 sent the client away at once, and the client found S4. Without CheckQuorum it would have waited in vain.',
      },
    },
    {
      id: 'summary',
      at: 'follows',
      jump: true,
      text: 'CheckQuorum elects nobody. It ends a leadership that is good for nothing, so that clients look elsewhere.',
    },
  ],
  quiz: ['q18'],
};
