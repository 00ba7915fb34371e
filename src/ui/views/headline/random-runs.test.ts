/** Checks the heading on seeded random runs, through the worker's frames and the page's selectors. */
import { describe, expect, test } from 'vitest';
import { scaledCaseCount } from '#dev/testing/cases.ts';
import {
  advance,
  createBranches,
  createHistory,
  currentMoment,
  endMoment,
  type History,
  type HistoryOptions,
  issueCommand,
  type Moment,
  shownHistory,
} from '#history/index.ts';
import { simulateLeaderChurn, simulateMembershipChurn } from '#history/testing/random-histories.ts';
import { playRandomSteps } from '#history/testing/random-steps.ts';
import { listStepRows } from '#history/steps/rows.ts';
import { type Heading, headingOf } from '#narration/news/heading.ts';
import { headlineOf } from '#narration/state/headline.ts';
import type { DisabledRuleId } from '#raft/disabled-rules/index.ts';
import { step } from '#raft/step.ts';
import { processNextEvent } from '#sim/event-loop.ts';
import {
  type CommandCall,
  createWorld,
  KEY_EVENT_MARKS,
  type Run,
  type RunOptions,
  type SimEvent,
} from '#sim/index.ts';
import { createRandomSource, pickRandom } from '#sim/random-runs/random-source.ts';
import { leaderOf, runWith } from '#sim/testing/fixtures.ts';
import { MS } from '#sim/util/time.ts';
import { findEvent } from '#workers/simulation/session/event-search.ts';
import { advanceSession, seekSession } from '#workers/simulation/session/playback.ts';
import { buildSessionFrame, createSession, currentHistory } from '#workers/simulation/session/session.ts';
import { openHistoryAt } from '#workers/simulation/session/stop-conditions.ts';
import { TEST_VIEWPORT } from '#workers/simulation/testing/test-client.ts';
import { emptyMergedFrame, mergeFrame } from '#ui/store/run/merged-frame.ts';
import { selectLiveNews, selectRecentNews } from '#ui/store/run/news.ts';
import {
  CLAIM_PATTERNS,
  isTrueContext,
  isTrueHeading,
  obviousSplitTerm,
  requiredMentions,
  requiredStepMentions,
} from '#ui/testing/heading-oracle.ts';
import { stepHeading } from '../step-by-step/picture/step-heading.ts';

const NEVER = (): boolean => false;

interface Subject {
  readonly run: Run;
  readonly end: Moment;
  readonly options?: HistoryOptions;
}

const subjectOf = (history: History): Subject => ({ run: history.end.run, end: endMoment(history) });

/** Narrow timeouts cause split votes, and writes to isolated leaders cause deletions. */
function faultyRun(
  seed: number,
  servers: number,
  changes: Partial<RunOptions> = {},
  options: HistoryOptions = {},
): Subject {
  const random = createRandomSource(seed);
  const base = runWith(
    { electionTimeoutMax: (servers > 9 ? 900 : 175) * MS, diskLatency: random(1) * 3 * MS },
    servers,
    seed,
  );
  const history = createHistory({ ...base, options: { ...base.options, ...changes } }, options);
  for (let i = 0; i < (servers > 9 ? 1 : 8); i++) {
    advance(history, history.world.now + (100 + random(300)) * MS);
    const server = leaderOf(history.world) || 1 + random(servers - 1);
    const write: CommandCall = ['write', { op: 'set', key: 'x', value: `${i}`, target: server }];
    const restarts = history.world.nodes.flatMap(({ id, status }): CommandCall[] =>
      status === 'down' ? [['restart', { server: id }]] : [],
    );
    const choices: readonly (readonly CommandCall[])[] = [
      [['partition', { sides: [[server]] }], write],
      [['crash', { server }]],
      [['healAll', {}], ...restarts],
      [['healAll', {}], write],
    ];
    for (const [name, args] of pickRandom(choices, random)) issueCommand(history, name, args);
  }
  advance(history, history.world.now + 250 * MS);
  return { ...subjectOf(history), options };
}

/** The leader crashes at a random point of a change that needs joint consensus. */
function jointConsensusRun(seed: number): Subject {
  const history = createHistory(runWith({}, 5, seed));
  advance(history, 500 * MS);
  const server = leaderOf(history.world);
  issueCommand(history, 'changeMembership', { voters: [1, 2, 3], learners: [], leader: server });
  advance(history, history.world.now + 12 * (seed % 4) * MS);
  issueCommand(history, 'crash', { server });
  advance(history, history.world.now + 700 * MS);
  return subjectOf(history);
}

