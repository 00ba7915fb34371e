/** Plays the run: joins the clock, the pace and the worker's frames, and tells the truth about the speed. */
import type { Moment } from '../../../history/index.ts';
import { KEY_EVENT_MARKS, type Micros } from '../../../sim/state/types.ts';
import type { Frame } from '../../../workers/simulation/frame/types.ts';
import type { SimulationReply, MoveRequest } from '../../../workers/simulation/protocol.ts';
import type { StoreEnvironment } from '../environment.ts';
import type { FramePublisher } from '../run/frames.ts';
import type { LessonPolicy } from '../run/lesson-policy.ts';
import type { WritableLiveState } from '../run/live.ts';
import { hasReached, isHeld, isManualClockIdle } from '../run/position.ts';
import type { WorkerSession } from '../run/session.ts';
import type { RunState } from '../run/state.ts';
import { getCurrentStep } from '../run/story.ts';
import { createSliceEvent, type SliceStore } from '../slice.ts';
import { storeText } from '../text.ts';
import type { ViewState } from '../view/state.ts';
import type { ViewSlice } from '../view/view.ts';
import { createPlaybackClock } from './clock.ts';
import { createDwell, DWELL_MS, DWELL_MARKS } from './dwell.ts';
import { getAutoSpeed, getManualStepDuration, isKeyMessage } from './pace.ts';
import { createSpeedometer } from './speedometer.ts';
import type { PlaybackState, SpeedMode } from './state.ts';

export interface Player {
  /** `guided`: up to a moment, where it pauses; else as far as the reader lets it. */
  play(guided?: GuidedPlayback): void;
  pause(): void;
  setSpeedMode(pace: SpeedMode): void;
  wake(): void;
  /** Pauses, and asks for something that moves the present. */
  move(request: MoveRequest): Promise<SimulationReply<Frame> | null>;
  /** It is not led this way any more. */
  endGuidance(way: GuidedPlayback): void;
  /** Pauses, and goes on to this time. */
  advanceTo(to: Micros): void;
  /** Why time can't advance from the current moment; '' if it can. */
  whyCannotAdvance(): string;
  /** Fires on each animation frame while playing. */
  onTick(listener: (wall: number) => void): void;
}

/** How a lesson leads: not beyond this moment, also when the reader pauses and plays on, until `endGuidance`. */
export interface GuidedPlayback {
  readonly stop: Moment;
  readonly slow: boolean;
  /** What comes at the stop decides something that was asked. */
  readonly decides: boolean;
}

/** Wall milliseconds that the worker may spend on one frame: it must answer before the next picture. */
const BUDGET = 12;
/** With reduced motion a step takes so many wall milliseconds, and skims simulated time at most at this speed. */
const STEP_LENGTH = 500;
const STEP_SPEED = 2;
/** What is to be looked at closely plays at this part of the speed, and under the manual clock of the pace. */
const SLOW = 0.4;
const SLOW_BY_HAND = 0.5;
/** Playback is reported as too slow below this fraction of the chosen speed. */
const MIN_SPEED_FRACTION = 0.9;

type State = ViewState & RunState & PlaybackState;

interface Dependencies {
  readonly store: SliceStore<State>;
  readonly environment: StoreEnvironment;
  readonly live: WritableLiveState;
  readonly view: Pick<ViewSlice, 'getViewport' | 'onViewportChange'>;
  readonly session: Pick<WorkerSession, 'request'>;
  readonly frames: FramePublisher;
  readonly policy: Pick<LessonPolicy, 'whyHeld'>;
}

