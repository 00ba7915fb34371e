import { describe, expect, test } from 'vitest';
import { MS } from '../../sim/util/time.ts';
import {
  advance,
  createHistory,
  listEvents,
  eventsFrom,
  forkHistory,
  type History,
  issueCommand,
  seek,
  queryTimeline,
  type TimelineQuery,
} from '../index.ts';
import { CLIENT, defaultRun } from '../../sim/index.ts';
import { leaderOf, runWith } from '../../sim/testing/fixtures.ts';
import { busyHistory } from '../testing/random-histories.ts';

const WRITE = { op: 'set', key: 'x', value: '1', target: 0 } as const;
const ALL = { maxMessages: 1e6, maxEvents: 1e6 };

/** Returns a run that is long enough that its early events must be replayed. */
function longHistory(): History {
  const history = createHistory(runWith({ loss: 50, latency: 8 * MS, jitter: 4 * MS }));
  advance(history, 3000 * MS);
  issueCommand(history, 'partition', { sides: [[1, 2]] });
  advance(history, 4000 * MS);
  issueCommand(history, 'healAll', {});
  issueCommand(history, 'crash', { server: leaderOf(history.world) || 1 });
  for (let i = 0; i < 40; i++) {
    issueCommand(history, 'write', WRITE);
    advance(history, history.world.now + 1000 * MS);
  }
  return history;
}

/** Lists every message that was in flight during the range, by scanning all events. */
function scanMessages(history: History, { from, to }: Pick<TimelineQuery, 'from' | 'to'>): string[] {
  const found = new Map<number, string>();
  for (const event of eventsFrom(history, 0)) {
    const { envelope, at, id, kind, lost, command } = event;
    const ends = lost !== null || kind === 'deliver' || command?.name === 'deliver';
    if (envelope === null || !ends) continue;
    if (at < from || envelope.sentAt > to || found.has(envelope.id)) continue;
    found.set(envelope.id, [envelope.id, envelope.sentBy, envelope.sentAt, at, lost ?? 'arrived', id].join());
  }
  return [...found.values()].sort();
}

describe('timeline messages', () => {
  test('are listed for any past range, with the events that sent and ended them', () => {
    const history = longHistory();
    for (const from of [0, 2990, 3500, 20_000, 43_000]) {
      const query = { from: from * MS, to: (from + 300) * MS };
      const drawn = queryTimeline(history, { ...query, ...ALL });
      const ended = drawn.messages.filter(({ end }) => end !== 'flying');
      const actual = ended.map(({ id, sentBy, sentAt, endAt, end, endedBy }) =>
        [id, sentBy, sentAt, endAt, end, endedBy].join(),
      );
      expect(actual.sort()).toEqual(scanMessages(history, query));
      expect(drawn.messagesOmitted).toBe(false);
    }
  });

  test('are omitted and flagged when a range has too many', () => {
    const history = longHistory();
    const drawn = queryTimeline(history, { from: 0, to: 40_000 * MS, maxMessages: 300, maxEvents: 300 });
    expect(drawn).toMatchObject({ messages: [], messagesOmitted: true, events: [], eventsOmitted: true });
  });

  test('end when they reach a paused server, not when it resumes', () => {
    const history = createHistory(defaultRun(1));
    advance(history, 1000 * MS);
    const [server] = [1, 2].filter((id) => id !== leaderOf(history.world));
    issueCommand(history, 'pause', { server: server! });
    advance(history, 1500 * MS);
    issueCommand(history, 'resume', { server: server! });
    const during = queryTimeline(history, { ...ALL, from: 1000 * MS, to: 1499 * MS }).messages.filter(
      ({ to }) => to === server,
    );
    advance(history, 1500 * MS);
    const after = queryTimeline(history, { ...ALL, from: 1500 * MS, to: 1500 * MS }).messages.filter(
      ({ to }) => to === server,
    );
    expect(during.length).toBeGreaterThan(5);
    expect(after.filter(({ id }) => during.some((message) => message.id === id))).toEqual([]);
  });

  test('are flagged as ignored when leader stickiness applies', () => {
    const history = createHistory(defaultRun(1));
    issueCommand(history, 'setOption', { option: 'stickiness', state: 'on' });
    advance(history, 1000 * MS);
    const { now } = history.world;
    const server = leaderOf(history.world) === 1 ? 2 : 1;
    issueCommand(history, 'timeout', { server });
    advance(history, now + 20 * MS);
    const { messages } = queryTimeline(history, { from: now, to: now + 20 * MS, ...ALL });
    const requests = messages.filter(({ kind }) => kind === 'voteRequest');
    expect(requests.map(({ end, ignored }) => [end, ignored])).toEqual(requests.map(() => ['arrived', true]));
    expect(requests).toHaveLength(4);
    expect(messages.filter(({ ignored }) => ignored)).toEqual(requests);
  });

  test('stay in flight while the user holds them', () => {
    const history = createHistory(defaultRun(1));
    advance(history, 1000 * MS);
    issueCommand(history, 'write', WRITE);
    const sent = () =>
      queryTimeline(history, { from: 0, to: 1100 * MS, ...ALL }).messages.filter(({ end }) => end === 'flying');
    while (sent().length === 0) advance(history, history.world.now + MS);
    const { id } = sent()[0]!;
    issueCommand(history, 'hold', { message: id });
    advance(history, 60_000 * MS);
    expect(sent()).toEqual([expect.objectContaining({ id, endAt: Infinity, endedBy: -1 })]);
    issueCommand(history, 'release', { message: id });
    advance(history, 61_000 * MS);
    const later = queryTimeline(history, { from: 59_900 * MS, to: 60_500 * MS, ...ALL }).messages.find(
      (message) => message.id === id,
    )!;
    expect(later).toMatchObject({ end: 'arrived' });
  });
});