/** The leader crashes with an entry that only it has, and returns once it has been replaced. */
function conflictRun(seed: number): Subject {
  const history = createHistory(runWith({}, 3, seed));
  advance(history, 500 * MS);
  const server = leaderOf(history.world);
  issueCommand(history, 'partition', { sides: [[server]] });
  issueCommand(history, 'write', { op: 'set', key: 'x', value: '1', target: server });
  advance(history, 1000 * MS);
  issueCommand(history, 'crash', { server });
  advance(history, 1100 * MS);
  issueCommand(history, 'healAll', {});
  issueCommand(history, 'restart', { server });
  advance(history, 1300 * MS);
  return subjectOf(history);
}

function recorded(simulate: (afterEachStep: (history: History) => void) => void): Subject {
  let last: History | undefined;
  simulate((history) => (last = history));
  return subjectOf(last!);
}

/** A page that is connected to a worker's session. */
function openPage({ run, options = {} }: Subject, { events, now }: Moment, recordedEnd?: Moment) {
  const history = openHistoryAt(run, { at: now, events, ...(recordedEnd && { recordedEnd }) }, NEVER, options);
  const session = createSession(createBranches(history));
  let frame = emptyMergedFrame;
  function view() {
    frame = mergeFrame(frame, buildSessionFrame(session, TEST_VIEWPORT, { eventFilter: 'key' }));
    const { network, logs, servers, now: currentTime } = frame;
    const state = {
      ...frame,
      network: network!,
      logs: logs!,
      serverCount: servers.length - 1,
      currentTime,
      branch: undefined,
      playing: false,
      pausedNews: null,
    };
    // A violation replaces the heading, but the heading has to be true without it.
    const headline = headlineOf({
      ...state,
      violations: [],
      linearizabilityVerdict: { kind: 'unchecked', clientCount: 0 },
    });
    return { ...state, headline };
  }
  function heading(changes: { playing?: boolean } = {}): Heading {
    const state = { ...view(), ...changes };
    return headingOf(state, selectLiveNews(state));
  }
  return { session, history: currentHistory(session), view, heading };
}

function replay({ run, end, options }: Subject): { events: readonly SimEvent[]; splitTerms: ReadonlySet<number> } {
  const world = createWorld(run, options);
  const events: SimEvent[] = [];
  const splitTerms = new Set<number>();
  while (world.events < end.events) {
    events.push(processNextEvent(world)!);
    const term = obviousSplitTerm(world);
    if (term !== null) splitTerms.add(term);
  }
  return { events, splitTerms };
}

const seenTexts: string[] = [];

