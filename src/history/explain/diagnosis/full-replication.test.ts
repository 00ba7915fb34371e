import { expect, test } from 'vitest';
import { termAt } from '../../../raft/core/log.ts';
import { entryHeldAt } from '../../../sim/analysis/commitment.ts';
import { MS } from '../../../sim/util/time.ts';
import { isOnEveryServer } from './full-replication.ts';
import {
  advanceTo,
  createWorld,
  defaultRun,
  executeCommand,
  messagesInFlight,
  type World,
} from '../../../sim/index.ts';
import { leaderOf } from '../../../sim/testing/fixtures.ts';
import { simulateLeaderChurn } from '../../testing/random-histories.ts';
import { cases } from '../../../dev/testing/cases.ts';

const claimed = (world: World) => {
  const { entries, length } = world.nodes[0]!.durable.log;
  return entries.slice(0, length).filter(({ index, term }) => isOnEveryServer(world, index, term));
};

test('what every server has is never lost, whatever happens', { timeout: 60_000 }, () => {
  let early = 0;
  for (let seed = 1; seed <= cases(30); seed++) {
    const kept = new Map<number, number>();
    simulateLeaderChurn(seed, ({ world }) => {
      for (const { durable } of world.nodes)
        for (const [index, term] of kept)
          expect([seed, index, entryHeldAt(world, durable.log, index)?.term]).toEqual([seed, index, term]);
      for (const { index, term } of claimed(world)) {
        if (index > world.ghost!.ledger.length) early++;
        kept.set(index, term);
      }
    });
  }
  // Of entries that are committed it says nothing new.
  expect(early).toBeGreaterThan(10);
});

/** S1 leads term 3 and sends its entry 1; S2 then brings its own to all, and the old message arrives. */
test('a message of a leader that leads no more can still take away what all have', () => {
  const initial = [2, 5].map((id) => ({ id, currentTerm: 2, votedFor: 2, log: [2] }));
  const run = defaultRun(1);
  const world = createWorld({ ...run, options: { ...run.options, noop: false }, clock: 'manual', initial });
  const deliver = (...ways: readonly (readonly [number, number])[]) => {
    for (const [from, to] of ways) {
      const found = messagesInFlight(world).findLast((message) => message.from === from && message.to === to)!;
      executeCommand(world, 'deliver', { message: found.id });
    }
  };
  advanceTo(world, MS);
  while (world.nodes[0]!.server.persistent.currentTerm < 3) executeCommand(world, 'timeout', { server: 1 });
  deliver([1, 3], [1, 4], [3, 1], [4, 1]);
  expect(leaderOf(world)).toBe(1);
  executeCommand(world, 'write', { op: 'set', key: 'x', value: '1', target: 1 });
  deliver([0, 1]);
  const old = messagesInFlight(world).findLast(({ from, to }) => from === 1 && to === 5)!;
  while (world.nodes[1]!.server.persistent.currentTerm < 4) executeCommand(world, 'timeout', { server: 2 });
  deliver([2, 3], [2, 4], [3, 2], [4, 2]);
  for (const to of [1, 3, 4]) {
    deliver([2, to], [to, 2]);
    // Whoever lacks the entry refuses the first message, and gets it with the next.
    if (termAt(world.nodes[to - 1]!.durable.log, 1) !== 2) deliver([2, to], [to, 2]);
  }
  expect(world.nodes.map(({ durable }) => termAt(durable.log, 1))).toEqual([2, 2, 2, 2, 2]);
  expect(isOnEveryServer(world, 1, 2)).toBe(false);
  executeCommand(world, 'deliver', { message: old.id });
  expect(termAt(world.nodes[4]!.durable.log, 1)).toBe(3);
});
