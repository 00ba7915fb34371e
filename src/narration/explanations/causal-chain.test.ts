import { describe, expect, test } from 'vitest';
import type {
  Diagnosis,
  Candidacy,
  Explanation,
  CausalLink,
  CausalLinkKind,
  MissingCopy,
  MissingVote,
} from '../../history/index.ts';
import type { Happening } from '../../history/describe/happening.ts';
import type { EventRow } from '../../history/describe/types.ts';
import type { CommandName } from '../../sim/index.ts';
import { absenceText } from './absence.ts';
import { plainText } from '../core/parts.ts';
import { row } from '../testing/rows.ts';
import { explanationTitle, causeSentence, inFlightText, whyQuestionText, causalChainText } from './causal-chain.ts';

const link = (server: number, happenings: readonly Happening[], by: CausalLinkKind): CausalLink => ({
  row: row(happenings, { server }),
  by,
});
const commanded = (name: CommandName, args: Record<string, number | string>): Happening => ({
  what: 'commanded',
  name,
  args,
  refusal: null,
});
const timesOut: Happening = { what: 'startsElection', term: 4, waited: 176_000, again: false };
const votes: Happening = { what: 'votes', candidate: 4, term: 4, again: false };
const adopts: Happening = { what: 'adoptsTerm', term: 4, from: 4, was: 'follower' };

const story = (links: readonly CausalLink[]) => links.map((one, i) => plainText(causeSentence(one, links[i + 1]).text));

describe('a chain reads as a story', () => {
  test('of a leader that is cut off, a timer, a request, a vote', () => {
    const chain = [
      link(0, [commanded('cut', { a: 1, b: 4 })], 'silence'),
      link(4, [timesOut], 'message'),
      link(3, [votes, adopts], 'self'),
    ];
    expect(story(chain)).toEqual([
      "You cut the link between S1 and S4. S1's messages stop at the cut.",
      'S4 starts term 4 and votes for itself. It heard no current leader and gave no vote for 176 ms.',
      'S3 votes for S4.',
    ]);
  });

  test.each<[string, readonly Happening[], string]>([
    ['a crash', [commanded('crash', { server: 1 })], 'You crash S1. S1 falls silent.'],
    ['a pause', [commanded('pause', { server: 1 })], 'You pause S1. S1 falls silent.'],
    [
      'a cut of one direction',
      [commanded('cutOneWay', { from: 1, to: 4 })],
      "You cut the link from S1 to S4. S1's messages stop at the cut.",
    ],
    ['a hold', [commanded('hold', { message: 9 })], 'You hold message m9. S4 waits for it in vain.'],
    [
      'a loss',
      [{ what: 'lost', from: 1, to: 4, message: 'heartbeat', why: 'loss' }],
      'The heartbeat from S1 is lost. S4 waits for it in vain.',
    ],
    [
      'a leader that steps down',
      [
        { what: 'refusesVote', candidate: 5, term: 3, rule: 'RV-3', facts: {} },
        { ...adopts, was: 'leader' },
      ],
      "S2 sees term 4, so it steps down. S2's heartbeats stop.",
    ],
  ])('the silence after %s is said', (_, happenings, text) => {
    expect(story([link(2, happenings, 'silence'), link(4, [timesOut], 'self')])[0]).toBe(text);
  });

  test('a partition names who hears nothing', () => {
    const sides = [
      [1, 2],
      [3, 4, 5],
    ];
    const cut: Happening = { what: 'commanded', name: 'partition', args: { sides }, refusal: null };
    const [first] = story([link(0, [cut], 'silence'), link(4, [timesOut], 'self')]);
    expect(first).toMatch(/\. No heartbeat reaches S4 through the cut\.$/);
  });

  test('of an event that meant several things it tells the one that decided the next', () => {
    const refuses = (rule: 'RV-1' | 'RV-2'): CausalLink =>
      link(3, [{ what: 'refusesVote', candidate: 5, term: 3, rule, facts: {} }], 'self');
    const voted = link(3, [votes, adopts], 'state');
    expect(story([voted, refuses('RV-1')])[0]).toBe('S3 enters term 4: a message from S4 carries that term.');
    expect(story([voted, refuses('RV-2')])[0]).toMatch(/^S3 votes for S4/);
  });

  test('each step is told for what it brought about, even where another comes between', () => {
    const of = (id: number, cause: number, { row: told, by }: CausalLink): CausalLink => ({
      row: { ...told, id, cause },
      by,
    });
    const refuses: Happening = { what: 'refusesEntries', leader: 1, rule: 'AE-1', facts: { term: 3, currentTerm: 4 } };
    const chain = [
      of(5, 0, link(3, [votes, adopts], 'state')),
      of(6, 0, link(1, [{ what: 'sendsHeartbeats', term: 3, entries: 0 }], 'message')),
      of(7, 6, link(3, [refuses], 'self')),
    ];
    expect(causalChainText(chain).map(({ text }) => plainText(text))).toEqual([
      'S3 enters term 4: a message from S4 carries that term.',
      "S1 tells everyone it still leads: heartbeats of term 3 restart the followers' election timers.",
      'S3 refuses the append from S1.',
    ]);
  });

  test('what the reader brought about stays an act of the reader', () => {
    const delivered = link(3, [commanded('deliver', { message: 7 }), votes, adopts], 'message');
    const won = link(4, [{ what: 'becomesLeader', term: 4, votes: 3, of: 5 }], 'self');
    const { text, rule, mark } = causeSentence(delivered, won);
    expect(plainText(text)).toBe('You deliver message m7: S3 votes for S4.');
    expect([rule, mark]).toEqual(['RV-3', 'act']);
  });
});

