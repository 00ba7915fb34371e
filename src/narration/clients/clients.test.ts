// The stories that a lecture on reads, leases and sessions tells, word for word.
import { describe, expect, test } from 'vitest';
import { MUTANT_IDS, type MutantId, MUTANTS } from '../../raft/mutants/index.ts';
import { RULES } from '../../raft/catalog/index.ts';
import { diffWorlds } from '../../history/branches/differences.ts';
import { explain } from '../../history/explain/index.ts';
import { type History, type ExplanationQuery, describeEvent } from '../../history/index.ts';
import type { SimEvent } from '../../sim/index.ts';
import { allEvents } from '../../history/testing/client-runs.ts';
import {
  ISOLATE_LEADER,
  changeSetting,
  get,
  INCREMENT_AGAIN,
  scriptedHistory,
  readAtOldLeader,
  ruleOff,
  set,
  type ScriptStep,
} from '../../history/testing/scripted-runs.ts';
import type { OptionId } from '../../sim/settings/options.ts';
import { absenceText } from '../explanations/absence.ts';
import { plainText } from '../core/parts.ts';
import { sentenceOf, spokenSentence } from '../events/event-sentence.ts';
import { explanationTitle, causalChainText } from '../explanations/causal-chain.ts';

const on = (option: OptionId): ScriptStep => ['setOption', { option, state: 'on' }];
const at = (
  name: 'crash' | 'restart' | 'pause' | 'stall' | 'resume' | 'timeout' | 'compact',
  server: number,
): ScriptStep => [name, { server }];
const LEASES: readonly ScriptStep[] = [['setReads', { way: 'lease' }], 100];
const RESTART: readonly ScriptStep[] = [...LEASES, at('crash', 2), at('restart', 2)];
/** S2 has just been elected, and its no-op is slow to be confirmed. */
const NEW_LEADER: readonly ScriptStep[] = [changeSetting('jitter', 0), at('timeout', 2), 8, get('readIndex', 2), 6];

const eventsOf = (line: History): string[] =>
  allEvents(line).map((event) => plainText(spokenSentence(sentenceOf(describeEvent(event)))));

function why(line: History, question: ExplanationQuery = { about: 'client', client: 1 }) {
  const explanation = explain(line, question);
  const { sentences = [], lines = [] } = explanation.diagnosis
    ? absenceText(explanation.diagnosis, explanation.now)
    : {};
  return {
    title: plainText(explanationTitle(explanation)),
    missing: [
      ...sentences.map(plainText),
      ...lines.map(({ servers, text }) => `${servers.join()}: ${plainText(text)}`),
    ],
    story: causalChainText(explanation.causes)
      .map(({ text }) => plainText(text))
      .join('\n'),
  };
}
const storyOfLast = (line: History, fits: (event: SimEvent) => boolean): string =>
  why(line, { about: 'event', event: allEvents(line).findLast(fits)!.id }).story;

