/** @module-tag slow */
import { expect, test } from 'vitest';
import type { Facts, Fired } from '../../raft/core/reports.ts';
import { type RuleEntry, type RuleId, RULES } from '../../raft/catalog/index.ts';
import { advance, createHistory, type EventRow, issueCommand, describeEvent } from '../../history/index.ts';
import { advanceTo, createWorld, defaultRun, executeCommand, messagesInFlight, takeEvent } from '../../sim/index.ts';
import { randomArgs, randomCommand } from '../../sim/random-runs/random-commands.ts';
import { createRandomSource } from '../../sim/random-runs/random-source.ts';
import { OPTION_IDS } from '../../sim/settings/options.ts';
import { allEvents, randomClientHistory } from '../../history/testing/client-runs.ts';
import { followerOf, leaderOf, write } from '../../sim/testing/fixtures.ts';
import { ruleSentence } from './rule-sentence.ts';
import { formatClock } from '../core/numbers.ts';
import { plainText } from '../core/parts.ts';
import { row } from '../testing/rows.ts';

// In random runs with all kinds of faults, the text of every rule that fires must mention the values that decided it.

interface Firing {
  readonly fired: Fired;
  readonly row: EventRow;
}

function* firings(seed: number, servers: number): Generator<Firing> {
  const random = createRandomSource(seed);
  const run = defaultRun(seed, servers);
  const settings = {
    ...run.options.dials,
    ...{ loss: random(60), duplication: random(60), diskLatency: random(1) * 4000, compactAfter: random(4) },
  };
  const randomOptions = Object.fromEntries(OPTION_IDS.map((id) => [id, random(1) === 0]));
  const world = createWorld({ ...run, options: { ...run.options, ...randomOptions, dials: settings } });
  for (let i = 0; i < 1500; i++) {
    const definition = randomCommand(random);
    const chosen =
      random(5) === 0 ? executeCommand(world, definition.id, randomArgs(world, definition, random)) : takeEvent(world);
    if (chosen === null) continue;
    const row = describeEvent(chosen);
    for (const fired of row.fired) yield { fired, row };
  }
}

/**
 * Covers cases that random runs rarely reach: a duplicated, unnecessary snapshot, and a leadership transfer that times
 * out.
 */
function* rareFirings(): Generator<Firing> {
  const run = defaultRun(1, 3);
  const world = createWorld({
    ...run,
    options: { ...run.options, dials: { ...run.options.dials, duplication: 1000 } },
  });
  const runFor = function* (milliseconds: number): Generator<Firing> {
    for (const end = world.now + milliseconds * 1000; world.now < end;) {
      const row = describeEvent(takeEvent(world)!);
      for (const fired of row.fired) yield { fired, row };
    }
  };
  yield* runFor(1000);
  const server = leaderOf(world);
  const to = followerOf(world);
  executeCommand(world, 'cutOneWay', { from: to, to: server });
  write(world, 'x', '1');
  yield* runFor(40);
  executeCommand(world, 'compact', { server, upTo: 0 });
  executeCommand(world, 'healAll', {});
  yield* runFor(200);
  executeCommand(world, 'pause', { server: to });
  executeCommand(world, 'transfer', { server, to });
  yield* runFor(400);
}

/**
 * Returns one rule firing of each kind from every read mode, and from a write that arrives after its client has stopped
 * waiting (CL-7).
 */
function clientFirings(): Iterable<Firing> {
  const run = defaultRun(1, 1);
  const late = createHistory({ ...run, options: { ...run.options, sessions: true } });
  for (const second of [1, 2, 4]) {
    advance(late, second * 1_000_000);
    const { firstSent } = issueCommand(late, 'write', { op: 'set', key: 'x', value: '1', target: 1 });
    if (second === 2) issueCommand(late, 'delay', { message: firstSent, by: 3_000_000 });
  }
  advance(late, 6_000_000);
  const histories = [late, ...[1, 2, 3, 4, 5, 6, 10, 12, 16, 18].map((seed) => randomClientHistory(seed))];
  const all = histories
    .flatMap(allEvents)
    .map((event) => describeEvent(event))
    .flatMap((row) => row.fired.map((fired) => ({ fired, row })));
  const kindOf = ({ rule, verdict, facts }: Fired) => [rule, verdict, Object.values(facts).map(Math.sign)].join();
  return new Map(all.map((firing) => [kindOf(firing.fired), firing])).values();
}

