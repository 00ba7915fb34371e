import type { Lesson } from '../../types.ts';

export const staleRead: Lesson = {
  id: 'stale-read',
  part: 'clients',
  title: 'Reading from the leader',
  goal: 'Tell from calls and answers alone whether a history is linearizable.',
  misconception: 'whoever reads from the leader gets the latest value.',
  minutes: 8,
  sections: ['§8', 'diss. §6.4'],
  teacher:
    'Two reads here miss a write, and one of them is allowed. Draw the bars on the board, and let the class put a point on each. ' +
    'Collect cures before you go on. 8 minutes. Next: Ask a majority first.',
  runs: { main: { scenario: 'stale-read' } },
  steps: [
    {
      id: 'bars',
      run: 'main',
      at: 'overlap',
      jump: true,
      text: 'Clients see no terms and no logs: they ask, and later get an answer. The timeline draws that as a bar. C1 has just sent x=1, and C2 asks for x before C1 has its answer.',
      highlight: [{ kind: 'server', server: 1 }],
      question: {
        text: 'x had no value before. Which answer to C2 would be correct?',
        prompt: {
          kind: 'choice',
          answers: [
            {
              text: '“x is 1”, and nothing else',
              misconception: 'A write takes effect when it is sent.',
              because:
                'It takes effect at some moment before its answer. C1 still waits, so that moment may be yet to come.',
            },
            {
              text: '“No value”, and nothing else',
              misconception: 'A write takes effect when its answer arrives.',
              because: 'That is the latest moment. It may take effect earlier, and then a read sees it.',
            },
            { text: 'Either of the two', right: true },
          ],
        },
        hint: 'Could the two clients tell who was served first?',
        until: 'x-is-1',
        observation: {
          text: 'Who had an answer first?',
          answers: [{ text: 'C1, the writer.' }, { text: 'C2, the reader.', right: true }],
        },
        because:
          'Operations that overlap may take effect in either order. Here the read came first, and C2 heard “no value”.',
      },
    },
    {
      id: 'linearizable',
      at: 'reads-1',
      text: 'C2 asks again after the write is done, and must get 1. Each operation has to seem to happen at one point of its bar, on a single copy of the data. The marks on the bars are such points. If they exist, the history is linearizable.',
      speakerNotes: 'The history is all calls and answers with their times. The definition says nothing of servers.',
    },
    {
      id: 'cut',
      at: 'writes-5',
      text: 'Now S1 and S2 are cut off from the others. The clients still reach every server, and C1 sends x=5 to S1.',
      highlight: [{ kind: 'server', server: 1 }],
    },
    {
      id: 'unknown',
      at: 'unknown',
      text: 'S3 leads term 2, and C1 has had no answer from S1. Its bar stays open: for all C1 knows, x=5 may take effect later, or not at all.',
    },
    {
      id: 'two-leaders',
      at: 'x-is-2',
      shows: 'logs',
      text: 'S3 has told C2 that x=2 is done. S1 still believes that it leads. In this run a leader answers reads straight from its store.',
      highlight: [
        { kind: 'server', server: 1 },
        { kind: 'server', server: 3 },
      ],
      claims: ['two-leaders-at-once'],
      question: {
        text: 'C1 now asks S1 for x. Which value will it get?',
        prompt: {
          kind: 'number',
          right: 1,
          unit: '',
          wrong: [
            {
              answer: 2,
              misconception: 'Whoever reads from a leader gets the latest value.',
              because: 'Nothing of term 2 has reached S1.',
            },
            {
              answer: 5,
              misconception: 'A read returns the last entry of the log.',
              because: 'x=5 is not committed, so S1 has not applied it.',
            },
          ],
          otherwise: {
            misconception: 'A read can return a value that nobody has written.',
            because: 'The store holds what S1 has applied last, and that is x=1.',
          },
        },
        hint: 'Which entries has S1 applied?',
        until: 'stale',
        observation: {
          text: 'Whom did S1 ask before it answered?',
          answers: [{ text: 'S2.' }, { text: 'S3.' }, { text: 'Nobody.', right: true }],
        },
        because: 'S1 has answered from its store, which says x=1. That is a stale read.',
      },
    },
    {
      id: 'no-order',
      shows: 'timeline',
      text: 'The bar of x=2 ends before the bar of this read begins. Wherever you put the two points, the read comes later, so it must not return 1. The history is not linearizable.',
    },
    {
      id: 'properties',
      text: 'A client has had a wrong answer. Now the network will heal, and S1 will hear of term 2.',
      question: {
        text: 'Which of Raft’s five safety properties is broken in this run?',
        prompt: {
          kind: 'choice',
          answers: [
            {
              text: 'Election safety',
              misconception: 'Two leaders at one time break election safety.',
              because: 'It allows one leader in each term. S1 leads term 1, and S3 term 2.',
            },
            {
              text: 'State machine safety',
              misconception: 'All stores must be equal at every moment.',
              because: 'Servers must apply the same entries in the same order. S1 was merely behind.',
            },
            { text: 'None of the five', right: true },
          ],
        },
        hint: 'Has the read changed any log?',
        until: 'repaired',
        observation: {
          text: 'Which entry has S1 removed from its log?',
          answers: [
            { text: 'x=1, which was committed.' },
            { text: 'x=5, which was not committed.', right: true },
            { text: 'None.' },
          ],
        },
        because:
          'The five properties speak of leaders and logs. This read has bypassed the log, so they do not protect it.',
      },
    },
    {
      id: 'your-turn',
      at: 'x-is-2',
      jump: true,
      text: 'Back to the moment when x=2 is done. Even on the majority side, some stores are still behind. Get a stale answer there yourself.',
      highlight: [{ kind: 'server', server: 4 }],
      task: {
        instruction:
          'Right-click or long-press S4, and choose “Read here”. Send it with the way “Any server”, and let the run play.',
        until: { condition: 'notLinearizable', args: {} },
        hint: 'Read before the next heartbeat of S3 tells S4 of the commit. If you are late, go back a step.',
        because: 'That server had not applied x=2 yet, and it asked nobody.',
      },
    },
    {
      id: 'summary',
      text: 'A read must see every write that was done before it began. A server that believes it leads may have a successor already. So its own store is not enough.',
    },
  ],
  quiz: ['q34', 'q35'],
};
