/** What is asked of changing the members apart from its lessons. */
import type { QuizItem } from './types.ts';
import threeToNine from './three-to-nine.json?raw';

export const membership: readonly QuizItem[] = [
  {
    id: 'q31',
    proof: { run: { scenario: 'figure-10' }, at: 'two-leaders' },
    variants: [
      {
        text: 'A leader turns three members into five in a single step. Why is that dangerous?',
        answers: [
          {
            text: 'Five servers are slower than three',
            misconception: 'The danger is a matter of speed.',
            because: 'The danger is a second leader in the same term, however fast they are.',
          },
          {
            text: 'Old and new majorities can be disjoint',
            right: true,
            because:
              'Some go by three members and some by five. Two of the three and three of the five may be different servers.',
          },
          {
            text: 'The new servers have an empty log',
            misconception: 'Once the new ones have the log, nothing can happen.',
            because: 'It happens with full logs, too: not all have heard of the new members.',
          },
        ],
      },
      {
        text: 'S2 and S3 go by the members S1, S2, S3. S1, S4 and S5 go by all five. How many leaders can one term have?',
        answers: [
          {
            text: 'One: a server has one vote a term',
            misconception: 'One vote each is enough to have one leader.',
            because: 'It is, if all majorities share a server. These two do not.',
          },
          {
            text: 'Two: each group can elect one',
            right: true,
            because: 'S2 and S3 are two of three, S1, S4 and S5 are three of five. Each group elects a leader.',
          },
          {
            text: 'None: they do not agree on the members',
            misconception: 'A candidate checks that all know the same members.',
            because: 'Each goes by its own log, and asks those that it finds there.',
          },
        ],
      },
    ],
  },
  {
    id: 'q20',
    proof: { run: { text: threeToNine }, at: 'both' },
    variants: [
      {
        text: 'Three members become nine, by way of a time in which both groups must agree. What does an entry need in that time?',
        answers: [
          {
            text: 'Five of the nine servers',
            misconception: 'A majority of all servers decides.',
            because: 'There may be one old member alone among the five. The old ones need a majority, too.',
          },
          {
            text: 'Two of the old three and five of the new nine',
            right: true,
            because: 'Each group needs a majority of its own. A server that is in both counts in both.',
          },
          {
            text: 'All three old ones and five of the nine',
            misconception: 'All old members have to agree to a change.',
            because: 'A majority of the old ones is enough: two of three.',
          },
        ],
      },
      {
        text: 'S1 to S3 become S1 to S9, and both groups must agree now. S1, S4, S5, S6 and S7 have an entry. Is it committed?',
        answers: [
          {
            text: 'Yes: five of nine have it',
            misconception: 'The larger group decides.',
            because: 'Of S1, S2 and S3 one has it. Two are needed.',
          },
          {
            text: 'No: S2 or S3 must have it, too',
            right: true,
            because: 'The new members have their majority, and the old ones lack theirs.',
          },
          {
            text: 'No: seven of nine are needed',
            misconception: 'Both majorities are added up.',
            because: 'They are counted side by side. S1 counts in both.',
          },
        ],
      },
    ],
  },
  {
    id: 'q19',
    proof: { run: { scenario: 'bug-of-2015' }, at: 's1-leads-again' },
    hard: true,
    variants: [
      {
        text: 'Members change one server at a time, so old and new majorities overlap. What could still go wrong under the rules of 2014?',
        answers: [
          {
            text: 'Nothing',
            misconception: 'If each step is safe, so are two steps by two leaders.',
            because: 'Two leaders may change the same old members in two ways. Those majorities need not meet.',
          },
          {
            text: 'Two leaders each change the same old members',
            right: true,
            because:
              'Old and new majorities meet. The majorities of two different changes of the same old members may not.',
          },
          {
            text: 'The removed server votes for others',
            misconception: 'A vote of a removed server does harm.',
            because: 'Who asks counts the votes of its own members. Others make no difference.',
          },
        ],
      },
      {
        text: 'Four members S1 to S4. S1’s log says S1, S3, S4, and S2’s log says S2, S3, S4. Which majorities share no server?',
        answers: [
          {
            text: 'S1, S3 and S2, S4',
            right: true,
            because: 'Two are a majority in both groups. S1 with S3 and S2 with S4 have nobody in common.',
          },
          {
            text: 'S1, S3 and S2, S3',
            misconception: 'Two groups are apart if their leaders are.',
            because: 'S3 is in both.',
          },
          {
            text: 'None: each pair shares one',
            misconception: 'Majorities meet, whatever the members are.',
            because: 'Two of S1, S3, S4 and two of S2, S3, S4 can be four different servers.',
          },
        ],
      },
      {
        text: 'What does a new leader have to do before it changes the members?',
        answers: [
          {
            text: 'Ask the old leader',
            misconception: 'The old leader has to hand its plans over.',
            because: 'It may be down. A majority is enough.',
          },
          {
            text: 'Commit an entry of its own term',
            right: true,
            because:
              'Then a majority has an entry that is newer than any change of an earlier leader, and refuses that leader.',
          },
          {
            text: 'Wait for an election timeout',
            misconception: 'Time makes sure that old changes are gone.',
            because: 'An old change may come back after any time. A committed entry shuts it out.',
          },
        ],
      },
    ],
  },
  {
    id: 'q21',
    proof: { run: { scenario: 'learner-votes' }, at: 's2-leads' },
    variants: [
      {
        text: 'A learner is asked for its vote. What does it do?',
        answers: [
          {
            text: 'It refuses: it has no vote',
            misconception: 'A server decides itself whether its vote counts.',
            because:
              'It may have been promoted and not know. Then its refusal could leave the cluster without a leader.',
          },
          {
            text: 'It answers like any other server',
            right: true,
            because: 'Whoever asks counts the votes, and knows by its own log who is a voter.',
          },
          {
            text: 'It asks its leader first',
            misconception: 'A vote needs the leader’s consent.',
            because: 'There may be no leader. That is why somebody asks.',
          },
        ],
      },
      {
        text: 'The entry that makes S3 a voter is committed on S1 and S2. S3 has not heard of it. S1 crashes. Can S2 lead?',
        answers: [
          {
            text: 'No: S3 still is a learner',
            misconception: 'Each server’s own view decides about its vote.',
            because: 'S2’s log says that S3 is a voter, and S3 answers whoever asks.',
          },
          {
            text: 'Yes, with S3’s vote',
            right: true,
            because: 'S2 and S3 are two of three voters. S3 says yes without knowing that it counts.',
          },
          {
            text: 'Yes, alone',
            misconception: 'Servers that are down or do not know do not count.',
            because: 'There are three voters, so two votes are needed.',
          },
        ],
      },
    ],
  },
  {
    id: 'q32',
    proof: { run: { scenario: 'remove-before-add' }, at: 'stuck' },
    variants: [
      {
        text: 'Three servers work. One of them is old and is to be replaced by a new one. What comes first?',
        answers: [
          {
            text: 'Remove the old one',
            misconception: 'The place has to be free first.',
            because: 'Then two members are left, and one crash stops the cluster.',
          },
          {
            text: 'Add the new one',
            right: true,
            because: 'With four members three must agree, and one may crash. With two members none may.',
          },
          {
            text: 'It makes no difference',
            misconception: 'What counts is the end.',
            because: 'In between, two members survive no crash, and four survive one.',
          },
        ],
      },
      {
        text: 'S1, S2 and S3 were the members, and S3 has been removed. Before a new server is added, S1 crashes. Who leads?',
        answers: [
          {
            text: 'S2, with S3’s vote',
            misconception: 'Whoever runs can vote.',
            because: 'S3 is no member, so its vote does not count.',
          },
          {
            text: 'S2 alone',
            misconception: 'One of two is enough.',
            because: 'A majority of two is both.',
          },
          {
            text: 'Nobody, until S1 is back',
            right: true,
            because: 'S2 needs two of two votes. With the new server added first, three of four would run.',
          },
        ],
      },
    ],
  },
  {
    id: 'q23',
    proof: { run: { scenario: 'remove-leader' }, at: 'steps-down' },
    variants: [
      {
        text: 'A leader has removed itself from the members. When does it stop leading?',
        answers: [
          {
            text: 'At once',
            misconception: 'A server that is no member may not lead.',
            because: 'Perhaps nobody else knows of the change yet. Then nobody else could finish it.',
          },
          {
            text: 'When the change is committed',
            right: true,
            because:
              'Until then it leads without counting itself. Then it steps down, and the members elect one of them.',
          },
          {
            text: 'When another server has been elected',
            misconception: 'A leader waits for its successor.',
            because: 'The others hear it and elect nobody. It steps down by itself.',
          },
        ],
      },
      {
        text: 'S1 leads S1, S2 and S3, and removes itself. Which servers must have that entry to commit it?',
        answers: [
          {
            text: 'S1 and one more',
            misconception: 'The leader’s own copy counts in any case.',
            because: 'By that entry S1 is no member. Its copy counts for nothing.',
          },
          {
            text: 'S2 and S3',
            right: true,
            because: 'The new members commit it. There are two, and a majority of two is both.',
          },
          {
            text: 'All three',
            misconception: 'The removed server has to agree.',
            because: 'It has the entry, since it wrote it. That does not count.',
          },
        ],
      },
    ],
  },
  {
    id: 'q33',
    proof: { run: { scenario: 'removed-server' }, at: 'asks' },
    variants: [
      {
        text: 'A follower has been removed and goes on running. What does it do?',
        answers: [
          {
            text: 'It switches itself off',
            misconception: 'A removed server is told of it.',
            because: 'It is sent nothing more, so it does not know.',
          },
          {
            text: 'It tries to lead',
            right: true,
            because:
              'It hears no leader, so its election timer runs out. Its new terms depose the others’ leader, unless they are loyal or PreVote keeps it from starting any.',
          },
          {
            text: 'It follows the leader as before',
            misconception: 'A removed server still gets all entries.',
            because: 'The leader sends entries to members, and it is none.',
          },
        ],
      },
      {
        text: 'S4 has been removed, and asks for votes every few hundred milliseconds. What protects the others’ leader best?',
        answers: [
          {
            text: 'A list of removed servers on each server',
            misconception: 'The voters have to know who is a member.',
            because: 'Some may not have heard of it yet. What they do know is whether they hear a leader.',
          },
          {
            text: 'Ignoring candidates while a leader is heard',
            right: true,
            because: 'Loyal voters ignore it, and with it its term. So the leader stays.',
          },
          {
            text: 'Longer election timeouts',
            misconception: 'It asks because its timeout is too short.',
            because: 'It hears nobody. After any timeout it will ask.',
          },
        ],
      },
    ],
  },
];