const asked = (query: Explanation['query'], event: EventRow | null, diagnosis: Diagnosis | null): Explanation => ({
  query,
  now: 0,
  event,
  causes: [],
  effects: [],
  inFlight: [],
  diagnosis,
  decision: null,
  quorumConflicts: [],
});

const missing: readonly MissingCopy[] = [
  { server: 3, because: 'cut', at: Infinity },
  { server: 4, because: 'cut', at: Infinity },
  { server: 5, because: 'down', at: Infinity },
];
type Of<Kind extends Diagnosis['kind']> = Extract<Diagnosis, { kind: Kind }>;
const notCommitted: Of<'notCommitted'> = {
  kind: 'notCommitted',
  index: 6,
  term: 3,
  copies: 2,
  needed: 3,
  everywhere: false,
  leader: 1,
  leaderTerm: 3,
  blocked: '',
  own: 0,
  missing,
};
const told = (absence: Diagnosis, now = 0) => {
  const { sentences, lines } = absenceText(absence, now);
  const names = (servers: readonly number[]) => servers.map((id) => `S${id}`).join(' ');
  return [
    sentences.map(plainText).join(' '),
    ...lines.map(({ servers, text }) => `${names(servers)}: ${plainText(text)}`),
  ];
};

describe('the title', () => {
  const event = row([votes], { server: 3 });
  test('is the event that answers, or what has not happened', () => {
    const entry = { about: 'entry', server: 1, index: 6, term: 3 } as const;
    expect(plainText(explanationTitle(asked({ about: 'event', event: 1 }, event, null)))).toBe('S3 votes for S4');
    expect(plainText(explanationTitle(asked(entry, event, notCommitted)))).toBe('Entry 6 is not committed');
    expect(plainText(explanationTitle(asked({ about: 'leader' }, null, null)))).toBe('Why is there no leader?');
    expect(plainText(whyQuestionText(entry))).toBe('Why is entry 6 at S1 as it is?');
  });
});

test.each([
  ['safe', 'Entry 6 is safe'],
  ['unsafe', 'Entry 6 is not safe'],
  ['undecided', 'Entry 6 is from the starting logs'],
] as const)('an entry from the starting logs that is %s is not called uncommitted', (safety, title) => {
  const { headline, sentences } = absenceText({ ...notCommitted, safety }, 0);
  expect(plainText(headline)).toBe(title);
  expect(sentences.map(plainText).join(' ')).not.toMatch(/is not committed/);
});

