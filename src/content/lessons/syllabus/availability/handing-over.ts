import type { Lesson } from '../../types.ts';

export const handingOver: Lesson = {
  id: 'handing-over',
  part: 'availability',
  title: 'Handing over',
  goal: 'Say how a leader hands over without a long gap, and what happens when its successor does not come.',
  misconception: 'a new leader costs an election timeout, however it comes about.',
  minutes: 7,
  sections: ['diss. §3.10', 'diss. §4.2.3'],
  teacher:
    'Real clusters do this at each restart for an update. Ask what the class would do with a leader that is to be switched off: most crash it. ' +
    'Read both times without a leader off the timeline. 7 minutes. Next: What a server may forget.',
  runs: {
    main: { scenario: 'leadership-transfer' },
    crashed: { scenario: 'transfer-target-crashes' },
    ignored: { scenario: 'transfer-ignored' },
  },
  steps: [
    {
      id: 'maintenance',
      run: 'main',
      at: 'asked',
      jump: true,
      shows: 'logs',
      text: 'S1 leads, and is to be switched off for an update. So it is asked to hand over to S2. S2 was cut off for a moment and lacks two entries. A client is about to write z=3 to S1.',
      highlight: [
        { kind: 'log', server: 1 },
        { kind: 'log', server: 2 },
      ],
      question: {
        text: 'Write S2’s log when it starts its election: the term of each entry.',
        prompt: {
          kind: 'log',
          server: 2,
          right: '1 1',
          wrong: [
            {
              answer: '1 1 1',
              misconception: 'A leader that hands over goes on taking writes.',
              because: 'From the moment it is asked, S1 takes no writes. It has sent z=3 away (LT-1).',
            },
            {
              answer: '1',
              misconception: 'A successor needs the newest entry alone.',
              because: 'A log has no gaps. S1 has sent both entries.',
            },
          ],
          otherwise: {
            misconception: 'S2 starts at once, with the log that it has.',
            because: 'Then all others would refuse it. S1 brings its log level first (LT-2).',
          },
        },
        hint: 'With which log can S2 win? And does S1 still take writes?',
        until: 'told',
        observation: {
          text: 'What did S1 do with z=3?',
          answers: [{ text: 'It stored it.' }, { text: 'It sent the client away.', right: true }],
        },
        because: 'S1 took no more writes and sent S2 what it lacked. Then it told S2 to start an election at once.',
      },
      claims: [],
    },
    {
      id: 'short-gap',
      at: 's2-leads',
      shows: 'timeline',
      text: 'S1 led until S2’s request for votes arrived. Then S2 won term 2. Nobody led for about 10 milliseconds: until the votes were back.',
      highlight: [{ kind: 'server', server: 2 }],
    },
    {
      id: 'long-gap',
      at: 's2-crashes',
      jump: true,
      text: 'For comparison: S2 crashes. Nobody has been told to take over.',
      highlight: [{ kind: 'server', server: 2 }],
      question: {
        text: 'How long will nobody lead this time?',
        prompt: {
          kind: 'choice',
          answers: [
            {
              text: 'As long as before',
              detail: 'An election is an election.',
              misconception: 'The election itself takes the time.',
              because: 'The election took about 15 ms. Before it the others waited for a timeout.',
            },
            { text: 'About ten times as long', detail: 'They have to miss S2 first.', right: true },
            {
              text: 'Until S2 is back',
              detail: 'It is the leader.',
              misconception: 'A cluster waits for its leader.',
              because: 'The other four are a majority. They elected S1.',
            },
          ],
        },
        hint: 'What has to happen before anybody starts an election?',
        until: 'next-leader',
        observation: {
          text: 'What took most of the time?',
          answers: [
            { text: 'Asking for votes.' },
            { text: 'Waiting for an election timeout.', right: true },
            { text: 'Sending entries.' },
          ],
        },
        because: 'Nobody led for about 125 ms. Most of it was waiting: an election timeout had to run out.',
      },
    },
    {
      id: 'no-successor',
      run: 'crashed',
      at: 's2-crashes',
      jump: true,
      text: 'Once more S1 is to hand over to S2. This time S2 crashes before S1’s word arrives. S1 takes no writes.',
      question: {
        text: 'Click the server that leads half a second later.',
        prompt: {
          kind: 'server',
          right: [1],
          wrong: [
            {
              answer: 2,
              misconception: 'The successor leads as soon as it is named.',
              because: 'S2 has to win an election first, and it is down.',
            },
          ],
          otherwise: {
            misconception: 'A leader that hands over has stepped down.',
            because: 'S1 goes on with its heartbeats, so nobody else starts an election.',
          },
        },
        hint: 'When does a leader that hands over step down?',
        until: 'leads-on',
        observation: {
          text: 'In which term is S1 now?',
          answers: [{ text: 'In term 1.', right: true }, { text: 'In term 2.' }],
        },
        because:
          'S1 has led all the time. After an election timeout it gave the transfer up and took writes again (LT-4).',
      },
    },
    {
      id: 'ignored',
      run: 'ignored',
      at: 'ignored',
      jump: true,
      text: 'Here loyal voters are on: whoever hears S1 ignores other candidates. One rule is off, so they ignore S2 as well, though S1 has chosen it.',
      highlight: [{ kind: 'server', server: 2 }],
    },
    {
      id: 'cost',
      at: 'next-leader',
      text: 'S2’s term 2 ended S1’s leadership, but nobody had voted for S2. The others had to miss S1 first, as after a crash. And then S1 won, not S2.',
    },
    {
      id: 'your-turn',
      run: 'main',
      at: 'end',
      jump: true,
      text: 'Now it is your cluster, with all rules on. S1 leads term 3, and S2 is down.',
      highlight: [{ kind: 'server', server: 1 }],
      task: {
        instruction: 'Right-click S1 or press it long. Choose “Hand over”, and then the server that is to lead.',
        until: { condition: 'leaderElected', args: { server: 0 } },
        hint: 'Or select S1 and press Shift+T. If the clock stands still, press Play.',
        because: 'S1 told it to start at once, and the others let it through.',
      },
    },
    {
      id: 'summary',
      text: 'So S2 has to say that its leader sent it, and loyal voters let it through (LT-3). Then a transfer costs a few messages in place of a timeout.',
    },
  ],
  quiz: ['q27'],
};
