/**
 * The playback clock. On each animation frame it requests the next frame from the worker, with at most one request in
 * flight. While a reply is late, the playhead keeps moving, but never past the next event, whose outcome isn't known
 * yet.
 */
import type { Frame } from '../../../workers/simulation/frame/types.ts';
import type { StoreEnvironment } from '../environment.ts';
import type { WritableLiveState } from '../run/live.ts';

interface ClockDependencies {
  readonly environment: StoreEnvironment;
  readonly live: WritableLiveState;
  /** Requests a frame up to the simulated time `to`. No other is requested until `receiveFrame` gets the reply. */
  requestFrame(to: number): void;
  /** Returns the ratio of simulated to real time for the next frame, which covers `elapsed` real milliseconds. */
  getSpeed(elapsed: number, realTime: number): number;
  /** The minimum real time between two frames, in milliseconds. It is 0 unless playback advances in discrete steps. */
  getMinFrameInterval(): number;
  /** Whether playback is lingering on the last event, so that no frame should be requested. */
  isDwelling(realTime: number): boolean;
  /** Called on each animation frame during playback. */
  onTick(realTime: number): void;
}

export interface PlaybackClock {
  start(): void;
  stop(): void;
  /** Call when the page becomes visible again. */
  resumeAfterHidden(): void;
  /** While paused, requests the current frame again because the viewport has changed. */
  refresh(): void;
  /** `isClockFrame` is true if the frame is the reply to `requestFrame`. */
  receiveFrame(frame: Frame, isClockFrame: boolean): void;
  /** Call when the requested frame will never arrive. */
  abandonRequest(): void;
  /** Call when another request is about to change the current time, and then call `resumeRequests`. */
  suspendRequests(): void;
  resumeRequests(): void;
  /** While paused, advances to this simulated time. */
  advanceTo(to: number): void;
}

/** A longer gap between frames, in real time, counts as only this long, so that playback doesn't jump ahead. */
const MAX_FRAME_MS = 100;

export function createPlaybackClock(dependencies: ClockDependencies): PlaybackClock {
  const { environment, live } = dependencies;
  let isLoopRunning = false;
  let requestedTo: number | null = null;
  /** The target time, including the fraction of a microsecond that isn't sent to the worker. */
  let targetTime = 0;
  let nextEventAt = Infinity;
  let needsRefresh = false;
  let suspendCount = 0;
  let lastTickAt = NaN;
  let lastRequestAt = NaN;

  function startLoop(): void {
    if (isLoopRunning || !live.playing || environment.isPageHidden()) return;
    isLoopRunning = true;
    lastTickAt = lastRequestAt = NaN;
    environment.onAnimationFrame(tick);
  }

  function tick(realTime: number): void {
    isLoopRunning = live.playing && !environment.isPageHidden();
    if (!isLoopRunning) return;
    if (suspendCount === 0 && requestedTo === null) requestNext(realTime);
    else if (dependencies.getMinFrameInterval() === 0) extrapolate(realTime);
    lastTickAt = realTime;
    dependencies.onTick(realTime);
    environment.onAnimationFrame(tick);
  }

  function extrapolate(realTime: number): void {
    const reachableTime = Math.min(
      live.playhead + simulatedElapsed(realTime, lastTickAt),
      requestedTo ?? live.playhead,
      nextEventAt,
    );
    live.playhead = Math.max(live.playhead, reachableTime);
  }

  function requestNext(realTime: number): void {
    if (dependencies.isDwelling(realTime) || realTime - lastRequestAt < dependencies.getMinFrameInterval()) return;
    live.speed = dependencies.getSpeed(realElapsed(realTime, lastRequestAt), realTime);
    targetTime += simulatedElapsed(realTime, lastRequestAt);
    lastRequestAt = realTime;
    sendRequest();
  }
  function sendRequest(): void {
    requestedTo = Math.floor(targetTime);
    dependencies.requestFrame(requestedTo);
  }
  function refresh(): void {
    if (live.playing) return;
    needsRefresh = requestedTo !== null || suspendCount > 0;
    if (!needsRefresh) sendRequest();
  }

  const realElapsed = (realTime: number, previousRealTime: number) =>
    Number.isNaN(previousRealTime)
      ? 0
      : Math.min(realTime - previousRealTime, Math.max(MAX_FRAME_MS, dependencies.getMinFrameInterval()));
  /** Returns the simulated microseconds that pass between two real times. */
  const simulatedElapsed = (realTime: number, previousRealTime: number) =>
    realElapsed(realTime, previousRealTime) * 1000 * live.speed;

  return {
    start() {
      live.playing = true;
      startLoop();
    },
    stop() {
      live.playing = false;
    },
    resumeAfterHidden: startLoop,
    refresh,
    receiveFrame(frame, isClockFrame) {
      if (!isClockFrame || frame.now !== requestedTo) targetTime = frame.now;
      if (isClockFrame) requestedTo = null;
      nextEventAt = frame.nextEventAt;
      live.playhead = Math.max(targetTime, frame.now);
      live.timers = frame.timers;
      if (isClockFrame && needsRefresh) refresh();
    },
    abandonRequest() {
      requestedTo = null;
    },
    suspendRequests() {
      suspendCount++;
    },
    resumeRequests() {
      suspendCount--;
      if (suspendCount === 0 && requestedTo === null && needsRefresh) refresh();
    },
    advanceTo(to) {
      targetTime = to;
      refresh();
    },
  };
}
