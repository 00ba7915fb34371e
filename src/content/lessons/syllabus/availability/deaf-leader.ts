import type { Lesson } from '../../types.ts';

export const deafLeader: Lesson = {
  id: 'deaf-leader',
  part: 'availability',
  title: 'A leader that hears nobody',
  goal: 'Say why a deaf leader stops a whole cluster, and which options together cure that.',
  misconception: 'followers replace a leader that no longer works.',
  minutes: 8,
  sections: ['§6', 'diss. §6.2', 'diss. §9.6'],
  teacher:
    'Build a table on the board: nothing, CheckQuorum alone, with loyal voters, with PreVote. Let the class fill in who leads after two seconds, ' +
    'and what happens when S1 hears again. 8 minutes. Next: Half of the links.',
  runs: {
    plain: { scenario: 'deaf-leader' },
    alone: { scenario: 'deaf-leader-check-quorum' },
    loyal: { scenario: 'deaf-leader-loyal-voters' },
    both: { scenario: 'deaf-leader-prevote' },
  },
  steps: [
    {
      id: 'deaf',
      run: 'plain',
      at: 'stored',
      jump: true,
      text: 'S1 leads term 1, and it has become deaf: all that it sends arrives, and nothing reaches it. A client has written x=1 to it, and the others have stored that.',
      highlight: [{ kind: 'server', server: 1 }],
      question: {
        text: 'How far does S1’s commitIndex come while it is deaf?',
        prompt: {
          kind: 'number',
          right: 0,
          unit: '',
          wrong: [
            {
              answer: 1,
              misconception: 'A leader knows what its followers have stored.',
              because: 'It knows what they answer, and no answer reaches S1. It counts one copy: its own.',
            },
          ],
          otherwise: {
            misconception: 'A commitIndex can be ahead of the log.',
            because: 'S1’s log has one entry, and S1 knows of one copy of it.',
          },
        },
        hint: 'Who tells S1 about the other copies?',
        until: 'no-election',
        observation: {
          text: 'Which server has started an election?',
          answers: [{ text: 'S2.' }, { text: 'None.', right: true }, { text: 'All but S1.' }],
        },
        because:
          'x=1 is committed, but no response reaches S1, so its commitIndex stays 0. The others hear its heartbeats and look for no new leader.',
      },
    },
    {
      id: 'no-way-out',
      at: 'still-deaf',
      jump: true,
      text: 'Two seconds later it is still so. Nobody has a reason to act: the others hear a leader, and S1 hears of no later term.',
    },
    {
      id: 'check-quorum',
      run: 'alone',
      at: 's3-leads',
      jump: true,
      text: 'The same with CheckQuorum on. S1 has counted who answers, and has stepped down. The others missed it, and S3 leads term 2. S1 is a follower now, and still deaf.',
      highlight: [
        { kind: 'server', server: 1 },
        { kind: 'server', server: 3 },
      ],
      question: {
        text: 'Click the server that will end S3’s leadership.',
        prompt: {
          kind: 'server',
          right: [1],
          wrong: [
            {
              answer: 3,
              misconception: 'S3 will miss answers, too.',
              because: 'S2, S4 and S5 answer S3. Four of five are a majority.',
            },
          ],
          otherwise: {
            misconception: 'Any follower may grow impatient.',
            because: 'S2, S4 and S5 hear S3’s heartbeats, so their timers start again. S1 hears none.',
          },
        },
        hint: 'Whose election timer can run out?',
        until: 's3-deposed',
        observation: {
          text: 'Has S1 won the election?',
          answers: [{ text: 'Yes.' }, { text: 'No: no vote reaches it.', right: true }],
        },
        because: 'S1 heard no leader and started term 3. Its request reached S3, which stepped down (TM-1).',
      },
    },
    {
      id: 'restless',
      at: 'more-leaders',
      jump: true,
      text: 'It goes on like that. In two and a half seconds S1 has deposed five leaders, and S4 will be the sixth. CheckQuorum alone has cured one fault and brought another.',
    },
    {
      id: 'loyal-voters',
      run: 'loyal',
      at: 'ignored',
      jump: true,
      text: 'A first cure: loyal voters. Whoever hears a leader does not answer other candidates. S1 has asked ten times, its term has grown, and S3 still leads.',
      highlight: [
        { kind: 'server', server: 1 },
        { kind: 'server', server: 3 },
      ],
      question: {
        text: 'Now S1 will hear again. What will that cost?',
        prompt: {
          kind: 'choice',
          answers: [
            {
              text: 'Nothing',
              detail: 'S1 follows S3.',
              misconception: 'Whoever is ignored does no harm.',
              because: 'S1’s term has grown. It refuses S3’s heartbeat, and S3 has to step down.',
            },
            { text: 'One election', detail: 'S1 is in a later term.', right: true },
            {
              text: 'One election after the other',
              detail: 'As before.',
              misconception: 'A server that has disturbed will go on.',
              because: 'S1 disturbed because it heard no leader. From now on it hears one.',
            },
          ],
        },
        hint: 'What does S1 answer to a heartbeat of term 2?',
        until: 'next-leader',
        observation: {
          text: 'Why did S3 step down?',
          answers: [
            { text: 'S1 asked it for its vote.' },
            { text: 'S1 refused its heartbeat and named a later term.', right: true },
            { text: 'A majority no longer answered.' },
          ],
        },
        because: 'Loyal voters ignore requests for votes. An answer with a later term still ends a leadership (TM-1).',
      },
    },
    {
      id: 'prevote',
      run: 'both',
      at: 'quiet',
      jump: true,
      text: 'A second cure: PreVote with CheckQuorum. S1 asks before it starts a term, and the others say no. It is still in term 1.',
      highlight: [{ kind: 'server', server: 1 }],
    },
    { id: 'peace', at: 'peace', jump: true, text: 'S1 hears again and follows S3. Nobody else has noticed.' },
    {
      id: 'summary',
      text: 'Without CheckQuorum the deaf leader stays. With it alone, it deposes those who follow. Loyal voters reduce that to one election at the end, and PreVote to none.',
    },
  ],
  quiz: ['q18', 'q26'],
};