/** Facts that are flags, which the text expresses in words. Each pair has the pattern for the values 0 and 1. */
const FLAG_PATTERNS: Readonly<Record<string, readonly [RegExp, RegExp]>> = {
  outgoing: [/new/, /old/],
  givenUp: [/./, /aborts the membership change/],
  leases: [/Leader leases are turned off/, /needs leader stickiness/],
  sentTimeoutNow: [/./, /sent TimeoutNow/],
  silent: [/./, /has made no progress/],
  without: [/./, /not counting itself|configuration/],
};

const TIMES: ReadonlySet<string> = new Set(['now', 'leaseUntil']);

/** A sentence may leave out 0, which means no server or no entry. */
const OMITTABLE_VALUE = 0;
const isNamed = (value: number, text: string): boolean =>
  value === OMITTABLE_VALUE || new RegExp(`\\b(S)?${value}\\b`).test(text) || /itself/.test(text);

test('the text of every rule that fires mentions every value that the rule looked at', () => {
  const covered = new Set<string>();
  const uncoveredRules = () =>
    (Object.entries(RULES) as [RuleId, RuleEntry][]).filter(
      ([id, { byConstruction }]) =>
        byConstruction === undefined && !covered.has(`${id} acted`) && !covered.has(`${id} refused`),
    );
  for (let seed = 0; seed <= 12 || (seed <= 100 && uncoveredRules().length > 0); seed++) {
    for (const { fired, row } of seed === 0
      ? [...rareFirings(), ...clientFirings()]
      : firings(seed, [1, 3, 5][seed % 3]!)) {
      const text = plainText(ruleSentence(fired, row));
      expect(text, `${fired.rule} ${fired.verdict} ${JSON.stringify(fired.facts)}`).not.toBe(RULES[fired.rule].line);
      expect(text).not.toMatch(/undefined|NaN|S0|Infinity|!/);
      for (const [name, value] of Object.entries(fired.facts)) {
        // Without a lease, the time on the clock decides nothing.
        if (name === 'now' && fired.facts['leaseUntil'] === 0) continue;
        const pattern = FLAG_PATTERNS[name]?.[value];
        const isMentioned =
          pattern?.test(text) ??
          (TIMES.has(name) && value > 0 ? text.includes(formatClock(value)) : isNamed(value, text));
        expect(isMentioned, `${fired.rule} says ${name} ${value}: ${text}`).toBe(true);
      }
      covered.add(`${fired.rule} ${fired.verdict}`);
    }
  }
  expect(uncoveredRules().map(([id]) => id)).toEqual([]);
});

test('a denied vote does not reset the election timer, unless that rule is off', () => {
  const world = createWorld({ ...defaultRun(1, 3), clock: 'manual' });
  advanceTo(world, 0);
  for (const server of [1, 2]) executeCommand(world, 'timeout', { server });
  const timerRuleTexts = (from: number, to: number) => {
    const request = messagesInFlight(world).find((message) => message.from === from && message.to === to)!;
    const row = describeEvent(executeCommand(world, 'deliver', { message: request.id }));
    return row.fired.filter(({ rule }) => rule === 'RV-5').map((fired) => plainText(ruleSentence(fired, row)));
  };
  expect(timerRuleTexts(1, 2)).toEqual([
    'S2 did not vote for S1, so this RequestVote does not reset its election timer.',
  ]);
  executeCommand(world, 'setRule', { rule: 'timerHearsRefusals', state: 'off' });
  expect(timerRuleTexts(2, 1)).toEqual([
    'S1 denies its vote but still resets its election timer. The rule that denying a vote does not reset the election timer is turned off.',
  ]);
});

test.each<[RuleId, Facts, string]>([
  ['PS-4', { currentTerm: 2, lastLogIndex: 3 }, 'state: term 2, the log through entry 3, and its saved vote, if any.'],
  ['EL-5', { currentTerm: 2, nextIndex: 4 }, 'S3 sets nextIndex to 4 and matchIndex to 0 for every follower.'],
  ['AE-8', { from: 2, to: 2 }, 'so its log does not change.'],
  ['LR-3', { nextIndex: 2, to: 3 }, "S3 sends entries 2 and 3, starting at the follower's nextIndex."],
])('the text of %s describes only what the rule did', (rule, facts, text) =>
  expect(plainText(ruleSentence({ rule, verdict: 'acted', facts }, row([])))).toContain(text),
);
