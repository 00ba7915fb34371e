/** Tests switching options while a cluster is running. */
import { describe, expect, test } from 'vitest';
import { advanceTo, executeCommand, processNextEvent, type World } from '../index.ts';
import { followerOf, leaderOf, settledWorld } from '../testing/fixtures.ts';
import { MS } from '../util/time.ts';
import type { OptionId } from './options.ts';

const setOption = (world: World, option: OptionId, state: 'on' | 'off') =>
  executeCommand(world, 'setOption', { option, state });
const leaderNode = (world: World) => world.nodes[leaderOf(world) - 1]!;
/** Cuts all links to the leader, so that it can still send but receives no replies. */
function cutLinksTo(world: World, leader: number): void {
  for (const { id } of world.nodes) if (id !== leader) executeCommand(world, 'cutOneWay', { from: id, to: leader });
}

describe('switching CheckQuorum under an existing leader', () => {
  test('makes a leader that gets no replies step down once the option is on', () => {
    const world = settledWorld();
    const leader = leaderOf(world);
    cutLinksTo(world, leader);
    advanceTo(world, world.now + 2000 * MS);
    expect(leaderOf(world)).toBe(leader);
    setOption(world, 'checkQuorum', 'on');
    // The first quorum check may still count a reply that was in flight.
    advanceTo(world, world.now + 2 * world.settings.electionTimeoutMax);
    expect(leaderNode(world)?.id).not.toBe(leader);
  });

  test('starts a paused leader’s quorum timer when it resumes', () => {
    const world = settledWorld();
    const leader = leaderNode(world);
    executeCommand(world, 'pause', { server: leader.id });
    setOption(world, 'checkQuorum', 'on');
    expect(leader.electionTimer.deadline).toBe(Infinity);
    executeCommand(world, 'resume', { server: leader.id });
    expect(leader.electionTimer.deadline).toBeLessThanOrEqual(world.now + world.settings.electionTimeoutMax);
  });

  test('stops the quorum checks once the option is off', () => {
    const world = settledWorld();
    const { id, electionTimer } = leaderNode(world);
    setOption(world, 'checkQuorum', 'on');
    cutLinksTo(world, id);
    setOption(world, 'checkQuorum', 'off');
    expect(electionTimer.deadline).toBe(Infinity);
    advanceTo(world, world.now + 2000 * MS);
    expect(leaderOf(world)).toBe(id);
  });

  test('does not change the deadline of a leadership transfer', () => {
    const world = settledWorld();
    const { id, electionTimer } = leaderNode(world);
    const target = followerOf(world);
    executeCommand(world, 'pause', { server: target });
    executeCommand(world, 'transfer', { server: id, to: target });
    const { deadline } = electionTimer;
    for (const state of ['on', 'off'] as const) {
      setOption(world, 'checkQuorum', state);
      expect(electionTimer.deadline).toBe(deadline);
    }
    advanceTo(world, deadline);
    // The transfer has been aborted, so it has no target anymore.
    expect(leaderNode(world).server.volatile.role).toMatchObject({ name: 'leader', extras: { transferee: 0 } });
  });
});

test('a follower remembers hearing from a leader for the minimum election timeout, plus timer jitter', () => {
  const world = settledWorld();
  setOption(world, 'preVote', 'on');
  const timerDurations = () => {
    const { minElectionTimer } = world.nodes[followerOf(world) - 1]!;
    const durations = new Set<number>();
    for (let i = 0; i < 400; i++) {
      processNextEvent(world);
      if (minElectionTimer.deadline !== Infinity) durations.add(minElectionTimer.deadline - minElectionTimer.setAt);
    }
    return [...durations];
  };
  advanceTo(world, world.now + 100 * MS);
  expect(timerDurations()).toEqual([150 * MS]);
  executeCommand(world, 'changeSetting', { setting: 'timerJitter', value: 10 * MS });
  advanceTo(world, world.now + 200 * MS);
  const durationsWithJitter = timerDurations();
  expect(durationsWithJitter.length).toBeGreaterThan(3);
  expect(durationsWithJitter.every((duration) => duration >= 150 * MS && duration <= 160 * MS)).toBe(true);
});
