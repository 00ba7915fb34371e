import type { Lesson } from '../../types.ts';

export const replacingAServer: Lesson = {
  id: 'replacing-a-server',
  part: 'membership',
  title: 'Replacing a server',
  goal: 'Explain when the order of a replacement matters, and why the new server gets a new name.',
  misconception: 'a server with an empty disk can come back and copy what it lacks.',
  minutes: 7,
  sections: ['§5.1', 'diss. §4.4'],
  teacher:
    'People who run clusters do this more often than anything else of this part. Ask what the class would do with a server whose disk is dead: most put in a new disk and start it again. ' +
    'If the old server is dead already, the cluster has none to spare until the change is done, so be quick. ' +
    'The manual of etcd removes a dead member first: there a new one can count before it has the log, and may turn out not to answer. 7 minutes. Next: Removing the leader.',
  runs: {
    main: { scenario: 'replace-server' },
    removeFirst: { scenario: 'remove-before-add' },
    addFirst: { scenario: 'add-before-remove' },
    oldName: { scenario: 'old-name-empty-disk' },
  },
  steps: [
    {
      id: 'dead',
      run: 'main',
      at: 'asked',
      jump: true,
      shows: 'logs',
      text: 'S3 is dead for good. The leader, S2, replaces it in two single-server changes. Here S2 adds S4 first, and then removes S3.',
      highlight: [{ kind: 'server', server: 3 }],
      question: {
        text: 'How many servers must store the entry that adds S4 before it is committed?',
        prompt: {
          kind: 'number',
          right: 3,
          unit: '',
          wrong: [
            {
              answer: 2,
              misconception: 'A dead server does not count, or the old configuration decides.',
              because:
                'The new configuration takes effect when it is appended. It has four servers, including the dead S3.',
            },
            {
              answer: 4,
              misconception: 'Every server has to agree to a membership change.',
              because: 'A configuration entry needs a majority, like any other entry.',
            },
          ],
          otherwise: {
            misconception: 'The leader can change the configuration by itself.',
            because: 'The entry needs a majority of {S1, S2, S3, S4}.',
          },
        },
        hint: 'Which servers are in the configuration once S2 appends the entry?',
        until: 'added',
        observation: {
          text: 'Is S3 still a member?',
          answers: [{ text: 'Yes.', right: true }, { text: 'No.' }],
        },
        because:
          'S1, S2 and S4 are three of four. Removing S3 first would be valid too, because a dead server contributes nothing (MC-14).',
      },
    },
    {
      id: 'replaced',
      at: 'goes-on',
      text: 'S3 has been removed as well. Then S1 crashed, and S2 and S4 served the client. The cluster can spare a server again.',
      highlight: [
        { kind: 'server', server: 2 },
        { kind: 'server', server: 4 },
      ],
    },
    {
      id: 'other-order',
      run: 'removeFirst',
      at: 's1-down',
      jump: true,
      text: 'The other order, with an old server that still works. S3 was removed first, so S1 and S2 are the members. Before S4 was added, S1 crashed. S2 and S3 run.',
      highlight: [
        { kind: 'server', server: 2 },
        { kind: 'server', server: 3 },
      ],
      question: {
        text: 'Who will lead?',
        prompt: {
          kind: 'choice',
          answers: [
            {
              text: 'S2, with S3’s vote',
              detail: 'Two of three servers run.',
              misconception: 'Whoever runs can vote.',
              because: 'S3 is no member any more. Its vote would not count.',
            },
            { text: 'Nobody', detail: 'S2 needs S1.', right: true },
            {
              text: 'S2 alone',
              detail: 'It is the last member that runs.',
              misconception: 'Servers that are down do not count.',
              because: 'They do. There are two members, and a majority of two is both.',
            },
          ],
        },
        hint: 'How many votes are a majority of two?',
        until: 'stuck',
        observation: {
          text: 'What is S2 now?',
          answers: [{ text: 'A candidate.', right: true }, { text: 'The leader.' }],
        },
        because: 'S2 has one of two votes. And without a leader, nobody can add S4.',
      },
    },
    {
      id: 'right-order',
      run: 'addFirst',
      at: 's2-leads',
      jump: true,
      text: 'The same crash when S4 was added first. There are four members, and three of them run. S2 leads with the votes of S3 and S4.',
      highlight: [{ kind: 'server', server: 2 }],
    },
    {
      id: 'old-name',
      run: 'oldName',
      at: 'empty',
      jump: true,
      text: 'And here S3 got a new disk and came back as S3. Before that, x=1 was committed on S1 and S3. S2 lacks x=1 and asks for votes.',
      highlight: [{ kind: 'server', server: 2 }],
      question: {
        text: 'Which server votes for S2, besides S2 itself? Click it.',
        prompt: {
          kind: 'server',
          right: [3],
          wrong: [
            {
              answer: 1,
              misconception: 'The old leader gives way to the next one.',
              because: 'S1 has x=1 and refuses a log that lacks it.',
            },
          ],
          otherwise: {
            misconception: 'A server that had an entry keeps others from losing it.',
            because: 'S3 has forgotten x=1. To it, S2’s empty log is as good as its own.',
          },
        },
        hint: 'Who no longer knows of x=1?',
        until: 's2-leads',
        observation: {
          text: 'Does the new leader have x=1?',
          answers: [{ text: 'Yes.' }, { text: 'No.', right: true }],
        },
        because: 'S3 had promised to keep x=1, and has forgotten that. So S2 leads without a committed entry (PS-6).',
      },
    },
    {
      id: 'summary',
      text: 'If the old server still runs, add the new one first. If it is dead, either order works. Give the new server a new name, because it lacks the old server’s votes and entries.',
    },
  ],
  quiz: ['q32'],
};
