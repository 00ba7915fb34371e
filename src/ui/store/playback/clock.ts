/**
 * The clock of the page: before each picture it asks the worker for the next frame, never two at once. Between frames
 * the playhead runs on alone, but not past the next event, because what happens there is not known yet.
 */
import type { Frame } from '../../../workers/simulation/frame/types.ts';
import type { StoreEnvironment } from '../environment.ts';
import type { WritableLiveState } from '../run/live.ts';

interface ClockDependencies {
  readonly environment: StoreEnvironment;
  readonly live: WritableLiveState;
  /** Credit for one frame up to `to`; `receiveFrame` gives it back. */
  requestFrame(to: number): void;
  /** Simulated per wall time for the next frame, `elapsed` wall milliseconds long. */
  speed(elapsed: number, wall: number): number;
  /** Wall milliseconds between two frames at least: 0, or a step's length where motion is reduced. */
  interval(): number;
  /** Nothing is asked for: what came last is being looked at. */
  isDwelling(wall: number): boolean;
  /** After each picture. */
  onTick(wall: number): void;
}

export interface PlaybackClock {
  start(): void;
  stop(): void;
  /** The page can be seen again. */
  wake(): void;
  /** While paused: a frame of this very moment, because the page looks at another part of it. */
  refresh(): void;
  /** A frame has come, `asked` when it answers the credit. */
  receiveFrame(frame: Frame, asked: boolean): void;
  /** The frame that was asked for will not come. */
  dropRequest(): void;
  /** Another request moves the present. Until it is answered no time is the right one to ask for. */
  hold(): void;
  release(): void;
  /** While paused: on to this time. */
  advanceTo(to: number): void;
}

/** After a gap longer than this, in wall milliseconds, time is not made up for. */
const LONGEST_FRAME = 100;

export function createPlaybackClock(player: ClockDependencies): PlaybackClock {
  const { environment, live } = player;
  let looping = false;
  let askedTo: number | null = null;
  /** The time wanted, with the fraction of a microsecond that the worker does not see. */
  let wanted = 0;
  let nextAt = Infinity;
  let lookAgain = false;
  let held = 0;
  let lastPicture = NaN;
  let lastAsk = NaN;

  function loop(): void {
    if (looping || !live.playing || environment.hidden()) return;
    looping = true;
    lastPicture = lastAsk = NaN;
    environment.onAnimationFrame(picture);
  }

  function picture(wall: number): void {
    looping = live.playing && !environment.hidden();
    if (!looping) return;
    if (held === 0 && askedTo === null) askFor(wall);
    else if (player.interval() === 0) runOn(wall);
    lastPicture = wall;
    player.onTick(wall);
    environment.onAnimationFrame(picture);
  }

  function runOn(wall: number): void {
    const reachable = Math.min(live.playhead + run(wall, lastPicture), askedTo ?? live.playhead, nextAt);
    live.playhead = Math.max(live.playhead, reachable);
  }

  function askFor(wall: number): void {
    if (player.isDwelling(wall) || wall - lastAsk < player.interval()) return;
    live.speed = player.speed(since(wall, lastAsk), wall);
    wanted += run(wall, lastAsk);
    lastAsk = wall;
    spend();
  }
  function spend(): void {
    askedTo = Math.floor(wanted);
    player.requestFrame(askedTo);
  }
  function refresh(): void {
    if (live.playing) return;
    lookAgain = askedTo !== null || held > 0;
    if (!lookAgain) spend();
  }

  const since = (wall: number, before: number) =>
    Number.isNaN(before) ? 0 : Math.min(wall - before, Math.max(LONGEST_FRAME, player.interval()));
  /** Simulated microseconds that pass between two moments of wall time. */
  const run = (wall: number, before: number) => since(wall, before) * 1000 * live.speed;

  return {
    start() {
      live.playing = true;
      loop();
    },
    stop() {
      live.playing = false;
    },
    wake: loop,
    refresh,
    receiveFrame(frame, asked) {
      if (!asked || frame.now !== askedTo) wanted = frame.now;
      if (asked) askedTo = null;
      nextAt = frame.nextAt;
      live.playhead = Math.max(wanted, frame.now);
      live.timers = frame.timers;
      if (asked && lookAgain) refresh();
    },
    dropRequest() {
      askedTo = null;
    },
    hold() {
      held++;
    },
    release() {
      held--;
      if (held === 0 && askedTo === null && lookAgain) refresh();
    },
    advanceTo(to) {
      wanted = to;
      refresh();
    },
  };
}