describe('timeline events', () => {
  test('are listed for any past range', () => {
    const history = longHistory();
    for (const from of [0, 3500, 20_000, 43_000]) {
      const [first, last] = [from * MS, (from + 300) * MS];
      const wanted = [...eventsFrom(history, 0)].filter(
        ({ at, server, operation }) => at >= first && at <= last && (server !== CLIENT || operation !== null),
      );
      const { events, eventsOmitted } = queryTimeline(history, { from: first, to: last, ...ALL });
      expect(events).toMatchObject(wanted.map(({ id, at, server, marks }) => ({ event: id, at, server, marks })));
      expect(eventsOmitted).toBe(false);
    }
    expect(queryTimeline(history, { from: 0, to: 1e9, maxMessages: 0, maxEvents: 0 })).toMatchObject({
      events: [],
      eventsOmitted: false,
    });
  });
});

test('the timeline covers the whole record, regardless of the present', () => {
  const history = longHistory();
  const query = { from: 0, to: 50_000 * MS, maxMessages: 100, maxEvents: 0 };
  const drawn = queryTimeline(history, query);
  seek(history, { events: 500, now: 0 });
  expect(queryTimeline(history, query)).toEqual(drawn);
});

test('marks match the events for commands, writes and elections', () => {
  const history = busyHistory(4, 80);
  const { marks } = queryTimeline(history, { from: 0, to: history.world.now, maxMessages: 0, maxEvents: 0 });
  const { rows } = listEvents(history, { filter: 'all', limit: 1e6 });
  const commanded = rows.filter(({ kind }) => kind === 'command').map(({ id }) => id);
  const actual = marks.filter(({ kind }) => kind === 'command' || kind === 'client');
  expect(actual.map(({ event }) => event)).toEqual(commanded.reverse());
  const elected = rows.filter(({ happenings }) => happenings.some(({ what }) => what === 'becomesLeader'));
  expect(marks.filter(({ kind }) => kind === 'leader').map(({ event }) => event)).toEqual(
    elected.map(({ id }) => id).reverse(),
  );
  expect(marks.every((mark, i) => i === 0 || marks[i - 1]!.event <= mark.event)).toBe(true);
});

test('marks automatic and manual snapshots with their last included index', () => {
  const history = createHistory(runWith({ writeRate: 20, compactAfter: 10 }, 3));
  advance(history, 2000 * MS);
  const all = () => queryTimeline(history, { from: 0, to: history.world.now, maxMessages: 0, maxEvents: 0 }).marks;
  const compactions = all().filter(({ name }) => name === 'compact');
  expect(compactions.length).toBeGreaterThan(5);
  expect(compactions[0]).toMatchObject({ kind: 'snapshot', args: { server: compactions[0]!.server, upTo: 10 } });
  advance(history, 2200 * MS);
  const { applied } = history.world.nodes[0]!.machine;
  issueCommand(history, 'compact', { server: 1, upTo: 0 });
  expect(all().at(-1)).toMatchObject({ kind: 'command', name: 'compact', args: { server: 1, upTo: applied } });
  issueCommand(history, 'compact', { server: 1, upTo: 0 });
  expect(all().at(-1)).toMatchObject({ kind: 'command', name: 'compact', args: { server: 1, upTo: 0 } });
});

