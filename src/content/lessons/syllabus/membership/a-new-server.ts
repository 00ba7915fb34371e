import type { Lesson } from '../../types.ts';

export const aNewServer: Lesson = {
  id: 'a-new-server',
  part: 'membership',
  title: 'A new server',
  goal: 'Say from when on a new server counts, and what a learner is for.',
  misconception: 'a cluster is safer as soon as it has one server more.',
  minutes: 8,
  sections: ['diss. §4.2.1'],
  teacher:
    'Ask how long it takes to copy a log of some gigabytes. So long the cluster of the second run would stand still. ' +
    'Learners also serve as copies far away. 8 minutes. Next: Replacing a server.',
  runs: {
    first: { scenario: 'catch-up-first' },
    atOnce: { scenario: 'added-behind' },
    learner: { scenario: 'learner' },
    promoted: { scenario: 'learner-votes' },
    yours: { scenario: 'one-by-one' },
  },
  steps: [
    {
      id: 'catches-up',
      run: 'first',
      at: 's3-down',
      jump: true,
      shows: 'logs',
      text: 'S4 is new and has three of nine entries. Then S3 crashes. A client is about to write y=1 to S1.',
      highlight: [{ kind: 'log', server: 4 }],
      question: {
        text: 'Which server has to store y=1, besides S1, so that it is committed? Click it.',
        prompt: {
          kind: 'server',
          right: [2],
          wrong: [
            {
              answer: 4,
              misconception: 'A new server counts as soon as it is there.',
              because: 'S4 first catches up. Until then there are three members.',
            },
            {
              answer: [2, 4],
              misconception: 'Four servers need a majority of three at once.',
              because: 'S4 first catches up. Until then there are three members, and two are enough.',
            },
          ],
          otherwise: {
            misconception: 'A crashed server is no member any more.',
            because: 'S3 is still one of three members, and it is down. S2 has to store y=1.',
          },
        },
        hint: 'Is S4 a member yet?',
        until: 'y-committed',
        observation: {
          text: 'How many entries did S4 have then?',
          answers: [{ text: 'Three.', right: true }, { text: 'All of them.' }],
        },
        because: 'S4 is no member before it has caught up (MC-7). S1 and S2 are two of three.',
      },
    },
    {
      id: 'becomes-a-member',
      at: 'four',
      text: 'Now S4 has the log. S1 made it a member by appending a configuration entry. That entry is committed, because S1, S2 and S4 have it: three of four.',
      highlight: [{ kind: 'log', server: 4 }],
    },
    {
      id: 'counts-at-once',
      run: 'atOnce',
      at: 'waits',
      jump: true,
      text: 'The same with the rule off: S4 counts at once, with an empty log. S3 is down. S1 and S2 have y=1 as entry 11: two of four.',
      highlight: [{ kind: 'log', server: 4 }],
      question: {
        text: 'How many entries does S4 have to store before y=1 is committed?',
        prompt: {
          kind: 'number',
          right: 11,
          unit: '',
          wrong: [
            {
              answer: 1,
              misconception: 'A server can store the newest entry first.',
              because: 'A log has no gaps. S4 needs all that comes before y=1.',
            },
            {
              answer: 0,
              misconception: 'S1 and S2 are enough.',
              because: 'Two of four are no majority, and S3 is down.',
            },
          ],
          otherwise: {
            misconception: 'A part of the log is enough.',
            because: 'y=1 is entry 11, and a log has no gaps.',
          },
        },
        hint: 'At which index is y=1?',
        until: 'y-committed',
        observation: {
          text: 'Was anything committed while S4 was catching up?',
          answers: [{ text: 'Yes.' }, { text: 'No.', right: true }],
        },
        because: 'Three of four have to have it, and S3 is down. So the cluster waited until S4 had the whole log.',
      },
    },
    {
      id: 'learner',
      run: 'learner',
      at: 'two-copies',
      jump: true,
      text: 'Here S1, S2 and S3 are voters. S4 is a learner, which receives every entry too. S1 and S4 have stored x=1.',
      highlight: [{ kind: 'server', server: 4 }],
      question: {
        text: 'How many servers will have x=1 at the moment it becomes committed?',
        prompt: {
          kind: 'number',
          right: 3,
          unit: '',
          wrong: [
            {
              answer: 2,
              misconception: 'Every copy counts.',
              because: 'A learner’s copy does not count. S1 still needs a copy on S2 or S3.',
            },
          ],
          otherwise: {
            misconception: 'Every voter needs the entry, or the leader’s copy is enough.',
            because: 'Two of the three voters need it. With the learner’s copy, that makes three servers.',
          },
        },
        hint: 'Which of the servers with x=1 are voters?',
        until: 'committed',
        observation: {
          text: 'How many voters have x=1 now?',
          answers: [{ text: 'Two of three.', right: true }, { text: 'Three of four.' }],
        },
        because:
          'x=1 was committed once S2 stored it: two of three voters. The third copy, on the learner, did not count (LN-1).',
      },
    },
    {
      id: 'does-not-know',
      run: 'promoted',
      at: 's2-leads',
      jump: true,
      text: 'One surprise more. S3 was a learner and has been promoted, but has not heard of it. S1 crashed. S2 asked S3 for its vote, and S3 said yes: whoever asks knows who counts.',
      highlight: [{ kind: 'server', server: 3 }],
    },
    {
      id: 'your-turn',
      run: 'yours',
      at: 'four',
      jump: true,
      text: 'Now it is your cluster. S2 leads four members, and four survive no more crashes than three. Give it a fifth.',
      highlight: [{ kind: 'server', server: 2 }],
      task: {
        instruction: 'Press Shift+I, or choose “Members” below the stage. Then choose “Add a server”.',
        until: { condition: 'commits', args: { server: 2, index: 4 } },
        hint: 'If the clock stands still, press Play: the new server has to catch up.',
        because: 'S5 received the log. Then S2 wrote the five members, and a majority of them stored that.',
      },
    },
    {
      id: 'summary',
      text: 'First the log, then the vote. A learner stays at the first step for as long as one likes.',
    },
  ],
  quiz: ['q21'],
};
