/** A world that grows while it is remembered: before a server existed it does not exist. */
import { beforeAll, describe, expect, test } from 'vitest';
import { MS } from '../../sim/util/time.ts';
import {
  issueOnBranch,
  advance,
  isAtEnd,
  type Branches,
  createBranches,
  createHistory,
  type EventFilter,
  listEvents,
  eventsFrom,
  type History,
  issueCommand,
  type Moment,
  currentMoment,
  shownHistory,
  seek,
  showBranch,
  queryTimeline,
} from '../index.ts';
import { createWorld, executeCommand, forkWorld, stateHash, takeEvent } from '../../sim/index.ts';
import { compareBranches } from '../branches/comparison.ts';
import { currentConfiguration, configurationText } from '../../sim/analysis/configuration.ts';
import { leaderOf, runWith } from '../../sim/testing/fixtures.ts';

interface Seen {
  readonly moment: Moment;
  readonly servers: number;
  readonly digest: number;
}

const CHANGES = [
  ['addServer', { as: 'voter', leader: 0 }],
  ['partition', { sides: [[1], [2, 3, 4]] }],
  ['changeMembers', { voters: [1, 2, 3, 4, 5, 6], learners: [], leader: 0 }],
  ['healAll', {}],
  ['replaceServer', { server: 1, leader: 0 }],
  ['removeServer', { server: 2, leader: 0 }],
] as const;

/** From three servers to seven, over several checkpoints. */
function grown(): { history: History; seen: readonly Seen[] } {
  const run = runWith({ writeRate: 20, compactAfter: 50 }, 3);
  // Loyal voters, or those that have left would disturb the others (MC-12).
  const history = createHistory({ ...run, options: { ...run.options, stickiness: true } });
  const seen: Seen[] = [];
  const look = () => {
    const { world } = history;
    seen.push({ moment: currentMoment(history), servers: world.nodes.length, digest: stateHash(world) });
  };
  advance(history, 2000 * MS);
  look();
  for (const [name, args] of CHANGES) {
    issueCommand(history, name, args);
    look();
    for (let i = 0; i < 4; i++) {
      advance(history, history.world.now + 1500 * MS);
      look();
    }
  }
  return { history, seen };
}

describe('a world that has grown', () => {
  let history: History;
  let seen: readonly Seen[];
  beforeAll(() => {
    ({ history, seen } = grown());
  });

  test('has done all of it', () => {
    expect(history.world.nodes.length).toBe(7);
    expect(configurationText(currentConfiguration(history.world))).toBe('S3–7');
    expect(history.world.violations.length).toBe(0);
    expect(history.world.events).toBeGreaterThan(3000);
  });

  test('is at each moment what it was, back and forth', () => {
    const order = [...seen.keys()].sort((a, b) => ((a * 7) % seen.length) - ((b * 7) % seen.length));
    for (const i of order) {
      seek(history, seen[i]!.moment);
      expect([history.world.nodes.length, stateHash(history.world)]).toEqual([seen[i]!.servers, seen[i]!.digest]);
    }
    seek(history, seen.at(-1)!.moment);
    expect(isAtEnd(history)).toBe(true);
  });

  test('lives again from its run, and a fork grows by itself', () => {
    const again = createWorld(history.world.run);
    while (again.events < history.world.events) takeEvent(again);
    expect(again.nodes.length).toBe(7);
    const fork = forkWorld(history.world);
    executeCommand(fork, 'addServer', { as: 'voter', leader: 0 });
    expect([fork.nodes.length, history.world.nodes.length]).toEqual([8, 7]);
    expect(stateHash(history.world)).toBe(seen.at(-1)!.digest);
  });

  test('counts the events of a server that came later', () => {
    for (const server of [1, 4, 7]) {
      for (const filter of ['all', 'key', 'refused'] as const satisfies readonly EventFilter[]) {
        const listed: number[] = [];
        let page = listEvents(history, { filter, server, limit: 500 });
        const { matching } = page;
        while (page.rows.length > 0) {
          listed.push(...page.rows.map(({ id }) => id));
          page = listEvents(history, {
            filter,
            server,
            limit: 500,
            before: Math.min(...page.rows.map(({ id }) => id)),
          });
        }
        expect([server, filter, new Set(listed).size]).toEqual([server, filter, matching]);
      }
    }
    const first = [...eventsFrom(history, 0)].find(({ server }) => server === 7)!;
    expect(first.kind).toBe('boot');
  });

  test('has a row for each server from when it came, its side of a cut, and who decided from when to when', () => {
    const { tracks, partitions, configurations } = queryTimeline(history, {
      from: 0,
      to: history.world.now,
      maxMessages: 0,
      maxEvents: 0,
    });
    expect(tracks.map(({ server }) => server)).toEqual([1, 2, 3, 4, 5, 6, 7]);
    expect(tracks[3]!.pieces[0]!.at).toBe(2000 * MS);
    expect(partitions.map(({ sides }) => sides)).toEqual([
      [[1], [2, 3, 4]],
      [[1], [2, 3, 4, 5, 6]],
    ]);
    const settled = configurations.filter(({ configuration }) => configuration.outgoing.length === 0);
    expect(settled.map(({ configuration }) => configurationText(configuration))).toEqual([
      'S1–3',
      'S1–4',
      'S1–6',
      'S1–7',
      'S2–7',
      'S3–7',
    ]);
  });
});

test('another future from before a server came has a server of its own with that name', () => {
  const branches: Branches = createBranches(createHistory(runWith({}, 3)));
  advance(shownHistory(branches), 1000 * MS);
  const before = currentMoment(shownHistory(branches));
  const [first] = [branches.shown];
  issueOnBranch(branches, 'addServer', { as: 'voter', leader: 0 });
  advance(shownHistory(branches), 2000 * MS);
  seek(shownHistory(branches), before);
  issueOnBranch(branches, 'addServer', { as: 'learner', leader: 0 });
  advance(shownHistory(branches), 2000 * MS);
  const second = branches.shown;
  expect(second).not.toBe(first);
  expect(configurationText(currentConfiguration(shownHistory(branches).world))).toBe('S1–3, learner S4');
  expect(compareBranches(branches, first)).not.toBeNull();
  showBranch(branches, first);
  expect(configurationText(currentConfiguration(shownHistory(branches).world))).toBe('S1–4');
  expect(leaderOf(shownHistory(branches).world)).toBeGreaterThan(0);
});
