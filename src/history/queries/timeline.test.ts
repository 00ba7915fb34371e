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

/** Long enough that the first of it has to be made again. */
function long(): History {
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

/** Every message that was on its way in the stretch, by looking at every event. */
function strokesOf(history: History, { from, to }: Pick<TimelineQuery, 'from' | 'to'>): string[] {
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

describe('messages, one by one', () => {
  test('of any stretch of the past, with the events that sent and ended them', () => {
    const history = long();
    for (const from of [0, 2990, 3500, 20_000, 43_000]) {
      const query = { from: from * MS, to: (from + 300) * MS };
      const drawn = queryTimeline(history, { ...query, ...ALL });
      const ended = drawn.messages.filter(({ end }) => end !== 'flying');
      const told = ended.map(({ id, sentBy, sentAt, endAt, end, endedBy }) =>
        [id, sentBy, sentAt, endAt, end, endedBy].join(),
      );
      expect(told.sort()).toEqual(strokesOf(history, query));
      expect(drawn.messagesOmitted).toBe(false);
    }
  });

  test('of a stretch with too many none, and that is said', () => {
    const history = long();
    const drawn = queryTimeline(history, { from: 0, to: 40_000 * MS, maxMessages: 300, maxEvents: 300 });
    expect(drawn).toMatchObject({ messages: [], messagesOmitted: true, events: [], eventsOmitted: true });
  });

  test('that waited at a paused server arrived there when they came, not when it went on', () => {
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
    expect(after.filter(({ id }) => during.some((stroke) => stroke.id === id))).toEqual([]);
  });

  test('that a loyal server does not answer are told from those that it does', () => {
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

  test('that wait for the user for long are drawn as flying until they end', () => {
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
      (one) => one.id === id,
    )!;
    expect(later).toMatchObject({ end: 'arrived' });
  });
});

describe('events at servers and at the client', () => {
  test('of any stretch of the past', () => {
    const history = long();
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

test('the whole known line is drawn, wherever the present is', () => {
  const history = long();
  const query = { from: 0, to: 50_000 * MS, maxMessages: 100, maxEvents: 0 };
  const drawn = queryTimeline(history, query);
  seek(history, { events: 500, now: 0 });
  expect(queryTimeline(history, query)).toEqual(drawn);
});

test('marks are those of the events: commands, writes, elections, timeouts', () => {
  const history = busyHistory(4, 80);
  const { marks } = queryTimeline(history, { from: 0, to: history.world.now, maxMessages: 0, maxEvents: 0 });
  const { rows } = listEvents(history, { filter: 'all', limit: 1e6 });
  const commanded = rows.filter(({ kind }) => kind === 'command').map(({ id }) => id);
  const told = marks.filter(({ kind }) => kind === 'command' || kind === 'client');
  expect(told.map(({ event }) => event)).toEqual(commanded.reverse());
  const elected = rows.filter(({ happenings }) => happenings.some(({ what }) => what === 'becomesLeader'));
  expect(marks.filter(({ kind }) => kind === 'leader').map(({ event }) => event)).toEqual(
    elected.map(({ id }) => id).reverse(),
  );
  expect(marks.every((mark, i) => i === 0 || marks[i - 1]!.event <= mark.event)).toBe(true);
});

test('snapshots are told with what they cover, whoever wanted them', () => {
  const history = createHistory(runWith({ writeRate: 20, compactAfter: 10 }, 3));
  advance(history, 2000 * MS);
  const all = () => queryTimeline(history, { from: 0, to: history.world.now, maxMessages: 0, maxEvents: 0 }).marks;
  const packed = all().filter(({ name }) => name === 'compact');
  expect(packed.length).toBeGreaterThan(5);
  expect(packed[0]).toMatchObject({ kind: 'snapshot', args: { server: packed[0]!.server, upTo: 10 } });
  advance(history, 2200 * MS);
  const { applied } = history.world.nodes[0]!.machine;
  issueCommand(history, 'compact', { server: 1, upTo: 0 });
  expect(all().at(-1)).toMatchObject({ kind: 'command', name: 'compact', args: { server: 1, upTo: applied } });
  issueCommand(history, 'compact', { server: 1, upTo: 0 });
  expect(all().at(-1)).toMatchObject({ kind: 'command', name: 'compact', args: { server: 1, upTo: 0 } });
});

test('commits are those of leaders, with the index that they reached', () => {
  const history = long();
  const wanted = [...eventsFrom(history, 0)].flatMap(({ id, at, server, before, after }) =>
    after?.volatile.role.name === 'leader' && after.volatile.commitIndex > before!.volatile.commitIndex
      ? [{ at, event: id, server, index: after.volatile.commitIndex }]
      : [],
  );
  expect(wanted.length).toBeGreaterThan(30);
  const all = { from: 0, to: history.world.now, maxMessages: 0, maxEvents: 0 };
  expect(queryTimeline(history, all).commits).toEqual(wanted);
  const [some] = [{ ...all, from: 20_000 * MS, to: 30_000 * MS }];
  expect(queryTimeline(history, some).commits).toEqual(wanted.filter(({ at }) => at >= some.from && at <= some.to));
  const fork = wanted[10]!.event;
  expect(queryTimeline(forkHistory(history, { events: fork, now: 0 }), all).commits).toEqual(wanted.slice(0, 10));
});

test('of a crowd the eye is shown what it can part, evenly, and each server as it ends', () => {
  // Elections all the time: hundreds of pieces on each track.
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

test('the timeline tells who decided from when to when, and of nothing while the members stay', () => {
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
  // A stretch within knows what held when it began.
  const later = queryTimeline(history, { ...all, from: configurations[2]!.at + MS }).configurations;
  expect(later).toEqual([configurations[2]]);
});
