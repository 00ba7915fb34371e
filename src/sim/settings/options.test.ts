/** Options that are switched while a cluster runs. */
import { describe, expect, test } from 'vitest';
import { advanceTo, executeCommand, takeEvent, type World } from '../index.ts';
import { followerOf, leaderOf, settledWorld } from '../testing/fixtures.ts';
import { MS } from '../util/time.ts';
import type { OptionId } from './options.ts';

const turn = (world: World, option: OptionId, state: 'on' | 'off') =>
  executeCommand(world, 'setOption', { option, state });
const leading = (world: World) => world.nodes[leaderOf(world) - 1]!;
/** Nobody answers the leader any more, though all hear it. */
function deafen(world: World, leader: number): void {
  for (const { id } of world.nodes) if (id !== leader) executeCommand(world, 'cutOneWay', { from: id, to: leader });
}

describe('CheckQuorum holds for whoever leads already', () => {
  test('from the moment on at which it is switched on', () => {
    const world = settledWorld();
    const leader = leaderOf(world);
    deafen(world, leader);
    advanceTo(world, world.now + 2000 * MS);
    expect(leaderOf(world)).toBe(leader);
    turn(world, 'checkQuorum', 'on');
    // One check may still count an answer that was on its way.
    advanceTo(world, world.now + 2 * world.dials.electionTimeoutMax);
    expect(leading(world)?.id).not.toBe(leader);
  });

  test('and for a leader that stands still, once it goes on', () => {
    const world = settledWorld();
    const leader = leading(world);
    executeCommand(world, 'pause', { server: leader.id });
    turn(world, 'checkQuorum', 'on');
    expect(leader.election.deadline).toBe(Infinity);
    executeCommand(world, 'resume', { server: leader.id });
    expect(leader.election.deadline).toBeLessThanOrEqual(world.now + world.dials.electionTimeoutMax);
  });

  test('until it is switched off', () => {
    const world = settledWorld();
    const { id, election } = leading(world);
    turn(world, 'checkQuorum', 'on');
    deafen(world, id);
    turn(world, 'checkQuorum', 'off');
    expect(election.deadline).toBe(Infinity);
    advanceTo(world, world.now + 2000 * MS);
    expect(leaderOf(world)).toBe(id);
  });

  test('a transfer that is under way keeps its time', () => {
    const world = settledWorld();
    const { id, election } = leading(world);
    const to = followerOf(world);
    executeCommand(world, 'pause', { server: to });
    executeCommand(world, 'transfer', { server: id, to });
    const { deadline } = election;
    for (const state of ['on', 'off'] as const) {
      turn(world, 'checkQuorum', state);
      expect(election.deadline).toBe(deadline);
    }
    advanceTo(world, deadline);
    expect(leading(world).server.volatile.role).toMatchObject({ name: 'leader', extras: { transferee: 0 } });
  });
});

test('who hears a leader remembers it for the shortest election timeout, and a little longer where timers are late', () => {
  const world = settledWorld();
  turn(world, 'preVote', 'on');
  const silences = () => {
    const { silence } = world.nodes[followerOf(world) - 1]!;
    const seen = new Set<number>();
    for (let i = 0; i < 400; i++) {
      takeEvent(world);
      if (silence.deadline !== Infinity) seen.add(silence.deadline - silence.setAt);
    }
    return [...seen];
  };
  advanceTo(world, world.now + 100 * MS);
  expect(silences()).toEqual([150 * MS]);
  executeCommand(world, 'setDial', { dial: 'timerJitter', value: 10 * MS });
  advanceTo(world, world.now + 200 * MS);
  const late = silences();
  expect(late.length).toBeGreaterThan(3);
  expect(late.every((silence) => silence >= 150 * MS && silence <= 160 * MS)).toBe(true);
});