test('lists each advance of a leader’s commitIndex', () => {
  const history = longHistory();
  const wanted = [...eventsFrom(history, 0)].flatMap(({ id, at, server, before, after }) =>
    after?.volatile.role.name === 'leader' && after.volatile.commitIndex > before!.volatile.commitIndex
      ? [{ at, event: id, server, index: after.volatile.commitIndex }]
      : [],
  );
  expect(wanted.length).toBeGreaterThan(30);
  const all = { from: 0, to: history.world.now, maxMessages: 0, maxEvents: 0 };
  expect(queryTimeline(history, all).commits).toEqual(wanted);
  const [range] = [{ ...all, from: 20_000 * MS, to: 30_000 * MS }];
  expect(queryTimeline(history, range).commits).toEqual(wanted.filter(({ at }) => at >= range.from && at <= range.to));
  const fork = wanted[10]!.event;
  expect(queryTimeline(forkHistory(history, { events: fork, now: 0 }), all).commits).toEqual(wanted.slice(0, 10));
});

test('samples a crowded range evenly, and keeps the final state of each server', () => {
  // Elections happen constantly, so each track has hundreds of pieces.
  const history = createHistory(
    runWith({ electionTimeoutMin: 30 * MS, electionTimeoutMax: 45 * MS, latency: 20 * MS }),
  );
  for (let i = 0; i < 600; i++) {
    issueCommand(history, 'write', WRITE);
    advance(history, history.world.now + 100 * MS);
  }
  const { now } = history.world;
  const whole = queryTimeline(history, { from: 0, to: now, maxMessages: 0, maxEvents: 0 });
  expect(history.timeline.tracks[0]!.items.length).toBeGreaterThan(500);
  for (const { server, pieces } of whole.tracks) {
    expect(pieces.length).toBeLessThanOrEqual(402);
    const { server: state } = history.world.nodes[server - 1]!;
    expect(pieces.at(-1)).toMatchObject({ role: state.volatile.role.name, term: state.persistent.currentTerm });
  }
  const writes = whole.marks.filter(({ kind }) => kind === 'client');
  expect(writes.length).toBeGreaterThan(200);
  expect(writes.length).toBeLessThanOrEqual(251);
  const part = queryTimeline(history, { from: 10_000 * MS, to: 11_000 * MS, maxMessages: 0, maxEvents: 0 });
  expect(part.marks.filter(({ kind }) => kind === 'client').length).toBe(11);
});

test('lists the period of each configuration, and none if the membership never changes', () => {
  const history = createHistory(defaultRun(3, 3));
  const all = { ...ALL, from: 0, to: 10_000 * MS };
  advance(history, 1000 * MS);
  expect(queryTimeline(history, all).configurations).toEqual([]);
  issueCommand(history, 'changeMembers', { voters: [1, 2, 3, 4, 5], learners: [] });
  advance(history, 2000 * MS);
  const { configurations, tracks } = queryTimeline(history, all);
  expect(configurations.map(({ configuration }) => configuration)).toEqual([
    { voters: [1, 2, 3], outgoing: [], learners: [] },
    { voters: [1, 2, 3, 4, 5], outgoing: [1, 2, 3], learners: [] },
    { voters: [1, 2, 3, 4, 5], outgoing: [], learners: [] },
  ]);
  expect(configurations.map(({ until }) => until)).toEqual([configurations[1]!.at, configurations[2]!.at, Infinity]);
  expect(tracks.map(({ pieces }) => pieces[0]!.at)).toEqual([0, 0, 0, 1000 * MS, 1000 * MS]);
  // A range that starts later includes the configuration in effect at its start.
  const later = queryTimeline(history, { ...all, from: configurations[2]!.at + MS }).configurations;
  expect(later).toEqual([configurations[2]]);
});
