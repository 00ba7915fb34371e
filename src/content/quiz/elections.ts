/** What is asked of elections apart from their lessons. */
import equalTimeouts from '../lessons/syllabus/elections/equal-timeouts.json?raw';
import fourVotes from '../lessons/syllabus/elections/four-votes.json?raw';
import type { QuizItem } from './types.ts';
import farApart from './far-apart.json?raw';

export const elections: readonly QuizItem[] = [
  {
    id: 'q01',
    proof: { run: { text: fourVotes }, at: 'third-vote' },
    claims: ['majority-goes-on'],
    variants: [
      {
        text: 'Five servers. A candidate has asked all others. How many answers with a vote make it the leader?',
        answers: [
          {
            text: 'One',
            misconception: 'Any vote besides its own is enough.',
            because: 'With its own that makes two of five: no majority.',
          },
          { text: 'Two', right: true, because: 'Its own vote and two more are three of five, a majority (EL-3).' },
          {
            text: 'Three',
            misconception: 'A candidate’s own vote does not count.',
            because: 'It votes for itself first. With two more it has three of five.',
          },
          {
            text: 'Four',
            misconception: 'All servers must agree.',
            because: 'A majority is enough. Servers that are down could otherwise block every election.',
          },
        ],
      },
      {
        text: 'Seven servers, two of them are down. A candidate has three answers with a vote. Does it lead?',
        answers: [
          { text: 'Yes: four of seven', right: true, because: 'Four of seven are a majority, whoever is up (EL-3).' },
          {
            text: 'No: three of seven',
            misconception: 'A candidate’s own vote does not count.',
            because: 'It votes for itself when it starts its term, so it has four.',
          },
          {
            text: 'No: it waits for the fourth server that is up',
            misconception: 'Everyone who is up must answer.',
            because: 'A candidate leads as soon as the votes of a majority have reached it. Late votes change nothing.',
          },
        ],
      },
    ],
  },
  {
    id: 'q02',
    proof: { run: { scenario: 'split-vote' }, at: 'nobody-wins' },
    claims: [
      'a-tie-has-no-leader',
      'a-free-vote-ends-a-tie',
      'one-vote-per-term',
      'one-leader-per-term',
      'half-decides-nothing',
    ],
    variants: [
      {
        text: 'Four servers. Two candidates of term 1 have two votes each. Who leads term 1?',
        answers: [
          {
            text: 'The one that asked first',
            misconception: 'The first candidate wins a tie.',
            because: 'Only a majority wins. Two of four are none.',
          },
          {
            text: 'The one that wins when they vote again',
            misconception: 'Servers vote again in the same term.',
            because: 'Each server has one vote in a term. To vote again it needs a new term.',
          },
          {
            text: 'Nobody, now or later',
            right: true,
            because: 'All four votes of term 1 are given. A term may stay without a leader for ever.',
          },
          {
            text: 'Both, until one gives up',
            misconception: 'Half of the votes are enough.',
            because: 'Then one term could have two leaders. That must never happen.',
          },
        ],
      },
      {
        text: 'Five servers with equal logs, S5 is down. In term 6 S1 and S2 have two votes each. S5 restarts in term 5. S1’s request of term 6 reaches it first, and the answer arrives in time. Who leads term 6?',
        answers: [
          {
            text: 'Nobody: a tie ends the term',
            misconception: 'A tie ends a term at once.',
            because: 'A tie ends nothing. S5’s vote of term 6 is still free, and S1 still asks for it.',
          },
          {
            text: 'S1, with S5’s vote',
            right: true,
            because: 'A third vote of five makes a majority (EL-3), and S5’s vote of term 6 was still free.',
          },
          {
            text: 'S5 itself',
            misconception: 'A candidate can win although the others have voted for somebody else.',
            because: 'The other four have voted in term 6. S5 could have its own vote alone.',
          },
        ],
      },
    ],
  },
  {
    id: 'q03',
    proof: { run: { text: equalTimeouts }, at: 'term-4' },
    claims: ['one-vote-per-term', 'one-leader-per-term'],
    variants: [
      {
        text: 'The Raft paper recommends election timeouts of 150 to 300 ms, but it measured others too. Which of these had the shortest median time without a leader?',
        answers: [
          {
            text: '150-150 ms',
            misconception: 'Without chance nobody waits longer than needed.',
            because: 'Equal timeouts tie again and again: in Figure 16 that took more than 10 seconds.',
          },
          {
            text: '150-175 ms',
            right: true,
            because:
              'A little chance ends most ties, and short timeouts end soon. The paper still recommends 150 to 300 ms: there are few ties, and hardly any leader is replaced without need.',
          },
          {
            text: '150-300 ms',
            misconception: 'The recommended range is the fastest one.',
            because: 'In Figure 16 its median is about 171 ms. With 150-175 ms it is about 141 ms.',
          },
        ],
      },
      {
        text: 'A team sets all election timeouts to exactly 200 ms. The leader crashes just after its heartbeat has reached all others at the same instant. What happens?',
        answers: [
          {
            text: 'A leader after about 200 ms',
            misconception: 'Chance only costs time.',
            because: 'All servers time out together and vote for themselves. Nobody has a majority.',
          },
          {
            text: 'One tie, and then a leader',
            misconception: 'After a tie somebody is faster, even with equal timeouts.',
            because: 'The next timeouts are equal again, so the next term begins in the same way.',
          },
          {
            text: 'Ties, term after term',
            right: true,
            because: 'Equal timers, reset together, end together. Chance is what makes one server first (EL-2).',
          },
          {
            text: 'Two leaders in one term',
            misconception: 'Bad timing endangers safety.',
            because: 'Each server has one vote per term, whatever the clocks do. Only progress suffers.',
          },
        ],
      },
    ],
  },
  {
    id: 'q25',
    proof: { run: { text: farApart }, at: 'stays' },
    claims: ['one-leader-per-term', 'one-vote-per-term', 'votes-for-no-log-behind', 'committed-stays'],
    variants: [
      {
        text: 'A cluster moves from one room to five continents. Its election timeouts are 150 to 300 ms, and now a message takes 200 ms. What must change?',
        answers: [
          {
            text: 'Election timeouts, so that a leader stays',
            right: true,
            because: 'Timeouts must be much longer than a round trip (EL-7). That is for progress, never for safety.',
          },
          {
            text: 'Election timeouts, so that data is safe',
            misconception: 'Safety rests on timing.',
            because: 'With short timeouts there is no leader and no commit, but nothing false is committed.',
          },
          {
            text: 'The size of a majority',
            misconception: 'Slow servers count less.',
            because: 'A majority counts servers, not their distance.',
          },
          {
            text: 'Nothing',
            misconception: 'Raft adapts its timeouts to the network.',
            because: 'A timeout shorter than a round trip ends before a vote can arrive. The run shows it.',
          },
        ],
      },
      {
        text: 'Election timeouts are far too short for the network. What is the worst that can happen?',
        answers: [
          {
            text: 'Two leaders in one term',
            misconception: 'Too many elections can give one term two leaders.',
            because: 'Each server votes once per term, however many terms there are (RV-2).',
          },
          {
            text: 'A committed entry is lost',
            misconception: 'Haste lets a server with an old log win.',
            because: 'Votes are refused to a log that is behind (RV-3), whatever the timing.',
          },
          {
            text: 'No leader lasts, so nothing is committed',
            right: true,
            because: 'Timing decides whether there is progress. Safety holds with any timing.',
          },
          {
            text: 'Two servers apply different entries at one index',
            misconception: 'Without a lasting leader each server applies what its own log holds.',
            because: 'A server applies only what is committed, and that is the same on all servers.',
          },
        ],
      },
    ],
  },
];