describe('an entry is not committed', () => {
  test('because acknowledgements are missing, and whose; what is the same of several is said once', () => {
    expect(told(notCommitted)).toEqual([
      'Entry 6 is on 2 of the 3 disks it needs.',
      'S3 S4: cut off from S1',
      'S5: down',
    ]);
  });

  test.each<[MissingCopy['because'], number, string]>([
    ['unheard', Infinity, 'the answer cannot get back to S1'],
    ['answerOnItsWay', 15_000, 'the answer arrives in 5 ms'],
    ['answerOnItsWay', Infinity, 'the answer is held'],
    ['onItsWay', 12_000, 'the message arrives in 2 ms'],
    ['writing', 13_000, 'the disk finishes in 3 ms'],
    ['writing', Infinity, 'the disk has not finished'],
    ['lost', Infinity, 'the last message was lost, so S1 repeats it'],
    ['mismatch', Infinity, 'the log does not match yet, so S1 steps back'],
    ['lacksConfirmed', Infinity, 'confirmed what the log does not hold, so S1 does not step back'],
    ['paused', Infinity, 'paused'],
    ['newerTerm', Infinity, 'in a newer term, so what S1 says is refused'],
    ['notSent', Infinity, 'the entry has not been sent yet'],
  ])('%s (due at %d)', (because, at, text) => {
    expect(told({ ...notCommitted, missing: [{ server: 4, because, at }] }, 10_000)[1]).toBe(`S4: ${text}`);
  });

  test.each<[MissingCopy['because'], string]>([
    ['notSent', 'the entry was never sent'],
    ['lost', 'the entry was sent, and lost'],
    ['refused', 'the entry was sent, but not accepted'],
    ['gone', 'the entry was there, and is no more'],
  ])('with nobody who sends it any more, it is said what came of it: %s', (because, text) => {
    const absence = {
      ...notCommitted,
      leader: 0,
      blocked: 'noLeader',
      missing: [{ server: 4, because, at: Infinity }],
    };
    expect(told(absence as Diagnosis)[1]).toBe(`S4: ${text}`);
  });

  test.each<[typeof notCommitted.blocked, string]>([
    [
      'olderTerm',
      'It is of term 2, and S1 leads term 4. S1 may advance commitIndex only to an entry from its own term. ' +
        "It has none yet: a client's write brings one.",
    ],
    ['leaderLacksIt', 'S1 leads term 4 without it, and may replace it.'],
    [
      'ruleOff',
      'It is of term 2, and S1 leads term 4. Counting replicas must not advance commitIndex to it, but that rule is off.',
    ],
    ['unreached', 'S1 cannot reach a majority.'],
    ['unheard', 'A majority cannot answer S1.'],
    ['overtaken', 'Too many servers are in a newer term and refuse what S1 sends.'],
    ['paused', 'S1 leads, but is paused.'],
    ['noLeader', 'There is no leader to advance commitIndex.'],
  ])('although a majority holds it: %s', (blocked, text) => {
    const [sentences] = told({ ...notCommitted, term: 2, leaderTerm: 4, copies: 3, blocked, missing: [] });
    expect(sentences).toBe(`Entry 6 is on 3 disks, which is a majority. ${text}`);
  });

  test.each([
    [false, 'Another entry 5 is committed, so this one will be removed.'],
    [true, 'A server has already treated a different entry 5 as committed.'],
  ])('since there is another, whatever its copies; it may stay: %s', (stays, text) =>
    expect(told({ kind: 'superseded', index: 6, term: 2, other: 5, stays })).toEqual([text]),
  );

  test('although every server has it, which keeps it', () => {
    const all = { ...notCommitted, copies: 5, leader: 0, blocked: 'noLeader', missing: [], everywhere: true } as const;
    expect(told(all)[0]).toMatch(
      /There is no leader to advance commitIndex\. But every server has it, so it cannot be lost\.$/,
    );
  });

  const notKnown: Of<'commitUnknown'> = {
    ...{ kind: 'commitUnknown', server: 3, index: 6, term: 2, leader: 1, leaderTerm: 4, blocked: '', own: 0 },
    missing: [{ server: 3, because: 'onItsWay', at: 5000 }],
  };
  const committed = 'Entry 6 is committed: every later leader must hold it.';
  test('or it is, and a server does not know', () => {
    expect(told(notKnown)).toEqual([`${committed} S1 knows, and will tell S3.`, 'S3: the message arrives in 5 ms']);
    const nextRound = { server: 3, because: 'nextRound', at: 5000 } as const;
    expect(told({ ...notKnown, missing: [nextRound] })[1]).toBe('S3: the next heartbeat tells it, in 5 ms');
    expect(told({ ...notKnown, missing: [{ ...nextRound, at: Infinity }] })[1]).toBe(
      'S3: the next heartbeat of S1 tells it',
    );
  });
  test('or its leader cannot tell it', () =>
    expect(told({ ...notKnown, blocked: 'unreached', missing: [{ server: 3, because: 'cut', at: Infinity }] })).toEqual(
      [`${committed} S1 knows, but cannot tell S3.`, 'S3: cut off from S1'],
    ));
  test('or its leader does not know itself, for want of answers or of an entry of its own term', () => {
    const answer = { server: 4, because: 'answerOnItsWay', at: 5000 } as const;
    expect(told({ ...notKnown, blocked: 'answers', missing: [answer] })).toEqual([
      `${committed} S1 has not heard yet that a majority holds it.`,
      'S4: the answer arrives in 5 ms',
    ]);
    expect(told({ ...notKnown, blocked: 'olderTerm', own: 7, missing: [] })).toEqual([
      `${committed} It is of term 2, and S1 leads term 4. ` +
        'S1 may advance commitIndex only to an entry from its own term. That is entry 7.',
    ]);
  });
  test('or nobody is left who tells it', () => {
    const untold = { server: 3, because: 'untold', at: Infinity } as const;
    expect(told({ ...notKnown, leader: 0, blocked: 'noLeader', missing: [untold] })).toEqual([
      `${committed} Nobody leads, so nobody tells it.`,
      'S3: stored the entry; nobody said that it is committed',
    ]);
    const lost = { ...untold, because: 'newsLost' } as const;
    expect(told({ ...notKnown, blocked: 'leaderLacksIt', missing: [lost] })).toEqual([
      `${committed} S1 leads term 4 without it, so nobody tells it.`,
      'S3: stored the entry; the message that it is committed was lost',
    ]);
    const forgotten = { ...untold, because: 'forgotten' } as const;
    expect(told({ ...notKnown, leader: 0, blocked: 'noLeader', missing: [forgotten] })[1]).toBe(
      'S3: stored the entry; forgot that it is committed',
    );
  });
});

