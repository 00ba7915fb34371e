/** What is asked of safety apart from its lessons. */
import fourCopies from '../lessons/syllabus/safety/four-copies.json?raw';
import type { QuizItem } from './types.ts';

export const safety: readonly QuizItem[] = [
  {
    id: 'q05',
    hard: true,
    proof: { run: { text: fourCopies }, at: 'overwritten' },
    claims: ['four-of-five-can-be-lost', 'its-own-entry-protects-older-ones', 'a-voter-may-hold-more'],
    variants: [
      {
        text: 'An entry of an older term is on four of five servers, and it is not committed. Can it still be lost?',
        answers: [
          {
            text: 'Yes, the fifth server may be elected',
            right: true,
            because:
              'What counts is who can be elected, not how many copies there are. A log of a later term wins against all four.',
          },
          {
            text: 'No, four of five is a majority',
            misconception: 'A majority of copies makes any entry safe.',
            because: 'The fifth server may have a log of a later term. The others vote for it and are overwritten.',
          },
          {
            text: 'Only if three servers lose their disks',
            misconception: 'An entry that is stored can only be lost with a disk.',
            because: 'It is overwritten by a leader’s log, on disks that all work.',
          },
        ],
      },
      {
        text: 'S1 leads term 9. The logs of S1 to S4 end with the same entry of term 7. S5 lacks it: its log is shorter and ends in term 8. S1 crashes. Who can win?',
        answers: [
          {
            text: 'S2, S3 or S4 alone',
            misconception: 'An entry on a majority keeps everyone else from winning.',
            because: 'Voters compare last entries. S5’s is of term 8 and theirs are of term 7, so they vote for it.',
          },
          {
            text: 'S5 too, despite its shorter log',
            right: true,
            because: 'S5’s last term is 8, theirs is 7. They vote for it, and it overwrites the entry of term 7.',
          },
          {
            text: 'Not S5, its log is shorter',
            misconception: 'The longer log is the more up-to-date one.',
            because: 'The last term counts before the length.',
          },
        ],
      },
      {
        text: 'What makes an entry of term 3 safe under a leader of term 5?',
        answers: [
          {
            text: 'Copies on four of five servers',
            misconception: 'Four copies of five make any entry safe.',
            because: 'The fifth server’s log may end in term 4. Then it can be elected and overwrite them.',
          },
          {
            text: 'A term 5 entry after it, on a majority',
            right: true,
            because: 'Whoever wins a later term has a log at least as up to date, and so holds both entries.',
          },
          {
            text: 'That the client was answered',
            misconception: 'An answer to the client protects an entry.',
            because: 'The answer may only be given once the entry is safe. It does not make it so.',
          },
        ],
      },
    ],
  },
  {
    id: 'q06',
    proof: { run: { scenario: 'figure-7' }, at: 'elected' },
    claims: [
      'votes-for-no-log-behind',
      'a-voter-may-hold-more',
      'a-shorter-voter-is-enough',
      'the-last-log-cannot-win',
    ],
    variants: [
      {
        text: 'A candidate’s log ends with term 6 at index 10. Which voter refuses it?',
        answers: [
          {
            text: 'One whose log ends with term 3 at index 11',
            misconception: 'The longer log is the more up-to-date one.',
            because: 'Term 6 is later than term 3. The length counts only between equal terms.',
          },
          {
            text: 'One whose log ends with term 6 at index 11',
            right: true,
            because:
              'With equal last terms the longer log is more up to date. That voter is ahead, so it refuses (RV-3).',
          },
          {
            text: 'One whose log ends with term 4 at index 7',
            misconception: 'A voter refuses whoever’s log differs from its own.',
            because: 'It refuses only a log that is less up to date than its own.',
          },
        ],
      },
      {
        text: 'S1’s log has the terms 1 1 2, S2’s 1 1 1 1 1, S3’s 1 1. Who of them can win the next election?',
        answers: [
          {
            text: 'Only S1',
            misconception: 'Only the most up-to-date log can win.',
            because: 'Two of three are enough. S2 has its own vote and S3’s, though S1 refuses it.',
          },
          {
            text: 'Only S2',
            misconception: 'The longer log is the more up-to-date one.',
            because: 'S1’s log ends in a later term than both others, so they vote for S1.',
          },
          {
            text: 'S1 and S2',
            right: true,
            because: 'S1 can have every vote. S2 can have S3’s, which makes two of three.',
          },
          {
            text: 'Each of the three',
            misconception: 'Whoever asks first can win.',
            because: 'S3’s log is behind both others, so they refuse it.',
          },
        ],
      },
    ],
  },
  {
    id: 'q07',
    proof: { run: { scenario: 'figure-7' }, at: 'd-heartbeat' },
    claims: [
      'followers-can-have-more',
      'later-leaders-hold-it',
      'only-leaders-change-logs',
      'removes-only-by-replacing',
      'what-follows-a-conflict-goes-too',
    ],
    variants: [
      {
        text: 'Can a follower hold more entries than the newest leader?',
        answers: [
          {
            text: 'No',
            misconception: 'A follower can only lag behind.',
            because: 'In Figure 7, (c) and (d) hold more than the leader and stay so for a while.',
          },
          {
            text: 'Yes, uncommitted ones',
            right: true,
            because:
              'They come from an earlier leader. They stay until the present leader’s entries take their places.',
          },
          {
            text: 'Yes, committed ones too',
            misconception: 'The newest leader may lack committed entries.',
            because: 'What earlier terms committed is in its log, or no majority would have voted for it.',
          },
        ],
      },
      {
        text: 'S4 has three entries more than the new leader. What does S4 do with them?',
        answers: [
          {
            text: 'Send them to the leader',
            misconception: 'Entries also flow from followers to the leader.',
            because: 'Entries flow from the leader to its followers, never back.',
          },
          {
            text: 'Remove them at the first heartbeat',
            misconception: 'A heartbeat cuts off what the leader does not have.',
            because: 'A heartbeat carries no entry, so it conflicts with nothing (AE-3).',
          },
          {
            text: 'Keep them until an entry conflicts',
            right: true,
            because: 'The first conflict with an entry of the leader removes that entry and all after it (AE-3).',
          },
        ],
      },
    ],
  },
  {
    id: 'q08',
    proof: { run: { scenario: 'figure-7' }, at: 'six-logs' },
    claims: ['terms-grow-along-a-log', 'same-entry-same-log'],
    variants: [
      {
        text: 'Which log can exist? The numbers are the terms of its entries.',
        answers: [
          { text: '1 1 2', right: true, because: 'Along a log terms never decrease, and there are no gaps.' },
          {
            text: '1 2 1',
            misconception: 'A later entry may be of an older term.',
            because: 'A leader appends entries of its own term, which is at least that of the entry before.',
          },
          {
            text: '1 _ 2, with nothing at index 2',
            misconception: 'A log may have gaps for entries that come later.',
            because: 'A follower takes an entry only if it has the one before it (AE-2).',
          },
        ],
      },
      {
        text: 'Two logs have an entry of term 4 at index 6. What do you know of their first five entries?',
        answers: [
          {
            text: 'Nothing',
            misconception: 'One equal entry says nothing of those before it.',
            because: 'Each append checked the entry before it. So everything before index 6 agrees as well.',
          },
          {
            text: 'They are the same in both',
            right: true,
            because: 'That is Log Matching: equal index and term mean equal logs up to there.',
          },
          {
            text: 'They have the same terms, but maybe other commands',
            misconception: 'Index and term do not tell the command.',
            because: 'A leader puts one entry at an index of its term. The same index and term mean the same command.',
          },
        ],
      },
    ],
  },
  {
    id: 'q11',
    proof: { run: { scenario: 'figure-7' }, at: 'f-repaired' },
    claims: ['same-entry-same-log', 'removes-only-by-replacing'],
    variants: [
      {
        text: 'A leader’s nextIndex for one follower is wrong. What can happen?',
        answers: [
          {
            text: 'The follower’s log gets a gap',
            misconception: 'A follower stores whatever arrives, even behind a gap.',
            because: 'It refuses entries if it lacks the one before them (AE-2). Then the leader goes back.',
          },
          {
            text: 'Committed entries are removed',
            misconception: 'Sending an entry again removes what stands after it.',
            because: 'An entry that is there already changes nothing. Only a conflict removes (AE-3).',
          },
          {
            text: 'Nothing, except a few more messages',
            right: true,
            because: 'Too high is refused, and the leader goes back. Too low only sends again what is there.',
          },
        ],
      },
      {
        text: 'A new leader knows nothing of its followers’ logs. Where does it begin?',
        answers: [
          {
            text: 'At index 1, to be safe',
            misconception: 'Only sending everything is safe.',
            because: 'It begins at its own end. The followers’ refusals lead it back where needed.',
          },
          {
            text: 'At its own end',
            right: true,
            because: 'nextIndex is a guess: its own last index plus one. Refusals correct it (LR-5).',
          },
          {
            text: 'It asks each follower first',
            misconception: 'A leader must know a follower’s log before it may send.',
            because: 'There is no such message. A wrong guess is refused and costs nothing else.',
          },
        ],
      },
    ],
  },
];
