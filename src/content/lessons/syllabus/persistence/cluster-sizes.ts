/** The lesson on cluster size and fault tolerance. */
import type { Focus } from '#formats/focus.ts';
import type { Lesson } from '../../types.ts';

const SECOND_WRITE_REPLICAS: Focus = { views: ['replicas'], entries: [{ index: 2 }] };

export const clusterSizes: Lesson = {
  id: 'sizes',
  topic: 'persistence',
  title: 'Cluster size and fault tolerance',
  goal: 'Work out how many server failures a cluster of two, three, four or five servers can tolerate.',
  misconception: 'each additional server lets the cluster tolerate one more failure.',
  minutes: 6,
  paperSections: ['§5.2', '§5.3'],
  instructorNotes:
    'Build a table with the class: clusters of 2, 3, 4 and 5 servers need majorities of 2, 2, 3 and 3, so they ' +
    'tolerate 0, 1, 1 and 2 failures. Watch for students who compute the majority from the servers that are up ' +
    'instead of from the whole cluster. Allow six minutes.',
  runs: {
    two: { scenario: 'two-servers' },
    three: { scenario: 'three-servers' },
    four: { scenario: 'four-servers' },
  },
  steps: [
    {
      id: 'two-work',
      startMarker: 'first-write',
      text: 'A cluster’s fault tolerance is the number of servers that can fail without stopping the service. We start with a cluster of two servers. S1 is the leader, and x=1 is committed because both servers have stored it.',
      slide: {
        headline: 'Two servers: a majority is both of them',
        caption:
          'Fault tolerance is the number of servers that can fail without stopping the service. Here, x=1 is committed because both servers store it.',
        focus: { views: ['replicas'], entries: [{ index: 1 }] },
      },
    },
    {
      id: 'two-minus-one',
      startMarker: 'sent',
      text: 'S2 is down, and a client sends x=2 to S1, which is still the leader.',
      slide: {
        headline: 'One of the two servers crashes',
        caption: 'A client sends x=2 to S1, which is still the leader.',
        focus: { views: ['cluster'], clients: [1], messages: [{ type: 'ClientRequest' }] },
        showEventsSinceMarker: 's2-down',
      },
      question: {
        text: 'Can x=2 be committed while S2 is down?',
        prompt: {
          kind: 'choice',
          answers: [
            {
              text: 'Yes',
              detail: 'The leader’s copy is enough.',
              misconception: 'An entry is committed as soon as the leader has stored it.',
              because:
                'An entry must be stored on a majority to be committed, and one server out of two is not a majority.',
            },
            {
              text: 'Yes',
              detail: 'Only running servers count.',
              misconception: 'A majority means more than half of the servers that are up.',
              because:
                'S1 cannot tell whether S2 has crashed or is just unreachable, so a majority means more than half of the whole cluster.',
            },
            {
              text: 'No',
              detail: 'A majority is both servers.',
              right: true,
            },
            {
              text: 'No',
              detail: 'S1 steps down immediately.',
              misconception: 'A leader steps down as soon as it loses its majority.',
              because:
                'In basic Raft (Figure 2), a leader steps down only when it sees a higher term. Some implementations add a check called CheckQuorum, but that check takes time.',
            },
          ],
        },
        hint: 'How many servers make up more than half of a two-server cluster?',
        playUntilMarker: 'not-stored',
        because:
          'S1 has stored x=2, but the entry cannot be committed until S2 stores it too (§5.3). A two-server cluster cannot tolerate any failures.',
        answerSlide: {
          headline: 'Two servers tolerate no failures',
          caption: 'One copy out of two is not a majority.',
          focus: SECOND_WRITE_REPLICAS,
        },
      },
      modelCheckerClaims: ['half-is-not-a-majority', 'commits-with-a-majority', 'leader-stays-until-higher-term'],
    },
    {
      id: 'two-stop',
      startMarker: 'gave-up',
      jumpsToStartMarker: true,
      text: 'The client gives up after one second. Without S2, x=2 remains uncommitted.',
      slide: {
        headline: 'S1 is still the leader, but the write is stuck',
        caption: 'The client gives up after one second, and x=2 remains uncommitted.',
        focus: { views: ['logs'], entries: [{ server: 1, index: 2 }], clients: [1] },
      },
    },
    {
      id: 'three',
      run: 'three',
      startMarker: 's1-down',
      jumpsToStartMarker: true,
      text: 'All three servers have stored x=1. S1 stays down.',
      slide: {
        headline: 'Three servers: the leader crashes',
        caption: 'All three servers have stored x=1, and S1 stays down.',
        focus: { views: ['logs'] },
        showEventsSinceMarker: 'first-write',
      },
      question: {
        text: 'Which servers could become the next leader? Select all that apply.',
        prompt: {
          kind: 'server',
          correctAnswer: [2, 3],
          pollOptions: [2, 3, [2, 3], [1, 2, 3]],
          wrongAnswerFeedback: [
            {
              answer: 2,
              misconception: 'The server with the next number takes over.',
              because:
                'Server numbers are only names. S3 could just as well have timed out first and won the election.',
            },
            {
              answer: 3,
              misconception: 'Only the server that heard from the leader most recently can replace it.',
              because: 'S2 and S3 have identical logs, so either server could win with the other’s vote.',
            },
            {
              answer: 1,
              misconception: 'A cluster waits for its crashed leader to return.',
              because: 'S2 and S3 are a majority of the three servers, so they can elect a leader while S1 is down.',
            },
          ],
        },
        hint: 'Which servers are running and have an up-to-date log?',
        playUntilMarker: 'next-leader',
        because:
          'S2 timed out first and won with two of the three votes (§5.2). A three-server cluster tolerates one failure.',
        answerSlide: {
          headline: 'Three servers tolerate one failure',
          caption: 'S2 and S3 are a majority, and either could win. S2 timed out first.',
          focus: { views: ['votes'] },
        },
      },
      modelCheckerClaims: ['majority-stays-available'],
    },
    {
      id: 'three-write',
      startMarker: 'second-write',
      text: 'The two remaining servers are a majority. The client noticed only a short delay.',
      slide: {
        headline: 'Two of three servers are enough to commit x=2',
        caption: 'The two remaining servers store the entry. The client notices only a short delay.',
        focus: SECOND_WRITE_REPLICAS,
      },
      modelCheckerClaims: [],
    },
    {
      id: 'four',
      run: 'four',
      startMarker: 'three-copies',
      jumpsToStartMarker: true,
      text: 'The last cluster has four servers, and S4 is down. A write still succeeds because the other three servers store it.',
      slide: {
        headline: 'Four servers also tolerate one failure',
        caption: 'S4 is down. A majority of four is three, so the write needs all of the other servers.',
        focus: { views: ['replicas'], entries: [{ index: 1 }] },
      },
    },
    {
      id: 'halves',
      startMarker: 'sent-again',
      text: 'S4 has restarted, but S1 and S2 can’t reach S3 and S4. A client sends a write to S1.',
      slide: {
        headline: 'A partition splits four servers in half',
        caption: 'S4 has restarted, and a client sends a write to S1.',
        focus: { views: ['cluster'], clients: [1], messages: [{ type: 'ClientRequest' }] },
        showEventsSinceMarker: 'halves',
      },
      question: {
        text: 'Which half of the cluster can make progress?',
        prompt: {
          kind: 'choice',
          answers: [
            {
              text: 'S1’s half',
              detail: 'That half has the leader.',
              misconception: 'The half that has the leader keeps working.',
              because:
                'An entry must be stored on three of the four servers to be committed, and S1 can reach only one other server.',
            },
            {
              text: 'Both halves',
              detail: 'S3 and S4 elect their own leader.',
              misconception: 'Half of the servers are enough to make a decision.',
              because:
                'If half of the servers were enough, the two halves could make conflicting decisions. Two votes out of four are not a majority.',
            },
            {
              text: 'Neither half',
              detail: 'Each half is too small.',
              right: true,
            },
          ],
        },
        hint: 'How many servers make up a majority of four?',
        playUntilMarker: 'two-of-four',
        because:
          'A majority of four servers is three. Each half has only two servers, so neither half can elect a leader or get an entry committed.',
        answerSlide: {
          headline: 'Two of four servers are not a majority',
          caption: 'Committing an entry and electing a leader both take three servers.',
          focus: SECOND_WRITE_REPLICAS,
        },
      },
      modelCheckerClaims: ['half-is-not-a-majority'],
    },
    {
      id: 'no-winner',
      startMarker: 'no-winner',
      jumpsToStartMarker: true,
      text: 'S3 and S4 request each other’s votes, but neither candidate can collect three of the four votes. The cluster avoids split brain, but it makes no progress.',
      slide: {
        headline: 'The other half cannot elect a leader either',
        caption:
          'S3 and S4 can collect at most two of the four votes. The cluster avoids split brain, but it makes no progress.',
        focus: { views: ['votes'] },
      },
      speakerNotes:
        'Point out that the fourth server makes the majority larger without letting the cluster tolerate more failures. With one server down, split votes are also more common in a four-server cluster than in a three-server cluster.',
      modelCheckerClaims: ['half-is-not-a-majority'],
    },
    {
      id: 'summary',
      run: 'three',
      startMarker: 'second-write',
      jumpsToStartMarker: true,
      text: 'Clusters of 2, 3, 4 and 5 servers need majorities of 2, 2, 3 and 3, so they tolerate 0, 1, 1 and 2 failures. Adding one server to an odd-sized cluster does not improve its fault tolerance, which is why clusters usually have three or five servers.',
      slide: {
        headline: 'A fourth server adds no fault tolerance',
        caption: 'Three servers need a majority of two, so they tolerate one failure.',
        focus: { views: ['replicas'] },
        showEventsSinceMarker: 'sent',
        comparison: {
          run: 'four',
          marker: 'three-copies',
          showEventsSinceMarker: 'sent',
          names: ['Three servers', 'Four servers'],
          caption: 'Four servers need three, so they also tolerate just one. It takes five to tolerate two.',
        },
      },
    },
  ],
  quizItemIds: ['q22'],
  breakItLevel: 'halfIsEnough',
};
