import { describe, expect, test } from 'vitest';
import { createLiveState } from '../run/live.ts';
import { FakeEnvironment } from '../testing/environment.ts';
import { makeFrame } from '../testing/frames.ts';
import { createPlaybackClock } from './clock.ts';

// The test plays the role of the worker.
function setUp({ speed = 1, interval = 0, isDwelling = (): boolean => false } = {}) {
  const environment = new FakeEnvironment();
  const live = createLiveState();
  const requestedTimes: number[] = [];
  const unansweredTimes: number[] = [];
  const requestFrame = (to: number) => {
    requestedTimes.push(to);
    unansweredTimes.push(to);
  };
  const clock = createPlaybackClock({
    environment,
    live,
    requestFrame,
    getSpeed: () => speed,
    getMinFrameInterval: () => interval,
    isDwelling,
    onTick: () => {},
  });
  /** Advances real time, and answers every request before the next animation frame. */
  async function advanceRealTime(milliseconds: number, nextEventAt = Infinity) {
    for (let elapsedMs = 0; elapsedMs < milliseconds; elapsedMs += 10) {
      await environment.nextFrame(10);
      // `true` marks the frame as the reply to the clock's own request.
      for (const now of unansweredTimes.splice(0)) clock.receiveFrame(makeFrame({ now, nextEventAt }), true);
    }
  }
  return { environment, live, clock, requested: requestedTimes, pending: unansweredTimes, pass: advanceRealTime };
}

describe('the playback clock', () => {
  test('advances simulated time by the elapsed real time multiplied by the speed', async () => {
    const { clock, live, pass } = setUp({ speed: 0.01 });
    clock.start();
    await pass(1010);
    expect(live.playhead).toBeCloseTo(10_000, 3);
  });

  test('requests whole microseconds without losing time to rounding', async () => {
    const { clock, live, requested, pass } = setUp({ speed: 0.00003 });
    clock.start();
    await pass(1010);
    expect(live.playhead).toBeCloseTo(30, 6);
    expect(requested.every(Number.isInteger)).toBe(true);
  });

  test('never has two frames in flight', async () => {
    const { clock, environment, requested, pending } = setUp();
    clock.start();
    for (let i = 0; i < 5; i++) await environment.nextFrame();
    expect(requested).toHaveLength(1);
    clock.receiveFrame(makeFrame({ now: pending[0]! }), true);
    await environment.nextFrame();
    expect(requested).toHaveLength(2);
  });

  test('advances the playhead while a frame is late, but not past the requested time or the next event', async () => {
    const { clock, environment, live, requested, pending, pass } = setUp();
    clock.start();
    await pass(100, 95_000);
    const drawnPlayhead = live.playhead;
    await environment.nextFrame(10);
    await environment.nextFrame(10);
    expect(live.playhead).toBeGreaterThan(drawnPlayhead);
    await environment.nextFrame(90);
    expect(live.playhead).toBe(Math.min(requested.at(-1)!, 95_000));
    expect(pending).toHaveLength(1);
  });

  test('continues from the time of a frame that stopped early', async () => {
    const { clock, environment, live, requested } = setUp();
    clock.start();
    await environment.nextFrame(10);
    clock.receiveFrame(makeFrame({ now: 0 }), true);
    await environment.nextFrame(10);
    clock.receiveFrame(makeFrame({ now: 4_000 }), true);
    expect(live.playhead).toBe(4_000);
    await environment.nextFrame(10);
    expect(requested.at(-1)).toBe(14_000);
  });

  test('stops requesting frames while the page is hidden, and does not catch up afterward', async () => {
    const { clock, environment, live, requested, pass } = setUp();
    clock.start();
    await pass(100);
    environment.setHidden(true);
    await pass(50);
    const requestCountBefore = requested.length;
    environment.now += 60_000;
    expect(environment.hasPendingFrame).toBe(false);
    environment.setHidden(false);
    clock.resumeAfterHidden();
    await pass(100);
    expect(requested.length).toBeGreaterThan(requestCountBefore);
    expect(live.playhead).toBeLessThan(250_000);
  });

  test('with reduced motion, requests one frame per interval and does not animate the playhead', async () => {
    const { clock, live, requested, environment, pass } = setUp({ interval: 500, speed: 2 });
    clock.start();
    await pass(2010);
    expect(requested).toEqual([0, 1_000_000, 2_000_000, 3_000_000, 4_000_000]);
    const drawnPlayhead = live.playhead;
    await environment.nextFrame(499);
    await environment.nextFrame(10);
    expect(live.playhead).toBe(drawnPlayhead);
  });

  test('requests nothing while lingering on an event, and does not catch up afterward', async () => {
    let dwelling = true;
    const { clock, live, requested, pass } = setUp({ isDwelling: () => dwelling });
    clock.start();
    await pass(1000);
    expect(requested).toEqual([]);
    dwelling = false;
    await pass(50);
    expect(requested.length).toBeGreaterThan(1);
    expect(live.playhead).toBeLessThan(200_000);
  });

  test('refreshes the current frame while paused, and queues a refresh that overlaps another', () => {
    const { clock, requested } = setUp();
    clock.refresh();
    clock.refresh();
    expect(requested).toEqual([0]);
    clock.receiveFrame(makeFrame({ now: 0 }), true);
    expect(requested).toEqual([0, 0]);
    clock.receiveFrame(makeFrame({ now: 0 }), true);
    expect(requested).toEqual([0, 0]);
  });

  test('requests a frame again after a request is dropped', async () => {
    const { clock, environment, requested } = setUp();
    clock.start();
    await environment.nextFrame();
    clock.abandonRequest();
    await environment.nextFrame();
    expect(requested).toHaveLength(2);
  });
});