function expectTrue(
  { context, text, why }: Heading,
  history: History,
  allEvents: readonly SimEvent[],
  events = recentEvents(history, allEvents),
): void {
  const { world } = history;
  const whole = `${text}. ${why}`;
  seenTexts.push(whole);
  const place = `${context} | ${whole} after ${world.events} events`;
  expect(place).not.toMatch(/undefined|NaN|null|S0\b|\[object/);
  expect(isTrueHeading(whole, { world, events, allEvents }), place).toBe(true);
  expect(isTrueContext(context, world), place).toBe(true);
}

const recentEvents = ({ world }: History, events: readonly SimEvent[]): readonly SimEvent[] =>
  events
    .slice(0, world.events)
    .filter(({ at }) => world.isClockManual || world.now - at < world.settings.heartbeatInterval);

function checkKeyEvents(subject: Subject): void {
  const { events, splitTerms } = replay(subject);
  const page = openPage(subject, { events: 0, now: 0 }, subject.end);
  const limits = { giveUpAt: subject.end.now, isOutOfTime: NEVER };
  const goal = { kind: 'marks', marks: KEY_EVENT_MARKS } as const;
  const textByEvent = new Map<number, string>();
  const namedTerms = new Set<number>();
  for (;;) {
    const result = findEvent(page.session, goal, false, limits);
    const { events: count } = page.history.world;
    if (!('search' in result && result.search.found) || count > events.length) break;
    const heading = page.heading();
    expectTrue(heading, page.history, events);
    textByEvent.set(count - 1, `${heading.text}. ${heading.why}`);
    if (/^Split vote/m.test(`${heading.context}\n${heading.text}`)) namedTerms.add(page.view().headline.term);
  }
  for (const event of events)
    for (const mention of requiredMentions(event))
      expect(textByEvent.get(event.id), `event ${event.id}`).toMatch(mention);
  expect([...splitTerms].filter((term) => !namedTerms.has(term))).toEqual([]);
  // Going back finds the same stops.
  const stops = [...textByEvent.keys()].slice(0, 30);
  seekSession(page.session, { kind: 'after', event: stops.pop()! });
  for (const stop of stops.toReversed()) {
    findEvent(page.session, goal, true, limits);
    expect(page.history.world.events - 1).toBe(stop);
  }
}

function checkPlayback(subject: Subject): void {
  const { events } = replay(subject);
  const [played, sought] = [openPage(subject, { events: 0, now: 0 }), openPage(subject, subject.end)];
  const samples: (readonly [Moment, Heading, Heading])[] = [];
  while (played.history.world.events < subject.end.events) {
    expect(samples.length, 'playback makes progress').toBeLessThan(subject.end.events + subject.end.now / MS);
    const to = played.history.world.now + 31 * MS;
    advanceSession(played.session, { to, stopAt: subject.end, stopOnNonRoutineMessage: true, isOutOfTime: NEVER });
    const heading = played.heading({ playing: true });
    expectTrue(heading, played.history, events);
    samples.push([currentMoment(played.history), heading, played.heading()]);
  }
  for (const [i, [moment, playing, paused]] of samples.toReversed().entries()) {
    if (i % 9 !== 0) continue;
    seekSession(sought.session, { kind: 'moment', moment });
    expect([sought.heading({ playing: true }), sought.heading()]).toEqual([playing, paused]);
    expectTrue(sought.heading(), sought.history, events);
    if (i % 63 === 0) expect(openPage(subject, moment).heading()).toEqual(paused);
  }
}

const RULES: readonly DisabledRuleId[] = [
  'votesTwice',
  'votesForAnyLog',
  'commitsByCount',
  'truncatesAlways',
  'halfIsEnough',
  'dropsUncommitted',
  'countsLateVotes',
  'acceptsOldLeader',
];

/** Like a student's code, it reports no rules. */
const OTHER_RAFT: HistoryOptions = {
  externalRaftStep: (node, input, world) => ({ ...step(node.server, input, world.options), reports: [] }),
};

const KINDS: readonly (readonly [string, number, (seed: number) => Subject])[] = [
  ['plain Raft', 4, (seed) => faultyRun(seed, 3 + (seed % 3))],
  ['PreVote and CheckQuorum', 2, (seed) => faultyRun(seed, 4 + (seed % 2), { preVote: true, checkQuorum: true })],
  ['51 servers', 1, (seed) => faultyRun(seed, 51)],
  ['a rule off', RULES.length, (seed) => faultyRun(seed, 4, { disabledRules: [RULES[seed % RULES.length]!] })],
  ['another implementation', 2, (seed) => faultyRun(seed, 4, {}, OTHER_RAFT)],
  ['lost disks and given logs', 4, (seed) => recorded((each) => simulateLeaderChurn(seed, each, 40, 'all'))],
  ['a conflicting log', 2, conflictRun],
  ['joint consensus', 3, jointConsensusRun],
  ['membership changes', 4, (seed) => recorded((each) => simulateMembershipChurn(seed, each, 20))],
];

describe('the heading', { tags: ['slow'] }, () => {
  test.each(KINDS)('is true, names every key event, and is the same however it is reached: %s', (_, count, create) => {
    for (let seed = 1; seed <= scaledCaseCount(count); seed++) {
      const subject = create(seed);
      checkKeyEvents(subject);
      checkPlayback(subject);
    }
  });

  test('is true after each random step, and names its own action, every deletion and every step-down', () => {
    for (let seed = 1; seed <= scaledCaseCount(100); seed++) {
      const history = shownHistory(playRandomSteps(seed, 40));
      const subject = subjectOf(history);
      const { events } = replay(subject);
      const page = openPage(subject, subject.end);
      let start = 0;
      for (const row of listStepRows(history)) {
        const { end } = row;
        seekSession(page.session, { kind: 'moment', moment: end });
        const state = page.view();
        const heading = headingOf(state, selectRecentNews(state));
        const ownEvents = events.slice(start, end.events);
        expectTrue(heading, page.history, events, ownEvents);
        const { text, why } = stepHeading({ ...state, scenario: null }, row);
        for (const mention of requiredStepMentions(ownEvents))
          expect(`${text}. ${why}`, `seed ${seed}: ${row.title}`).toMatch(mention);
        start = end.events;
      }
    }
  });

  test('made every claim that the oracle knows in those runs', () => {
    const patterns = [...CLAIM_PATTERNS, /^Split vote between .* is down/, /^Split vote among/];
    expect(patterns.filter((pattern) => !seenTexts.some((text) => pattern.test(text)))).toEqual([]);
  });
});
