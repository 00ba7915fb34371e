import type { Lesson } from '../../types.ts';

export const slowFollower: Lesson = {
  id: 'slow-follower',
  part: 'replication',
  title: 'Slow and crashed followers',
  goal: 'Explain what a write waits for while a server is down, and how that server catches up.',
  misconception: 'every write waits for the slowest server.',
  minutes: 4,
  sections: ['§5.3'],
  teacher:
    'Let the class say first what a write waits for: names of servers, not a number. ' +
    'Watch for “all that are up”: Raft counts a majority of all. 4 minutes. Next: The leader crashes in the middle.',
  runs: { main: { scenario: 'slow-follower' } },
  steps: [
    { id: 'leader', at: 's1-leads', text: 'S1 leads term 1, and all five servers are up.' },
    {
      id: 'what-it-waits-for',
      at: 's5-crashes',
      text: 'S5 crashes. A client is about to write x=1 to S1.',
      highlight: [{ kind: 'server', server: 5 }],
      question: {
        text: 'What does this write wait for?',
        prompt: {
          kind: 'choice',
          answers: [
            {
              text: 'For S5',
              detail: 'Every copy is needed.',
              misconception: 'Every write waits for the slowest server.',
              because: 'S5 was down all the time, and entry 1 was committed.',
            },
            {
              text: 'For all four servers that are up',
              detail: 'S5 is left out of the count.',
              misconception: 'A write waits for every server that is up.',
              because: 'S1’s own copy and two answers were enough: three of all five.',
            },
            { text: 'For two of the followers', detail: 'Whichever answer first.', right: true },
            {
              text: 'For a new election',
              detail: 'The cluster has changed.',
              misconception: 'Any crash starts an election.',
              because: 'S1 stayed leader of term 1. A follower’s crash changes no term.',
            },
          ],
        },
        hint: 'S1 counts its own copy first.',
        until: 'first-commit',
        observation: {
          text: 'How many copies did S1 know of when it advanced commitIndex to 1?',
          answers: [{ text: 'Two.' }, { text: 'Three.', right: true }, { text: 'Five.' }],
        },
        because: 'S1 and the two fastest followers make three of five. Nobody waits for the others.',
      },
      claims: ['commits-with-a-majority', 'a-minority-may-lack-it'],
    },
    {
      id: 'five-writes',
      at: 'five-commits',
      shows: 'logs',
      text: 'Four more writes are committed in the same way. S5 has none of the five.',
      highlight: [{ kind: 'log', server: 5 }],
    },
    {
      id: 'catches-up',
      at: 's5-restarts',
      text: 'S5 restarts with an empty log. No client writes any more.',
      question: {
        text: 'What will S5’s log be in a moment? Write the terms of its entries.',
        prompt: {
          kind: 'log',
          server: 5,
          right: '1 1 1 1 1',
          wrong: [
            {
              answer: '1',
              misconception: 'A server only gets the newest entry.',
              because: 'S1 sent all that S5 had missed. A log has no gaps.',
            },
          ],
          otherwise: {
            misconception: 'A server that was down does not get what it missed.',
            because: 'The leader goes on sending until S5 has all its entries.',
          },
        },
        hint: 'Who remembers what S5 has confirmed?',
        until: 'caught-up',
        observation: {
          text: 'In which term are the servers now?',
          answers: [
            { text: 'Still in term 1.', right: true },
            { text: 'In term 2: S5’s return started an election.' },
            { text: 'S5 in term 2, the others in term 1.' },
          ],
        },
        because: 'S1 keeps nextIndex for every follower and sends from there on (LR-3). No client had to do anything.',
      },
      claims: [],
    },
    {
      id: 'summary',
      text: 'A write waits for the leader and its fastest followers, a majority together. Whoever is slow or down gets it later.',
      claims: ['a-minority-may-lack-it'],
    },
  ],
  quiz: [],
};