export function createPlayer({ store, environment, live, view, session, frames, policy }: Dependencies): Player {
  const speedometer = createSpeedometer();
  const tick = createSliceEvent<[number]>();
  const getViewport = () => view.getViewport(store.getState().size);
  let keyAt = environment.wall();
  let nextAt: Micros = Infinity;
  let gapFrom: Micros = 0;
  /** Wall milliseconds that the last event under the manual clock is looked at; 0 while the clock runs by itself. */
  let byHand = 0;
  let stepBefore = -1;
  let eventsBefore = 0;
  let guided: GuidedPlayback | null = null;
  /** Under Follow, as it would be if nothing were looked at. */
  let followed = 0;
  const looking = createDwell(environment.wall, () => DWELL_MS / handPart());
  const toLook = (wall: number): number => (guided === null ? 0 : looking.getRemaining(wall));

  const clock = createPlaybackClock({
    environment,
    live,
    requestFrame: (to) => {
      const { speedMode, reducedMotion } = store.getState();
      const stopOnKey = reducedMotion || speedMode.kind === 'auto';
      const singleEvent = live.playing && byHand > 0;
      const request = { type: 'advance', to, budgetMs: BUDGET, stopOnKey, singleEvent, view: getViewport() } as const;
      const led = guided && { stop: guided.stop, stopOnMarks: DWELL_MARKS };
      void session.request({ ...request, ...led }).then((reply) => {
        if (!reply?.ok) clock.dropRequest();
        else if (live.playing && isOver(reply.value) && toLook(environment.wall()) === 0) pause();
      });
    },
    speed(elapsed, wall) {
      const { speedMode, reducedMotion } = store.getState();
      if (reducedMotion || byHand > 0) return STEP_SPEED;
      const part = guided?.slow === true ? SLOW : 1;
      const toNext = nextAt - live.playhead;
      // Messages creep on while something is looked at.
      const most = toLook(wall) === 0 ? Infinity : toNext / 1000 / toLook(wall);
      if (speedMode.kind === 'fixed') return Math.min(part * speedMode.speed, most);
      if (live.messages.some(isKeyMessage)) keyAt = wall;
      const { messages } = live;
      followed = getAutoSpeed({
        messages,
        gap: nextAt - gapFrom,
        toNext,
        quiet: wall - keyAt,
        elapsed,
        speed: followed,
      });
      return Math.min(part * followed, most);
    },
    isDwelling: (wall) => toLook(wall) > 0 && (byHand > 0 || store.getState().reducedMotion || nextAt <= live.playhead),
    interval: () => Math.max(byHand, store.getState().reducedMotion ? STEP_LENGTH / handPart() : 0),
    onTick(wall) {
      tellSpeed(wall);
      frames.tick(wall);
      tick.emit(wall);
    },
  });

  /** Where a lesson leads, or nobody may look further. */
  function isOver({ events, now, hold }: Frame): boolean {
    return [hold, guided?.stop].some((end) => hasReached(end, events, now));
  }
  const handPart = (): number => (guided?.slow === true ? SLOW_BY_HAND : 1);

  function tellSpeed(wall: number): void {
    const { speedMode, tooSlow, reducedMotion } = store.getState();
    const reached = speedometer.read(live.playhead, wall);
    const steps = reducedMotion || byHand > 0;
    const slow = !steps && speedMode.kind === 'fixed' && reached !== null && reached < MIN_SPEED_FRACTION * live.speed;
    if (slow !== tooSlow) store.setState({ tooSlow: slow });
    live.reportedSpeed = slow || steps ? (reached ?? live.speed) : live.speed;
  }

  function lookingTime({ events, now, news }: Frame): number {
    const state = store.getState();
    const story = state.scenario?.story ?? [];
    const at = getCurrentStep({ ...state, events, clock: now });
    const { note = '', question = null } = (at === stepBefore ? undefined : story[at]) ?? {};
    stepBefore = at;
    return getManualStepDuration({
      note: [note, question?.text ?? ''].join(' ').trim(),
      marks: news.reduce((all, row) => all | row.marks, 0),
      lead: at < 0 ? (story[0]?.moment.events ?? 0) : 0,
      pace: state.manualSpeed * handPart(),
    });
  }

  function pause(): void {
    clock.stop();
    store.setState({ playing: false, tooSlow: false });
    frames.settle(environment.wall());
  }

  frames.onBeforeFrame((frame, isClockFrame) => {
    clock.receiveFrame(frame, isClockFrame);
    byHand = frame.manual ? lookingTime(frame) : 0;
    if (frame.nextAt !== nextAt) {
      nextAt = frame.nextAt;
      gapFrom = frame.now;
    }
    if (isClockFrame && guided !== null && frame.events > eventsBefore) {
      const decides = guided.decides && frame.events >= guided.stop.events;
      if (decides || frame.stoppedOn !== 0) looking.recordEvent(frame.stoppedOn, decides, store.getState().size);
    }
    eventsBefore = frame.events;
    if (frame.news.some((row) => (row.marks & KEY_EVENT_MARKS) !== 0)) keyAt = environment.wall();
  });

  frames.onAfterFrame((frame) => {
    // A lesson decides for itself where playback stops.
    if (!live.playing || guided !== null) return;
    // Pause at a safety violation, and at the last recorded event under the manual clock.
    if (frame.hasNewViolation || (frame.manual && isManualClockIdle(store.getState()))) pause();
  });

  view.onViewportChange(clock.refresh);

  return {
    play(leading) {
      if (store.getState().phase !== 'ready') return;
      if (leading) looking.begin(environment.wall());
      guided = leading ?? guided;
      speedometer.reset();
      keyAt = environment.wall();
      store.setState({ playing: true });
      clock.start();
    },
    pause,
    endGuidance(way) {
      if (guided === way) guided = null;
    },
    setSpeedMode(speedMode) {
      speedometer.reset();
      if (speedMode.kind === 'fixed') live.reportedSpeed = speedMode.speed;
      store.setState({ speedMode, tooSlow: false, speed: live.reportedSpeed });
    },
    wake: clock.wake,
    async move(request) {
      if (live.playing) pause();
      clock.hold();
      const reply = await session.request({ ...request, view: getViewport() });
      clock.release();
      return reply;
    },
    advanceTo(to) {
      if (live.playing) pause();
      clock.advanceTo(to);
    },
    whyCannotAdvance() {
      const state = store.getState();
      if (isHeld(state)) return policy.whyHeld();
      return isManualClockIdle(state) ? storeText.nothingByItself : '';
    },
    onTick: tick.subscribe,
  };
}
