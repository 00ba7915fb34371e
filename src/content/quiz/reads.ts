/** What is asked of reads apart from their lessons. */
import type { QuizItem } from './types.ts';

export const reads: readonly QuizItem[] = [
  {
    id: 'q34',
    proof: { run: { scenario: 'stale-read' }, at: 'reads-1' },
    variants: [
      {
        text: 'x is 3. C1 sends x=4 at 10 ms, and hears “done” at 50 ms. C2 reads from 20 to 30 ms, and gets 3. Is that linearizable?',
        answers: [
          {
            text: 'Yes: the two operations overlap',
            right: true,
            because: 'The two overlap, so the read may take effect before the write.',
          },
          {
            text: 'No: the write began first',
            misconception: 'A write takes effect when it is sent.',
            because: 'It may take effect as late as 50 ms, after the read.',
          },
        ],
      },
      {
        text: 'x is 3, and then x=4 is written. There are no other writes. Which reads are sure to return 4 in a linearizable store?',
        answers: [
          {
            text: 'All that begin after the write was sent',
            misconception: 'A write takes effect when it is sent.',
            because: 'Until the write is answered, it may not have taken effect.',
          },
          {
            text: 'All that end after the write was answered',
            misconception: 'A read takes effect when its answer arrives.',
            because: 'It may have taken effect much earlier, with a slow answer.',
          },
          {
            text: 'All that begin after the write was answered',
            right: true,
            because: 'A write takes effect between its call and its answer. A read that begins later comes after it.',
          },
        ],
      },
    ],
  },
  {
    id: 'q35',
    claims: ['two-leaders-at-once', 'one-leader-per-term'],
    proof: { run: { scenario: 'stale-read' }, at: 'stale' },
    variants: [
      {
        text: 'A leader answers reads from its store, without asking anybody. Can it return a value that a finished write has replaced?',
        answers: [
          {
            text: 'No: all writes go through it',
            misconception: 'There is one leader at a time.',
            because: 'There is one in each term. A leader of an older term may still be running.',
          },
          {
            text: 'Yes, if it has a successor and does not know',
            right: true,
            because: 'A successor can commit writes before the old leader hears of the new term.',
          },
          {
            text: 'No: a leader has every committed entry',
            misconception: 'Leader completeness covers later terms too.',
            because: 'It covers what was committed in earlier terms.',
          },
        ],
      },
      {
        text: 'All five safety properties have held in a run. Does it follow that no client has read a stale value?',
        answers: [
          {
            text: 'Yes',
            misconception: 'Safe logs make safe reads.',
            because: 'The properties allow a server to be behind, even one that believes it leads.',
          },
          { text: 'No', right: true, because: 'A read that bypasses the log needs rules of its own.' },
        ],
      },
    ],
  },
  {
    id: 'q36',
    proof: { run: { scenario: 'read-index' }, at: 'waits' },
    variants: [
      {
        text: 'Five servers read by ReadIndex. The leader is cut off with one follower, and a read comes. What does it do?',
        answers: [
          {
            text: 'It answers once the follower confirms it',
            misconception: 'One witness is enough.',
            because: 'The other three may have elected a leader and changed the value.',
          },
          {
            text: 'It sends heartbeats, and the read waits',
            right: true,
            because: 'It needs three of five to confirm it (RI-3). It gives no answer rather than risk an old value.',
          },
          {
            text: 'It appends the read to its log',
            misconception: 'A safe read needs an entry.',
            because: 'ReadIndex uses heartbeats in place of an entry.',
          },
        ],
      },
      {
        text: 'A majority has answered a leader’s heartbeats. A moment later a read comes. May ReadIndex count those answers?',
        answers: [
          {
            text: 'Yes: they are fresh',
            misconception: 'An answer that has just arrived tells how things are now.',
            because: 'It may have been long on its way, and its sender may have voted since.',
          },
          {
            text: 'No: it needs a new round',
            right: true,
            because: 'The heartbeats must be sent after the read has come (RI-3). To trust earlier ones takes a lease.',
          },
        ],
      },
    ],
  },
  {
    id: 'q15',
    claims: ['later-leaders-hold-it', 'commits-older-entries-with-its-own'],
    proof: { run: { scenario: 'new-leader-reads-early' }, at: 'stale' },
    variants: [
      {
        text: 'A new leader holds every committed entry. Why may it not serve a read at once, even if a majority confirms it?',
        answers: [
          {
            text: 'It must first fetch entries from its followers',
            misconception: 'A new leader collects what it lacks.',
            because: 'It lacks no committed entry, and entries flow from the leader.',
          },
          {
            text: 'It does not know which entries are committed',
            right: true,
            because:
              'Its commitIndex may be behind its predecessor’s until it commits an entry of its own term (RI-1).',
          },
          {
            text: 'All followers must catch up first',
            misconception: 'A read needs every server.',
            because: 'A majority is enough, as for a write.',
          },
        ],
      },
      {
        text: 'A new leader has 9 entries of older terms, and commitIndex 7. It appends its no-op, and a read comes. Nobody writes. What will the readIndex be?',
        answers: [
          {
            text: '7',
            misconception: 'The readIndex is noted as soon as the read comes.',
            because: 'The old leader may have answered entries 8 and 9. So 7 may be too low.',
          },
          {
            text: '9',
            misconception: 'A leader first advances commitIndex over the entries that it inherited.',
            because: 'Its commitIndex moves from 7 straight to 10, the entry of its own term.',
          },
          { text: '10', right: true, because: 'It is noted once the no-op, entry 10, is committed (RI-1, RI-2).' },
        ],
      },
    ],
  },
  {
    id: 'q37',
    proof: { run: { scenario: 'monotonic-reads' }, at: 'fresh' },
    variants: [
      {
        text: 'Any server answers reads, but not from a state older than the client has seen. C1 reads the new value and phones C2. Can C2 then read the old one?',
        answers: [
          {
            text: 'Yes',
            right: true,
            because: 'Monotonic reads protect each client from its own past. The phone call carries no index.',
          },
          {
            text: 'No',
            misconception: 'Monotonic reads are linearizable.',
            because: 'C2 has not seen the new index, so a server that is behind may answer it.',
          },
        ],
      },
      {
        text: 'How far must a follower have applied before it gives a linearizable answer?',
        answers: [
          {
            text: 'Up to its own commitIndex',
            misconception: 'A follower knows what is committed.',
            because: 'It hears of commits later than the leader does.',
          },
          {
            text: 'Up to the highest index that the client has seen',
            misconception: 'Monotonic reads are linearizable.',
            because: 'Another client may have finished a write since.',
          },
          {
            text: 'Up to a readIndex that it asks the leader for',
            right: true,
            because: 'The leader’s readIndex covers every write that was done before the read began (RI-5).',
          },
        ],
      },
    ],
  },
];
