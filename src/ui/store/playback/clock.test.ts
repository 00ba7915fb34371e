import { describe, expect, test } from 'vitest';
import { createLiveState } from '../run/live.ts';
import { FakeEnvironment } from '../testing/environment.ts';
import { makeFrame } from '../testing/frames.ts';
import { createPlaybackClock } from './clock.ts';

// The test plays the role of the worker.
function setUp({ speed = 1, interval = 0, isDwelling = (): boolean => false, needsEveryFrame = true } = {}) {
  const environment = new FakeEnvironment();
  // The state that changes on every animation frame, such as the playhead.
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
    needsFrameAt: () => needsEveryFrame,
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
  return { environment, live, clock, requestedTimes, unansweredTimes, advanceRealTime };
}

describe('the playback clock', () => {
  test('advances simulated time by the elapsed real time multiplied by the speed', async () => {
    const { clock, live, advanceRealTime } = setUp({ speed: 0.01 });
    clock.start();
    await advanceRealTime(1010);
    expect(live.playhead).toBeCloseTo(10_000, 3);
  });

  test('requests whole microseconds without losing time to rounding', async () => {
    const { clock, live, requestedTimes, advanceRealTime } = setUp({ speed: 0.00003 });
    clock.start();
    await advanceRealTime(1010);
    expect(live.playhead).toBeCloseTo(30, 6);
    expect(requestedTimes.every(Number.isInteger)).toBe(true);
  });

  test('between events, moves the playhead on every animation frame without requesting frames', async () => {
    const { clock, live, requestedTimes, advanceRealTime } = setUp({ needsEveryFrame: false });
    clock.start();
    await advanceRealTime(20, 255_000);
    for (let expectedTime = 10_000; expectedTime < 260_000; expectedTime += 10_000) {
      await advanceRealTime(10, 255_000);
      // A reply moves the playhead to the time that the next animation frame would draw.
      expect([expectedTime, expectedTime + 10_000]).toContain(live.playhead);
    }
    expect(requestedTimes).toEqual([0, 260_000]);
  });

  test.each(['stop', 'catchUp'] as const)('%s advances the worker to the playhead', async (method) => {
    const { clock, requestedTimes, advanceRealTime } = setUp({ needsEveryFrame: false });
    clock.start();
    await advanceRealTime(50);
    clock[method]();
    clock[method]();
    expect(requestedTimes).toEqual([0, 40_000]);
  });

  test('never has two frames in flight', async () => {
    const { clock, environment, requestedTimes, unansweredTimes } = setUp();
    clock.start();
    for (let i = 0; i < 5; i++) await environment.nextFrame();
    expect(requestedTimes).toHaveLength(1);
    clock.receiveFrame(makeFrame({ now: unansweredTimes[0]! }), true);
    await environment.nextFrame();
    expect(requestedTimes).toHaveLength(2);
  });

  test('advances the playhead while a frame is late, but not past the requested time or the next event', async () => {
    const { clock, environment, live, requestedTimes, unansweredTimes, advanceRealTime } = setUp();
    clock.start();
    await advanceRealTime(100, 95_000);
    const drawnPlayhead = live.playhead;
    await environment.nextFrame(10);
    await environment.nextFrame(10);
    expect(live.playhead).toBeGreaterThan(drawnPlayhead);
    await environment.nextFrame(90);
    expect(live.playhead).toBe(Math.min(requestedTimes.at(-1)!, 95_000));
    expect(unansweredTimes).toHaveLength(1);
  });

  test('continues from the time of a frame that stopped early', async () => {
    const { clock, environment, live, requestedTimes } = setUp();
    clock.start();
    await environment.nextFrame(10);
    clock.receiveFrame(makeFrame({ now: 0 }), true);
    await environment.nextFrame(10);
    clock.receiveFrame(makeFrame({ now: 4_000 }), true);
    expect(live.playhead).toBe(4_000);
    await environment.nextFrame(10);
    expect(requestedTimes.at(-1)).toBe(14_000);
  });

  test('stops requesting frames while the page is hidden, and does not catch up afterward', async () => {
    const { clock, environment, live, requestedTimes, advanceRealTime } = setUp();
    clock.start();
    await advanceRealTime(100);
    environment.setHidden(true);
    await advanceRealTime(50);
    const requestCountBefore = requestedTimes.length;
    environment.now += 60_000;
    expect(environment.hasPendingFrame).toBe(false);
    environment.setHidden(false);
    clock.resumeAfterHidden();
    await advanceRealTime(100);
    expect(requestedTimes.length).toBeGreaterThan(requestCountBefore);
    expect(live.playhead).toBeLessThan(250_000);
  });

  test('with reduced motion, requests one frame per interval and does not animate the playhead', async () => {
    const { clock, live, requestedTimes, environment, advanceRealTime } = setUp({ interval: 500, speed: 2 });
    clock.start();
    await advanceRealTime(2010);
    expect(requestedTimes).toEqual([0, 1_000_000, 2_000_000, 3_000_000, 4_000_000]);
    const drawnPlayhead = live.playhead;
    await environment.nextFrame(499);
    await environment.nextFrame(10);
    expect(live.playhead).toBe(drawnPlayhead);
  });

  test('requests nothing while lingering on an event, and does not catch up afterward', async () => {
    let dwelling = true;
    const { clock, live, requestedTimes, advanceRealTime } = setUp({ isDwelling: () => dwelling });
    clock.start();
    await advanceRealTime(1000);
    expect(requestedTimes).toEqual([]);
    dwelling = false;
    await advanceRealTime(50);
    expect(requestedTimes.length).toBeGreaterThan(1);
    expect(live.playhead).toBeLessThan(200_000);
  });

  test('refreshes the current frame while paused, and queues a refresh that overlaps another', () => {
    const { clock, requestedTimes } = setUp();
    clock.refresh();
    clock.refresh();
    expect(requestedTimes).toEqual([0]);
    clock.receiveFrame(makeFrame({ now: 0 }), true);
    expect(requestedTimes).toEqual([0, 0]);
    clock.receiveFrame(makeFrame({ now: 0 }), true);
    expect(requestedTimes).toEqual([0, 0]);
  });

  test('requests a frame again after a request is dropped', async () => {
    const { clock, environment, requestedTimes } = setUp();
    clock.start();
    await environment.nextFrame();
    clock.abandonRequest();
    await environment.nextFrame();
    expect(requestedTimes).toHaveLength(2);
  });
});