test('an entry that lies in a snapshot', () => {
  const packed: Of<'compacted'> = {
    ...{ kind: 'compacted', server: 1, index: 3, last: 8, leads: true },
    missing: [{ server: 3, because: 'snapshotFirst', at: Infinity }],
  };
  expect(plainText(absenceText(packed, 0).headline)).toBe('S1 can no longer send entry 3');
  expect(told(packed)).toEqual([
    [
      "A snapshot stands for all up to 8, so S1's log begins with entry 9.",
      'Whoever lacks entry 3 is sent the snapshot instead.',
    ].join(' '),
    'S3: the snapshot comes first',
  ]);
  const follows = { ...packed, leads: false, missing: [] };
  expect(plainText(absenceText(follows, 0).headline)).toBe("Entry 3 lies in S1's snapshot");
  expect(told(follows)).toEqual(["A snapshot stands for all up to 8, so S1's log begins with entry 9."]);
});

test('a leader that hands over', () => {
  const handsOver: Of<'handsOver'> = { kind: 'handsOver', leader: 1, to: 2, at: 120_000, missing: null };
  expect(plainText(absenceText(handsOver, 0).headline)).toBe('S1 takes no commands');
  expect(told(handsOver)).toEqual([
    [
      'S1 hands over to S2, and takes no commands meanwhile.',
      'S1 has sent S2 the call to lead.',
      'If S2 does not take over within 120 ms, S1 goes on as before.',
    ].join(' '),
  ]);
  expect(told({ ...handsOver, at: Infinity, missing: { server: 2, because: 'onItsWay', at: 5000 } })).toEqual([
    'S1 hands over to S2, and takes no commands meanwhile. S2 must first have all that S1 has.',
    'S2: the message arrives in 5 ms',
  ]);
});

