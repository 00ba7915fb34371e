/**
 * Checks the heading on seeded random runs, through the worker's frames and the page's selectors.
 * @module-tag slow
 */
import { describe, expect, test } from 'vitest';
import { HAS_ALL_DEFAULT_SEEDS, seedsFor } from '#dev/testing/cases.ts';
import { createBranches, currentMoment, type History, type Moment, shownHistory } from '#history/index.ts';
import { playRandomSteps } from '#history/testing/random-steps.ts';
import { listStepRows } from '#history/steps/rows.ts';
import { type Heading, headingOf } from '#narration/heading/heading.ts';
import { headlineOf } from '#narration/state/headline.ts';
import { EventMark, KEY_EVENT_MARKS, type SimEvent } from '#sim/index.ts';
import { MS } from '#sim/util/time.ts';
import { grantingVotersIn } from '#raft/core/votes.ts';
import { findEvent } from '#workers/simulation/session/event-search.ts';
import { advanceSession, seekSession } from '#workers/simulation/session/playback.ts';
import { buildSessionFrame, createSession, currentHistory } from '#workers/simulation/session/session.ts';
import { openHistoryAt } from '#workers/simulation/session/stop-conditions.ts';
import { TEST_VIEWPORT } from '#workers/simulation/testing/test-client.ts';
import { emptyMergedFrame, mergeFrame } from '#ui/store/run/merged-frame.ts';
import { selectLiveEvent, selectRecentEvent } from '#ui/store/run/heading-events.ts';
import { DATA_CLAIM_PATTERNS, isTrueAboutData } from '#ui/testing/data-oracle.ts';
import {
  CLAIM_PATTERNS,
  isTrueContext,
  isTrueHeading,
  requiredMentions,
  requiredStepMentions,
} from '#ui/testing/heading-oracle.ts';
import { DATA_RUNS, faultyRun, LIVE_RUNS, replay, type Subject, subjectOf } from '#ui/testing/told-runs.ts';
import { stepHeading } from '../step-by-step/picture/step-heading.ts';

const NEVER = (): boolean => false;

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
      pausedEvent: null,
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
    return headingOf(state, selectLiveEvent(state));
  }
  return { session, history: currentHistory(session), view, heading };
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
  expect(isTrueAboutData(whole, { world, events, allEvents }), place).toBe(true);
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

describe('the heading', () => {
  test.each([...LIVE_RUNS, ...DATA_RUNS])(
    'is true, names every key event, and is the same however it is reached: %s',
    (_, count, create) => {
      for (const seed of seedsFor(count)) {
        const subject = create(seed);
        checkKeyEvents(subject);
        checkPlayback(subject);
      }
    },
  );

  test('stops calling a server isolated when a new server can reach it', () => {
    const [, , create] = LIVE_RUNS.find(([kind]) => kind === 'membership changes')!;
    checkPlayback(create(7_100_010));
  });

  test('is true after each random step, and names its own action, every deletion and every step-down', () => {
    for (const seed of seedsFor(100)) {
      const history = shownHistory(playRandomSteps(seed, 40));
      const subject = subjectOf(history);
      const { events } = replay(subject);
      const page = openPage(subject, subject.end);
      let start = 0;
      for (const row of listStepRows(history)) {
        const { end } = row;
        seekSession(page.session, { kind: 'moment', moment: end });
        const state = page.view();
        const heading = headingOf(state, selectRecentEvent(state));
        const ownEvents = events.slice(start, end.events);
        expectTrue(heading, page.history, events, ownEvents);
        const { text, why } = stepHeading({ ...state, scenario: null }, row);
        for (const mention of requiredStepMentions(ownEvents))
          expect(`${text}. ${why}`, `seed ${seed}: ${row.title}`).toMatch(mention);
        start = end.events;
      }
    }
  });

  test.runIf(HAS_ALL_DEFAULT_SEEDS)('made every claim that the oracle knows in those runs', () => {
    const patterns = [...CLAIM_PATTERNS, ...DATA_CLAIM_PATTERNS, /^Split vote between .* is down/, /^Split vote among/];
    expect(patterns.filter((pattern) => !seenTexts.some((text) => pattern.test(text)))).toEqual([]);
  });
});

test.each([3, 4])('a presentation skips only the key events that repeat a heading, with seed %i', (seed) => {
  const subject = faultyRun(seed, 5, { preVote: seed === 4 });
  const page = openPage(subject, { events: 0, now: 0 }, subject.end);
  function stopsFrom(start: 'start' | 'end', skipsRepeats: boolean) {
    const goal = { kind: 'marks', marks: KEY_EVENT_MARKS, skipsRepeats } as const;
    const stops: { events: number; screen: string; isAction: boolean }[] = [];
    seekSession(page.session, { kind: start });
    for (;;) {
      const result = findEvent(page.session, goal, start === 'end', {
        giveUpAt: subject.end.now,
        isOutOfTime: NEVER,
      });
      const { events, nodes } = page.history.world;
      if (!('search' in result && result.search.found) || events >= subject.end.events) return stops;
      const servers = nodes.map(({ server: { persistent, volatile } }) => [
        [volatile.role.name, 'votes' in volatile.role && grantingVotersIn(volatile.role.votes)],
        [persistent.currentTerm, persistent.votedFor, persistent.log.length],
      ]);
      const screen = `${page.heading().text.replace(/^S\d advances/, 'A follower advances')} ${servers.join(' ')}`;
      stops.push({
        events,
        screen,
        isAction: (page.view().headingEvents.latest!.row.marks & EventMark.userAction) !== 0,
      });
    }
  }
  const [all, presented] = [stopsFrom('start', false), stopsFrom('start', true)];
  expect(presented).toEqual(all.filter(({ screen, isAction }, i) => isAction || screen !== all[i - 1]?.screen));
  expect(presented.length).toBeLessThan(all.length);
  expect(stopsFrom('end', true)).toEqual(presented.toReversed());
});
