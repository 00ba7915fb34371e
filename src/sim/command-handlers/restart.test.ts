/** What a disk loses, and what falls then (PS-6, diss. §3.8). */
import { describe, expect, test } from 'vitest';
import { lastIndex } from '../../raft/core/log.ts';
import {
  advanceTo,
  type CommandInput,
  createWorld,
  defaultRun,
  EventMark,
  executeCommand,
  type Run,
  stateHash,
  toArray,
  type World,
} from '../index.ts';
import { followerOf, settledWorld, write } from '../testing/fixtures.ts';

type DiskLoss = Required<CommandInput<'restart'>>['lose'];

function restarted(lose: DiskLoss): { world: World; server: number; log: number } {
  const world = settledWorld();
  write(world, 'x', '1');
  advanceTo(world, world.now + 500_000);
  const server = followerOf(world);
  const log = lastIndex(world.nodes[server - 1]!.server.persistent.log);
  executeCommand(world, 'crash', { server });
  executeCommand(world, 'restart', { server, lose });
  return { world, server, log };
}

describe('a restart finds what its disk still has', () => {
  const found = (lose: DiskLoss) => {
    const { world, server, log } = restarted(lose);
    const node = world.nodes[server - 1]!;
    expect(node.server.persistent).toEqual(node.durable);
    const { currentTerm, votedFor } = node.server.persistent;
    return { currentTerm, voted: votedFor > 0, lost: log - lastIndex(node.server.persistent.log) };
  };

  test.each([
    ['none', { currentTerm: 1, voted: true, lost: 0 }],
    ['vote', { currentTerm: 1, voted: false, lost: 0 }],
    ['term', { currentTerm: 0, voted: false, lost: 0 }],
    ['logtail', { currentTerm: 1, voted: true, lost: 1 }],
    ['all', { currentTerm: 0, voted: false, lost: 2 }],
  ] as const)('lose %s', (lose, expected) => {
    expect(found(lose)).toEqual(expected);
  });

  test('of an empty log there is no end to lose', () => {
    const world = createWorld(defaultRun(1, 1));
    executeCommand(world, 'crash', { server: 1 });
    expect(executeCommand(world, 'restart', { server: 1, lose: 'logtail' }).after!.persistent.log.length).toBe(0);
  });

  test('only a loss is a fault; a restart that names none is the old one', () => {
    const marks = (lose?: DiskLoss) => {
      const world = settledWorld();
      executeCommand(world, 'crash', { server: 1 });
      const event = executeCommand(world, 'restart', lose === undefined ? { server: 1 } : { server: 1, lose });
      return { fault: (event.marks & EventMark.fault) > 0, digest: stateHash(world) };
    };
    expect(marks()).toEqual(marks('none'));
    expect([marks().fault, marks('vote').fault]).toEqual([false, true]);
  });
});

/** Scenario 27: with its disk whole, S2 keeps either from happening. */
describe('a voter that comes back with less', () => {
  function hand(run: Run = { ...defaultRun(1, 3), clock: 'manual' }) {
    const world = createWorld({ ...run, options: { ...run.options, noop: false } });
    advanceTo(world, 0);
    const deliver = (from: number, to: number) => {
      const message = world.held.find((one) => one.from === from && one.to === to);
      if (message !== undefined) executeCommand(world, 'deliver', { message: message.id });
    };
    const talk = (a: number, b: number) => {
      for (let i = 0; i < 4; i++) {
        deliver(a, b);
        deliver(b, a);
      }
    };
    const restart = (lose: DiskLoss) => {
      executeCommand(world, 'crash', { server: 2 });
      executeCommand(world, 'restart', { server: 2, lose });
    };
    return { world, talk, restart, elect: (id: number) => executeCommand(world, 'timeout', { server: id }) };
  }

  test.each([
    ['none', []],
    ['vote', ['electionSafety']],
  ] as const)('two leaders of one term when it has lost its vote: %s', (lose, fallen) => {
    const { world, talk, restart, elect } = hand();
    elect(1);
    elect(3);
    talk(1, 2);
    restart(lose);
    talk(3, 2);
    expect(toArray(world.violations).map(({ check }) => check)).toEqual(fallen);
  });

  test.each([
    ['none', false],
    ['logtail', true],
  ] as const)('a leader without a committed entry when it has lost the end of its log: %s', (lose, falls) => {
    const { world, talk, restart, elect } = hand();
    elect(1);
    talk(1, 2);
    write(world, 'x', '1', 1);
    const request = world.held.find(({ body }) => body.type === 'ClientRequest')!;
    executeCommand(world, 'deliver', { message: request.id });
    talk(1, 2);
    restart(lose);
    elect(3);
    talk(3, 2);
    elect(3);
    talk(3, 2);
    expect(toArray(world.violations).some(({ check }) => check === 'leaderCompleteness')).toBe(falls);
  });
});
