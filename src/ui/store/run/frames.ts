/**
 * What comes of a frame. It is put into the state at human pace: what changed structurally at most twelve times a second
 * while playing, the clock at most ten times, and everything at once when paused. What moves faster is in `live`.
 */
import type { ClientVerdict } from '../../../history/client-verdict.ts';
import { headlineOf } from '../../../narration/index.ts';
import type { EventId } from '../../../sim/state/types.ts';
import type { Frame } from '../../../workers/simulation/frame/types.ts';
import type { StoreEnvironment } from '../environment.ts';
import type { Notices } from '../notices/notices.ts';
import { createSliceEvent, type SliceStore } from '../slice.ts';
import { storeText } from '../text.ts';
import type { ViewState } from '../view/state.ts';
import { toClusterView } from './cluster-view.ts';
import type { WritableLiveState } from './live.ts';
import { emptyMergedFrame, mergeFrame, type MergedFrame } from './merged-frame.ts';
import type { FrameListener, WorkerSession } from './session.ts';
import type { HeadlineText, RunState } from './state.ts';

export interface FramePublisher {
  /** Called on each animation frame: publishes whatever is due. */
  tick(wall: number): void;
  /** Publishes everything now, regardless of the rate limits. */
  settle(wall: number): void;
  /** A frame has arrived, and the state doesn't reflect it yet. */
  onBeforeFrame(listener: FrameListener): void;
  /** A frame has been merged. While playing, the state may reflect it only later. */
  onAfterFrame(listener: (frame: Frame) => void): void;
  /** The first linearizability verdict has arrived, and the state doesn't reflect it yet. */
  onVerdict(listener: (verdict: ClientVerdict) => void): void;
  /** The merged frames have been written to the state. */
  onPublish(listener: (merged: MergedFrame) => void): void;
}

const PUBLISH_INTERVAL_MS = 80;
const CLOCK_INTERVAL_MS = 100;

type State = ViewState & RunState;

interface Dependencies {
  readonly store: SliceStore<State>;
  readonly environment: Pick<StoreEnvironment, 'wall'>;
  readonly live: WritableLiveState;
  readonly notices: Notices;
  readonly session: Pick<WorkerSession, 'request' | 'onFrame'>;
}

export function createFramePublisher({ store, environment, live, notices, session }: Dependencies): FramePublisher {
  const { getState, setState } = store;
  let merged = emptyMergedFrame;
  let published: MergedFrame | null = null;
  let publishedAt = -Infinity;
  let clockAt = -Infinity;
  let jumps = 0;

  const beforeFrame = createSliceEvent<Parameters<FrameListener>>();
  const afterFrame = createSliceEvent<[Frame]>();
  const verdictArrival = createSliceEvent<[ClientVerdict]>();
  const publication = createSliceEvent<[MergedFrame]>();

  session.onFrame((frame, isClockFrame) => {
    const wall = environment.wall();
    if (frame.epoch !== getState().epoch) forgetEventsFrom(frame.events);
    beforeFrame.emit(frame, isClockFrame);
    show(frame, wall);
    afterFrame.emit(frame);
    if (frame.verdict?.kind === 'checking') void fetchVerdict();
  });

  /** Has the worker load the checker. Later verdicts come with the frames. */
  async function fetchVerdict(): Promise<void> {
    const reply = await session.request({ type: 'startLinearizabilityCheck' });
    if (reply?.error) notices.show('problem', storeText.noChecker);
    if (!reply?.value) return;
    verdictArrival.emit(reply.value);
    merged = { ...merged, verdict: reply.value };
    publish(environment.wall());
  }

  /** On another line these events are others. */
  function forgetEventsFrom(first: EventId): void {
    const { selection } = getState();
    if (selection.kind === 'event' && selection.event >= first) setState({ selection: { kind: 'none' } });
  }

  function show(frame: Frame, wall: number): void {
    merged = mergeFrame(merged, frame);
    live.messages = merged.messages;
    if (frame.keyframe) jumps++;
    if (frame.keyframe || !live.playing) publish(wall);
    else tick(wall);
    if (getState().phase !== 'ready') setState({ phase: 'ready' });
  }

  function publish(wall: number): void {
    // Nothing has been told yet.
    if (merged === emptyMergedFrame) return;
    publishedAt = wall;
    published = merged;
    const { now: _, nextAt: __, undoLabel: ___, ...seen } = merged;
    const state = getState();
    const size = merged.servers.length - 1;
    const news = {
      ...seen,
      ...deselectMissingServers(state, size),
      jumps,
      size,
      network: merged.network ?? state.network,
      logs: merged.logs ?? state.logs,
      ...clock(wall),
    };
    setState({ ...news, headline: sameOr(state.headline, headlineOf(toClusterView({ ...state, ...news }))) });
    publication.emit(merged);
  }

  function clock(wall: number): Pick<RunState, 'clock' | 'speed'> {
    clockAt = wall;
    // While paused the frame's own time is exact; while playing the playhead may carry a fraction.
    return { clock: live.playing ? Math.floor(live.playhead) : merged.now, speed: live.reportedSpeed };
  }

  function tick(wall: number): void {
    const urgent = !live.playing || merged.violations !== published?.violations || merged.verdict !== published.verdict;
    if (merged !== published && (urgent || wall - publishedAt >= PUBLISH_INTERVAL_MS) && differs(merged, published))
      publish(wall);
    else if (wall - clockAt >= CLOCK_INTERVAL_MS) setState(clock(wall));
  }

  return {
    tick,
    settle: publish,
    onBeforeFrame: beforeFrame.subscribe,
    onAfterFrame: afterFrame.subscribe,
    onVerdict: verdictArrival.subscribe,
    onPublish: publication.subscribe,
  };
}

/** Before a server was added there is nothing of it to look at. */
function deselectMissingServers({ selection, viewAs }: State, size: number): Partial<State> {
  const isStrange =
    (selection.kind === 'link' && Math.max(selection.from, selection.to) > size) ||
    ('server' in selection && selection.server > size);
  return { ...(isStrange && { selection: { kind: 'none' } }), ...(viewAs > size && { viewAs: 0 }) };
}

/** Whether more than time has passed. */
function differs(a: MergedFrame, b: MergedFrame | null): boolean {
  return (
    b === null ||
    (Object.keys(a) as (keyof MergedFrame)[]).some((key) => key !== 'now' && key !== 'nextAt' && a[key] !== b[key])
  );
}

function sameOr(before: HeadlineText, now: HeadlineText): HeadlineText {
  return before.text === now.text && before.support === now.support && before.term === now.term ? before : now;
}
