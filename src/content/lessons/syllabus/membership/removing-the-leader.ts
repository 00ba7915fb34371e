import type { Lesson } from '../../types.ts';

export const removingTheLeader: Lesson = {
  id: 'removing-the-leader',
  part: 'membership',
  title: 'Removing the leader',
  goal: 'Say until when a removed leader leads, and what a removed server does to the others.',
  misconception: 'a server stops as soon as it is removed.',
  minutes: 7,
  sections: ['§6', 'diss. §4.2.2', 'diss. §4.2.3'],
  teacher:
    'Ask who could finish the change if S1 stopped at once. Then ask who tells a removed follower that it is removed: nobody. ' +
    'In practice one switches it off. 7 minutes. This is the last lesson of the part.',
  runs: {
    main: { scenario: 'remove-leader' },
    tooEarly: { scenario: 'remove-leader-too-early' },
    follower: { scenario: 'removed-server' },
    ignored: { scenario: 'removed-server-ignored' },
  },
  steps: [
    {
      id: 'one-copy',
      run: 'main',
      at: 'one-copy',
      jump: true,
      shows: 'logs',
      text: 'S1 leads three servers and has been asked to remove itself. Look at entry 2: it names S2 and S3. S1 and S2 have stored it.',
      highlight: [{ kind: 'entry', server: 1, index: 2 }],
      question: {
        text: 'How many more servers must store entry 2 before it is committed?',
        prompt: {
          kind: 'number',
          right: 1,
          unit: '',
          wrong: [
            {
              answer: 0,
              misconception: 'Two copies on three servers are enough.',
              because:
                'S1 is not in the new configuration, so its copy does not count. A majority of {S2, S3} is both servers.',
            },
          ],
          otherwise: {
            misconception: 'The copy on S2 does not count yet.',
            because: 'S2 is in the new configuration, so its copy counts. S3’s copy is the one that is missing.',
          },
        },
        hint: 'Who are the members by entry 2?',
        until: 'steps-down',
        observation: {
          text: 'When did S1 step down?',
          answers: [{ text: 'When it wrote entry 2.' }, { text: 'When entry 2 was committed.', right: true }],
        },
        because: 'S1 leads without counting itself. With S3 both members have the entry, and S1 steps down (MC-9).',
      },
    },
    {
      id: 'too-early',
      run: 'tooEarly',
      at: 's2-refused',
      jump: true,
      text: 'In this run S1 stepped down as soon as it had written that. Nobody else has the entry. S2 has asked S1 for its vote, and S1’s log is longer, so it refused.',
      highlight: [{ kind: 'log', server: 1 }],
      question: {
        text: 'Now S1 asks S2 and S3. What comes of it?',
        prompt: {
          kind: 'choice',
          answers: [
            {
              text: 'They refuse it',
              detail: 'It has been removed from the cluster.',
              misconception: 'All know who has been removed.',
              because: 'S2 and S3 have not heard of it, and S1’s log is not behind.',
            },
            { text: 'It wins and stops again', detail: 'Its log says that it is removed.', right: true },
            {
              text: 'It wins and leads',
              detail: 'It finishes the change.',
              misconception: 'A removed leader leads until others know of it.',
              because: 'With the rules on it would. Here it stops at once, each time.',
            },
          ],
        },
        hint: 'What does S1 do here when its own log does not name it?',
        until: 'and-again',
        observation: {
          text: 'Who leads after two more elections?',
          answers: [{ text: 'S1.' }, { text: 'S2.' }, { text: 'Nobody.', right: true }],
        },
        because:
          'S1 wins term after term and stops each time, before anybody has heard of the change. So it has to lead on.',
      },
    },
    {
      id: 'a-follower',
      run: 'follower',
      at: 'removed',
      jump: true,
      shows: 'timeline',
      text: 'Another cluster, with four servers. The leader has just removed S1, which is a follower. From now on S1 is sent nothing more, and it goes on running.',
      question: {
        text: 'Which server starts the next election? Click it.',
        prompt: {
          kind: 'server',
          right: [1],
          otherwise: {
            misconception: 'A server that has been removed stays quiet.',
            because: 'The others hear their leader. S1 hears nobody, and nobody has told it why.',
          },
        },
        hint: 'Who hears no heartbeats any more?',
        until: 'asks',
        observation: {
          text: 'Does S1 know that it is removed?',
          answers: [{ text: 'Yes.' }, { text: 'No: its log does not say so.', right: true }],
        },
        because: 'S1’s election timer runs out. By its own log it is a member, so it asks for votes.',
      },
    },
    {
      id: 'restless',
      at: 'restless',
      jump: true,
      text: 'It deposes one leader after the other. Its log lacks a committed entry, so it does not win. It only brings unrest (MC-12).',
      claims: [],
    },
    {
      id: 'ignored',
      run: 'ignored',
      at: 'quiet',
      jump: true,
      text: 'The same with CheckQuorum and loyal voters. Whoever hears the leader does not answer S1. It has asked for three seconds, and the leader is still in term 1.',
      highlight: [{ kind: 'server', server: 1 }],
    },
    {
      id: 'summary',
      text: 'A removed leader leads until that is committed. A removed follower is told nothing: loyal voters keep it from deposing their leader until somebody switches it off.',
    },
  ],
  quiz: ['q23', 'q33'],
};
