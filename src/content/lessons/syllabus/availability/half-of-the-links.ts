import type { Lesson } from '../../types.ts';

export const halfOfTheLinks: Lesson = {
  id: 'half-of-the-links',
  part: 'availability',
  title: 'Half of the links',
  goal: 'Say what PreVote cures where some links are down, and what it breaks without CheckQuorum.',
  misconception: 'a network is either whole or cut in two.',
  minutes: 8,
  sections: ['diss. §9.6', 'diss. §6.2'],
  teacher:
    'Draw the links that are left before you start: 1-2, 1-3, 2-3, 2-4, 3-5. Have the class follow term 2 from S4 to S3 with a finger. ' +
    'In the second half ask what keeps three servers that reach each other from electing one: S2’s loyalty. ' +
    'It has happened: on 2 November 2020 a half-broken switch left an etcd cluster at Cloudflare without a stable leader. ' +
    '8 minutes. Next: Handing over.',
  runs: { links: { scenario: 'few-links' }, alone: { scenario: 'prevote-alone' } },
  steps: [
    {
      id: 'five-links',
      run: 'links',
      at: 'commits',
      jump: true,
      text: 'Five of the ten links are down. S3 leads term 1 and still reaches a majority: x=1 has just been committed. S4 reaches S2 alone.',
      highlight: [{ kind: 'server', server: 4 }],
    },
    {
      id: 'term-2',
      at: 's4-asks',
      text: 'S4 hears no leader and starts term 2. It cannot reach S3.',
      highlight: [
        { kind: 'server', server: 3 },
        { kind: 'server', server: 4 },
      ],
      question: {
        text: 'Click the server that will tell S3 of term 2.',
        prompt: {
          kind: 'server',
          right: [2],
          wrong: [
            {
              answer: 4,
              misconception: 'A candidate reaches all others in the end.',
              because: 'The link between S3 and S4 is down. S4 reaches S2 alone.',
            },
          ],
          otherwise: {
            misconception: 'Every server hears of a new term at once.',
            because: 'Terms travel with messages. S4 can tell S2, and S2 can tell S3.',
          },
        },
        hint: 'Which link does S4 have? Where does it lead on?',
        until: 's3-steps-down',
        observation: {
          text: 'Did S2 vote for S4?',
          answers: [{ text: 'Yes.' }, { text: 'No, but it went on to term 2.', right: true }],
        },
        because:
          'S2 refused its vote, and went on to term 2. Then it refused S3’s heartbeat, so S3 stepped down (TM-1).',
      },
      claims: [],
    },
    {
      id: 'next-leader',
      at: 's2-leads',
      text: 'S2 wins term 3. Its links lead to S1, S3 and S4.',
      highlight: [{ kind: 'server', server: 2 }],
      question: {
        text: 'Click the server that will end S2’s leadership.',
        prompt: {
          kind: 'server',
          right: [5],
          wrong: [
            {
              answer: 4,
              misconception: 'Whoever has disturbed will disturb again.',
              because: 'S4 hears S2 now, so its timer starts again with each heartbeat.',
            },
          ],
          otherwise: {
            misconception: 'Any follower may grow impatient.',
            because: 'S1, S3 and S4 hear S2’s heartbeats. One server does not.',
          },
        },
        hint: 'Who does not hear S2?',
        until: 's2-steps-down',
        observation: {
          text: 'Which way did the later term get to S2?',
          answers: [{ text: 'Straight from S5.' }, { text: 'Through S3.', right: true }, { text: 'Through S4.' }],
        },
        because: 'S5 hears S3 alone, and S3 no longer leads. So S5 started a term, which got to S2 through S3.',
      },
    },
    {
      id: 'restless',
      at: 'more-leaders',
      jump: true,
      text: 'Whoever leads, S4 or S5 does not hear it. So it goes on: three seconds after the start, all are in term 12 or term 13.',
    },
    {
      id: 'with-prevote',
      at: 'more-leaders',
      compare: 'preVote',
      text: 'The same three seconds with PreVote. S4 asks S2 before it starts a term. S2 hears S3 and says no. No later term comes about, and S3 still leads term 1.',
    },
    {
      id: 'another-fault',
      run: 'alone',
      at: 's2-alone',
      jump: true,
      text: 'Another fault, with PreVote on. S5 is down. S4 leads and reaches S2 alone, so it can commit nothing. S1, S2 and S3 reach each other. S1 misses its leader first and asks.',
      highlight: [
        { kind: 'server', server: 1 },
        { kind: 'server', server: 4 },
      ],
      question: {
        text: 'Click every other server that will say yes to S1.',
        prompt: {
          kind: 'server',
          right: [3],
          wrong: [
            {
              answer: [2, 3],
              misconception: 'A majority that can talk elects a leader.',
              because: 'S2 still hears S4, and who hears a leader wants no other (PV-2).',
            },
            {
              answer: 2,
              misconception: 'Whoever knows the leader knows that it is useless.',
              because: 'S2 hears S4’s heartbeats. It does not know that S4 has lost its majority.',
            },
          ],
          otherwise: {
            misconception: 'Whoever is up says yes.',
            because: 'Who hears a leader says no (PV-2). S2 hears S4. S3 has missed S4 as S1 has, and hears S1.',
          },
        },
        hint: 'Who still hears S4?',
        until: 's2-says-no',
        observation: {
          text: 'In which term is S1 after the answers?',
          answers: [{ text: 'Still in term 1.', right: true }, { text: 'In term 2.' }],
        },
        because: 'S3 says yes, and S2 says no. With its own that is two of five, so S1 starts no term.',
      },
      claims: ['commits-with-a-majority'],
    },
    {
      id: 'stuck',
      at: 'no-progress',
      jump: true,
      text: 'More than three seconds later S4 still leads and has committed nothing. While S2 hears from S4 and S5 is down, no server can get three pre-votes.',
      highlight: [{ kind: 'server', server: 4 }],
    },
    {
      id: 'with-check-quorum',
      at: 'no-progress',
      compare: 'checkQuorum',
      text: 'The same run with CheckQuorum as well. S4 has counted who answers, and has stepped down. S2 no longer heard it, and leads term 2 now.',
    },
    {
      id: 'summary',
      text: 'PreVote protects a leader while a majority still hears from it; an isolated leader is replaced. With S5 down, one follower was enough to block every election. CheckQuorum fixes that: a leader without a majority steps down.',
    },
  ],
  quiz: ['q26', 'q17'],
};