describe('a read', () => {
  test.each([
    ['any', 2, 'It looks in its own store and asks nobody.'],
    ['leader', 1, 'It takes itself for the leader and asks nobody.'],
    ['log', 1, 'The read is entry 3, which it has just applied.'],
    ['readIndex', 1, 'A majority has confirmed it as leader since the read came.'],
    ['lease', 1, 'By its own clock its lease still holds, so it asks nobody.'],
    ['follower', 2, "It has applied the log as far as the leader's readIndex."],
  ] as const)('by %s leads back to the write that it shows', (way, server, reason) => {
    const { title, missing, story } = why(scriptedHistory([...LEASES, set('7', 1, 2), 150, get(way, server), 70]));
    expect([title, missing]).toEqual(['C1 is told that x is 7', []]);
    expect(story).toMatch(/^C2 sends x=7 to S1.*\nS1 takes x=7 as entry 2: C2 asked/m);
    expect(story).toMatch(new RegExp(`S${server} tells C1 that x is 7[.:] ${reason}`, 'i'));
  });

  test('by lease goes by ReadIndex where there is none', () => {
    expect(why(scriptedHistory([get('lease', 1), 60])).story).toMatch(/Leases are off.*A majority has confirmed/s);
  });

  describe('by lease that waits for a round of heartbeats says why it has no lease', () => {
    const isolated: readonly ScriptStep[] = [ISOLATE_LEADER, get('lease', 1), 30];
    const off = (option: OptionId): ScriptStep => ['setOption', { option, state: 'off' }];
    test.each<[string, readonly ScriptStep[]]>([
      ['Leases are off.', isolated],
      ['A lease needs leader stickiness, which is off.', [...LEASES, off('stickiness'), ...isolated]],
      [
        "S1's lease expired before a majority renewed it.",
        [...LEASES, off('checkQuorum'), ISOLATE_LEADER, 400, get('lease', 1), 30],
      ],
      [
        'S1 has no lease yet: a lease starts when a majority replies to a new heartbeat.',
        [ISOLATE_LEADER, ...LEASES, get('lease', 1), 30],
      ],
    ])('%s', (reason, steps) => {
      expect(why(scriptedHistory(steps)).missing).toContain(reason);
    });

    test('and shows the TimeoutNow that ended it, also after the transfer was aborted', () => {
      const aborted: readonly ScriptStep[] = [['transfer', { server: 1, to: 2 }], at('crash', 2), 1000];
      const { missing, story } = why(scriptedHistory([...LEASES, ...aborted, ...isolated]));
      expect(missing).toContain('S1 sent TimeoutNow, so it has no lease for the rest of this term.');
      expect(story).toMatch(/^You ask S1 to hand over to S2/);
    });
  });

  test('at a deposed leader is stale, for the cut, the election and the write', () => {
    const { title, missing, story } = why(scriptedHistory(readAtOldLeader('leader')));
    expect(title).toBe("C1's read of x is stale");
    expect(missing).toEqual([
      'Before this read began, C2 knew from its own write that x is 2.',
      'That is so as of entry 4, but S1 had applied only up to 2.',
      'S1 had not heard that S3 won a newer term.',
    ]);
    expect(story).toMatch(/S1 takes x=1.*You cut.*S3 leads term 2.*C2 knows that x=2 is done.*C1 reads x/s);
  });

  test('is not stale for a write that was still under way', () => {
    expect(why(scriptedHistory([set('1', 1, 2), get('any', 2), 60])).title).toBe('C1 is told that x has no value');
  });

  test('under a slow clock is stale for that clock', () => {
    const slow: ScriptStep = ['drift', { server: 1, rate: 10 }];
    const { missing, story } = why(
      scriptedHistory([...LEASES, ISOLATE_LEADER, slow, 450, set('2', 3, 2), 70, get('lease', 1), 30]),
    );
    expect(missing.at(-1)).toMatch(/^S\d was elected while S1 still trusted its lease\.$/);
    expect(story).toMatch(/S1's lease runs to.*clock run at 10 %/s);
  });

  test.each<[string, readonly ScriptStep[], RegExp]>([
    ['a majority', readAtOldLeader('readIndex'), /until a majority answers round 1 .* 3,4,5: cut off from S1$/],
    [
      'its leader',
      [ISOLATE_LEADER, get('follower', 2), 50],
      /^S2 has asked S1 for a readIndex\. S1 cannot know whether/,
    ],
    ['a first commit', NEW_LEADER, /until its commitIndex reaches an entry from its own term\. That is entry 2\./],
    ['a stalled server', [at('stall', 1), get('readIndex', 1), 20], /^S1 stands still/],
    [
      'entries',
      [on('monotonicReads'), ['cut', { a: 1, b: 2 }], set('1', 1), 45, get('any', 2), 15],
      /^S2 must first apply the log up to 2\..* 2: cut off from S1$/,
    ],
  ])('waits for %s', (_, steps, reason) => {
    const { title, missing } = why(scriptedHistory(steps));
    expect(title).toBe('C1 has no answer to get x yet');
    expect(missing.join(' ')).toMatch(reason);
  });

  test('is what two branches differ in first', () => {
    const [a, b] = (['leader', 'readIndex'] as const).map((way) => scriptedHistory(readAtOldLeader(way)).world);
    expect(diffWorlds(a!, b!)[0]).toEqual({ what: 'answers', servers: [], a: 'C1 get x: 1', b: 'C1 get x: waits' });
  });
});

describe('a write', () => {
  test('that is sent again leads back to the lost answer', () => {
    expect(why(scriptedHistory(INCREMENT_AGAIN)).story).toMatch(
      /S1 takes x\+1 as entry 3.*You cut C1 off.*to C1 is lost.*may be executed twice.*S1 takes x\+1 as entry 4/s,
    );
  });

  test('that a session recognises leads back to its first copy', () => {
    expect(why(scriptedHistory([on('sessions'), ...INCREMENT_AGAIN])).story).toMatch(
      /S1 takes x\+1 as entry 4.*keeps its number.*S1 does not execute x\+1 again: entry 5 repeats/s,
    );
  });

  test('that has waited for the session of another has a story of its own', () => {
    const both = [on('sessions'), changeSetting('clientTimeout', 100_000), at('stall', 2), set('1', 1), set('2', 2)];
    expect(why(scriptedHistory(both)).missing).toContain(
      'It has asked for one with another write, and keeps this one back.',
    );
    const { title, story } = why(scriptedHistory([...both, 150]));
    expect(title).toBe('C1 cannot know the fate of x=2');
    expect(story).toMatch(/You stall S2.*C1's request to S2 waits at S2/s);
  });

  test('that is refused leads back to where its session expired', () => {
    const line = scriptedHistory([
      on('sessions'),
      changeSetting('mostSessions', 1),
      set('1', 1),
      90,
      set('2', 1, 2),
      90,
      set('3', 1),
      45,
    ]);
    expect(storyOfLast(line, ({ served }) => served[0]?.told.remark === 'expired')).toMatch(
      /S1 lets session 2 expire.*S1 does not execute x=3\.$/s,
    );
  });
});

const starts = ({ fired }: SimEvent) => fired.some(({ rule }) => rule === 'EL-1');
test.each<[ScriptStep, (event: SimEvent) => boolean, string]>([
  [at('stall', 1), starts, 'You stall S1. S1 falls silent.'],
  [['drift', { server: 1, rate: 10 }], starts, "10 % of the right speed. S1's messages come later."],
  [['drift', { server: 2, rate: 400 }], starts, '400 % of the right speed. Its timers go by that clock.'],
  [['slowLink', { from: 1, to: 2, by: 900_000 }], starts, "by 900 ms. S1's messages come later."],
  [['flakyLink', { from: 1, to: 2, loss: 100 }], ({ lost }) => lost !== null, 'lose 100 % of its messages'],
])('%j is in the story of what it brings about', (fault, fits, text) => {
  expect(storyOfLast(scriptedHistory([30, fault, 310]), fits)).toContain(text);
});

test('a restarted voter is loyal to nobody that it knows', () => {
  const line = scriptedHistory([['cut', { a: 1, b: 2 }], ...RESTART, at('timeout', 3), 160]);
  expect(eventsOf(line)).toContain('S2 does not answer S3. It knows no leader, but a lease may still rest on it.');
  expect(storyOfLast(line, ({ server, timer }) => server === 2 && timer === 'silence')).toBe(
    'You restart S2: S2 stays loyal for a while.\nS2 may vote again.',
  );
});

describe('a rule that is off', () => {
  const RUNS: readonly (readonly [MutantId, readonly ScriptStep[], string])[] = [
    ['executesRepeats', [on('sessions'), set('1', 1), 90], 'S1 does not note that this is command 1 of session 2.'],
    ['readsBeforeCommit', NEW_LEADER, 'S2 trusts its commitIndex, which covers no entry from term 2.'],
    ['readsUnconfirmed', [get('readIndex', 1), 50], 'S1 does not wait for a majority of 3 to confirm that it leads.'],
    ['leasesWithoutLoyalty', [on('leases'), 100], 'S1 relies on a lease, though its voters are not loyal.'],
    ['votesAfterRestart', RESTART, 'S2 may vote at once, though a lease may rest on it.'],
  ];

  test('has its run', () => {
    expect(RUNS.map(([id]) => id)).toEqual(
      MUTANT_IDS.filter((id) => RULES[MUTANTS[id].rule].box === 'Clients and reads'),
    );
  });

  test.each(RUNS)('%s is told as such, and only then', (id, steps, text) => {
    expect(eventsOf(scriptedHistory([ruleOff(id), ...steps])).join(' ')).toContain(
      `${text} The rule against this is off.`,
    );
    expect(eventsOf(scriptedHistory(steps)).join(' ')).not.toContain('is off');
  });
});