describe('nobody leads', () => {
  const base: Of<'noLeader'> = {
    ...{ kind: 'noLeader', needed: 3, leader: 0, leaderTerm: 0, up: 5, most: 5, candidates: [], slow: null },
    ...{ next: 0, at: Infinity, manual: false, stickyVoters: [], checksQuorum: 'off' as const },
  };
  test.each<[number, number, string]>([
    [0, 0, 'Nobody can win: no server is up.'],
    [2, 2, 'Nobody can win: only 2 servers are up, and 3 must vote.'],
    [5, 2, 'Nobody can win: at most 2 servers can talk, and 3 must vote.'],
    [5, 1, 'Nobody can win: no server can talk with another, and 3 must vote.'],
  ])('with %i up, of which %i can talk', (up, most, text) => expect(told({ ...base, up, most })).toEqual([text]));

  test('but one still does, and can commit nothing new', () => {
    const alone = { ...base, leader: 1, leaderTerm: 2, most: 1 };
    expect(plainText(absenceText(alone, 0).headline)).toBe('S1 leads term 2, but can commit nothing new');
    expect(told(alone)[0]).toMatch(/^Nobody can win a newer term: no server can talk with another/);
  });

  test('because of the deadlock that applying configurations late allows', () => {
    const deadlock = { candidate: 2, configuration: { voters: [1, 2], outgoing: [], learners: [] }, blockers: [1] };
    expect(plainText(absenceText({ ...base, deadlock }, 0).headline)).toBe('No server can be elected');
    const [text] = told({ ...base, next: 2, at: 1000, deadlock });
    expect(text).toMatch(
      /^S2 uses the last configuration it applied \(S1, S2\), and has no majority in it without S1\./,
    );
    expect(text).toContain('S1 has a more up-to-date log, so it never votes for S2. It never starts an election');
    expect(text).not.toContain('timer');
  });

  test('and under the manual clock no timer ends by itself', () =>
    expect(told({ ...base, manual: true })).toEqual(['No timer ends by itself: choose one.']));

  test('and collecting votes takes longer than a timer', () => {
    const slow = { round: 420_000, shortest: 150_000, longest: 300_000 };
    expect(told({ ...base, slow })[0]).toMatch(
      /^Collecting votes takes up to 420 ms, but timers end after 300 ms at most\./,
    );
    expect(told({ ...base, slow: { ...slow, round: 220_000 } })[0]).toMatch(
      /^Collecting votes takes up to 220 ms, but timers may end after 150 ms\./,
    );
  });

  const none = { at: Infinity, votedFor: 0, leader: 0 };
  const candidate: Candidacy = {
    ...{ server: 4, isPreVote: false, term: 5, votes: 2, needed: 3, mayWin: false },
    missing: [
      { ...none, server: 1, because: 'votedFor', votedFor: 2 },
      { ...none, server: 5, because: 'cut' },
    ],
  };
  test('and whose votes are missing', () => {
    const one = { ...base, candidates: [candidate] };
    expect(told({ ...one, next: 2, at: 61_000 })).toEqual([
      "S4 has 2 of the 3 votes it needs in term 5. S2's timer is the next, in 61 ms.",
      'S1: voted for S2',
      'S5: cut off from S4',
    ]);
  });
  test('and why a candidate does not even have its own', () =>
    expect(told({ ...base, candidates: [{ ...candidate, votes: 0, missing: [] }] })[0]).toMatch(
      /^S4 has 0 of the 3 votes it needs in term 5\. No vote counts before it is on disk\./,
    ));
  test.each<[MissingVote, string]>([
    [{ ...none, server: 3, because: 'log' }, "a log more up-to-date than S4's"],
    [{ ...none, server: 3, because: 'logRuleOff' }, "no vote, though S4's log is up-to-date: that rule is off"],
    [{ ...none, server: 3, because: 'votedUnheard' }, 'voted for S4, but the answer cannot get back'],
    [{ ...none, server: 3, because: 'voteLost' }, 'voted for S4, but the answer was lost'],
    [{ ...none, server: 3, because: 'lost' }, 'the request of S4 was lost'],
    [{ ...none, server: 3, because: 'onItsWay', at: 5000 }, 'the request of S4 arrives in 5 ms'],
    [{ ...none, server: 3, because: 'answerOnItsWay' }, 'the vote for S4 is held'],
    [{ ...none, server: 3, because: 'notAsked', at: 5000 }, 'S4 asks when its disk has finished, in 5 ms'],
    [{ ...none, server: 3, because: 'newerTerm' }, 'in a newer term, so what S4 says is refused'],
    [{ ...none, server: 3, because: 'sticky', leader: 1 }, 'takes S1 for the leader, and wants no other'],
    [{ ...none, server: 3, because: 'sticky', leader: 3 }, 'leads, and wants no other leader'],
    [{ ...none, server: 3, because: 'sticky', leader: 1, at: 45_000 }, 'heard S1, and may vote again in 45 ms'],
    [{ ...none, server: 3, because: 'unanswered' }, 'no answer to S4'],
    [{ ...none, server: 3, because: 'saidNo' }, 'said no when S4 asked'],
  ])('because %j', (vote, text) =>
    expect(told({ ...base, candidates: [{ ...candidate, missing: [vote] }] })[1]).toBe(`S3: ${text}`),
  );
  test('and somebody asks first, but a leader is in the way that nobody answers (scenario 18)', () => {
    const asks = { ...candidate, isPreVote: true, votes: 1, missing: [] };
    const stuck = { ...base, leader: 1, leaderTerm: 4, stickyVoters: [2], candidates: [asks, { ...asks, server: 5 }] };
    expect(told(stuck)[0]).toBe(
      [
        'S4 and S5 can each count on 1 of 3 votes for term 5.',
        'S2 hears S1, so it wants no other leader.',
        'S1 does not step down, because CheckQuorum is off.',
      ].join(' '),
    );
    expect(told({ ...stuck, checksQuorum: 'on', candidates: [asks] })[0]).toBe(
      [
        'S4 can count on 1 of the 3 votes it needs to start term 5.',
        'S2 hears S1, so it wants no other leader.',
        'S1 steps down when it checks who has answered.',
      ].join(' '),
    );
    expect(told({ ...stuck, checksQuorum: 'newerTerm' })[0]).toMatch(
      /S1 steps down when it hears of the newer term\.$/,
    );
    expect(told({ ...stuck, checksQuorum: 'ruleOff' })[0]).toMatch(
      /S1 checks who has answered, but the rule to step down is off\.$/,
    );
  });
  test('and everybody asks: what is the same of all is said once', () => {
    const all = [1, 2, 3];
    const candidates = all.map((server) => ({
      ...{ server, isPreVote: false, term: 5, votes: 1, needed: 3, mayWin: false },
      missing: all
        .filter((other) => other !== server)
        .map((other) => ({ ...none, server: other, because: 'votedFor' as const, votedFor: other })),
    }));
    expect(told({ ...base, candidates })).toEqual([
      'S1, S2 and S3 each have 1 of 3 votes in term 5.',
      'S1 S2 S3: each voted for itself',
    ]);
  });
  test('and one has been removed: its own vote is none that it waits for', () => {
    const removed = { server: 1, isPreVote: false, term: 3, votes: 0, needed: 1, isNonVoter: true as const };
    expect(told({ ...base, candidates: [{ ...removed, mayWin: true, missing: [] }] })[0]).toMatch(
      /^S1 has 0 of 1 vote in term 3\. Who is no voter does not count itself\./,
    );
  });
});

test('what is on its way is told with its arrival', () => {
  const vote = { message: 3, kind: 'voteGranted', to: 4, deliverAt: 15_000 } as const;
  expect(plainText(inFlightText(vote, 5000))).toBe('Vote granted, to S4: arrives in 10 ms');
  expect(plainText(inFlightText({ ...vote, deliverAt: Infinity }, 5000))).toBe('Vote granted, to S4: held');
});

test('no sentence has more than 16 words', () => {
  const all = (
    ['noLeader', 'leaderLacksIt', 'olderTerm', 'ruleOff', 'unreached', 'unheard', 'overtaken', ''] as const
  ).flatMap((blocked) => absenceText({ ...notCommitted, blocked }, 0).sentences.map(plainText));
  for (const text of all)
    for (const sentence of text.split(/(?<=\.) /)) expect(sentence.split(' ').length, sentence).toBeLessThanOrEqual(16);
});
