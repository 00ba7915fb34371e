import type { Lesson } from '../../types.ts';

export const readingAtFollowers: Lesson = {
  id: 'reading-at-followers',
  part: 'clients',
  title: 'Reading at followers',
  goal: 'Tell monotonic reads from linearizable ones, and say what a follower needs for each.',
  misconception: 'all servers hold the same data, so any of them can answer.',
  minutes: 7,
  sections: ['§8', 'diss. §6.4', 'diss. §6.4.1'],
  teacher:
    'Ask for uses where an old value will do, such as a count of likes, and where it will not, such as a lock. ' +
    '7 minutes. Next: May I send it again?',
  runs: {
    any: { scenario: 'reads-go-back' },
    monotonic: { scenario: 'monotonic-reads' },
    follower: { scenario: 'follower-read' },
  },
  steps: [
    {
      id: 'any',
      run: 'any',
      at: 'reads-2',
      jump: true,
      shows: 'logs',
      text: 'To spread the load, let any server answer from its store. Nothing has failed here, though the link to S3 is slow. x=2 is done, and C1 has just read 2 at S1.',
      highlight: [{ kind: 'server', server: 1 }],
      claims: ['followers-learn-of-commits'],
      question: {
        text: 'Click every server that would answer 1 at this moment.',
        prompt: {
          kind: 'server',
          right: [2, 3],
          wrong: [
            {
              answer: 3,
              misconception: 'A follower applies an entry as soon as it has it.',
              because: 'S2 had stored x=2, but had not yet heard that it is committed.',
              proof: 'reads-2',
            },
          ],
          otherwise: {
            misconception: 'When a write is done, it is in every store.',
            because: 'S1 had applied x=2. The followers learn of the commit with a later AppendEntries.',
          },
        },
        hint: 'Who knows that x=2 is committed?',
        until: 'stale',
        observation: {
          text: 'C1 has asked S3 next. What has it read, in order?',
          answers: [{ text: '1, then 2.' }, { text: '2, then 1.', right: true }, { text: '2 both times.' }],
        },
        because: 'Both followers were behind. C1 asked S3 next and got 1 after 2: for C1, time ran backwards.',
      },
    },
    {
      id: 'monotonic',
      run: 'monotonic',
      at: 'reads-2',
      jump: true,
      shows: 'timeline',
      text: 'Now each answer names the index that it comes from. A client sends along the highest it has seen, and a server that is behind it waits (RI-6). C1 has seen index 3. C3 is new.',
      highlight: [{ kind: 'server', server: 3 }],
      question: {
        text: 'C1 and C3 both ask S3. What do they get?',
        prompt: {
          kind: 'choice',
          answers: [
            {
              text: 'C1 gets 1, and C3 gets 1',
              misconception: 'A server answers with whatever it has.',
              because: 'C1 names index 3, so S3 waits until it has applied that entry.',
            },
            { text: 'C1 gets 2, and C3 gets 1', right: true },
            {
              text: 'C1 gets 2, and C3 gets 2',
              misconception: 'Monotonic reads are linearizable.',
              because: 'C3 has seen nothing, so any state is new enough for it.',
            },
          ],
        },
        hint: 'Which index does C3 name?',
        until: 'fresh',
        observation: {
          text: 'Who had to wait for S3 to catch up?',
          answers: [{ text: 'C1.', right: true }, { text: 'C3.' }, { text: 'Both.' }],
        },
        because:
          'No client goes back in time: the reads are monotonic. But C3’s read is stale, so the history is not linearizable.',
      },
    },
    {
      id: 'follower',
      run: 'follower',
      at: 'asked',
      jump: true,
      text: 'For a linearizable read, a follower asks its leader for a readIndex, and applies up to there (RI-5). Here S1 and S2 are cut off, and x=2 is done at S3. C1 asks S2, and C2 asks S4.',
      highlight: [
        { kind: 'server', server: 2 },
        { kind: 'server', server: 4 },
      ],
      question: {
        text: 'Click every server that sends a client a value while the network is split.',
        prompt: {
          kind: 'server',
          right: [4],
          wrong: [
            {
              answer: [2, 4],
              misconception: 'It is enough that a follower reaches its leader.',
              because: 'The leader must confirm the readIndex with a majority. S1 finds none.',
            },
            {
              answer: 3,
              misconception: 'The follower passes the read on, and the leader answers it.',
              because: 'S3 sends an index to S4. The value comes from S4’s store.',
            },
          ],
          otherwise: {
            misconception: 'A follower read works on either side of the cut.',
            because: 'It needs a leader with a majority. S3 is one, and it lets S4 answer.',
          },
        },
        hint: 'What must a leader do before it names a readIndex?',
        until: 'waits',
        observation: {
          text: 'What did C2 get?',
          answers: [{ text: '1.' }, { text: '2.', right: true }, { text: 'No answer.' }],
        },
        because:
          'S3 confirmed readIndex 4, and S4 answered once it had applied entry 4. S2 got no readIndex, so C1 waits.',
      },
    },
    {
      id: 'summary',
      text: 'A follower’s store may be behind. An index from the client makes reads monotonic. An index from a confirmed leader makes them linearizable.',
    },
  ],
  quiz: ['q37'],
};
