/**
 * What comes of a frame. It is put into the state at human pace: what changed structurally at most twelve times a second
 * while playing, the clock at most ten times, and everything at once when paused. What moves faster is in `live`.
 */
import { headlineOf } from '../../../narration/index.ts';
import type { EventId } from '../../../sim/state/types.ts';
import type { Frame } from '../../../workers/simulation/frame/types.ts';
import type { Parts } from '../parts.ts';
import { isManualClockIdle } from '../playback/playback.ts';
import type { State } from '../state.ts';
import type { PlaybackState } from '../playback/state.ts';
import { toClusterView } from './cluster-view.ts';
import type { HeadlineText } from '../view/state.ts';
import { storeText } from '../text.ts';
import { emptyMergedFrame, mergeFrame, type MergedFrame } from './merged-frame.ts';

export interface FramePublisher {
  /** `asked`: it answers the clock's credit. */
  receive(frame: Frame, asked: boolean): void;
  /** Between frames: lets the clock run on. */
  tick(wall: number): void;
  /** Everything as it is now, whatever the pace. */
  settle(wall: number): void;
}

/** Wall milliseconds. */
const BETWEEN_PICTURES = 80;
const BETWEEN_CLOCKS = 100;

export function createFramePublisher(parts: Parts): FramePublisher {
  const { environment, live } = parts;
  const { getState, setState } = parts.store;
  let picture = emptyMergedFrame;
  let published: MergedFrame | null = null;
  let publishedAt = -Infinity;
  let clockAt = -Infinity;
  let jumps = 0;

  function receive(frame: Frame, asked: boolean): void {
    const wall = environment.wall();
    if (frame.epoch !== getState().epoch) forgetEventsFrom(frame.events);
    parts.player.arrived(frame, asked);
    parts.narration.heard(frame, wall);
    show(frame, wall);
    // A lesson knows itself where it stops.
    const free = live.playing && !parts.player.isGuided();
    // A broken property stops the clock; playing on is the reader's own decision.
    if (free && frame.broke) parts.player.pause();
    // Played over what is known under the manual clock: from here on it stands still.
    else if (free && frame.manual && isManualClockIdle(getState())) parts.player.pause();
    if (!live.playing) parts.events.moved();
    if (frame.verdict?.kind === 'checking') void fetchVerdict();
  }

  /** Has the worker load the checker. Later verdicts come with the frames. */
  async function fetchVerdict(): Promise<void> {
    const answer = await parts.session.ask({ type: 'verdict' });
    if (answer?.type === 'failed') parts.notices.say('problem', storeText.noChecker);
    if (answer?.type !== 'verdict' || answer.verdict === null) return;
    parts.narration.judged(answer.verdict);
    picture = { ...picture, verdict: answer.verdict };
    publish(environment.wall());
  }

  /** On another line these events are others. */
  function forgetEventsFrom(first: EventId): void {
    const { selection } = getState();
    if (selection.kind === 'event' && selection.event >= first) setState({ selection: { kind: 'none' } });
  }

  function show(frame: Frame, wall: number): void {
    picture = mergeFrame(picture, frame);
    live.messages = picture.messages;
    if (frame.keyframe) jumps++;
    if (frame.keyframe || !live.playing) publish(wall);
    else tick(wall);
    if (getState().phase !== 'ready') setState({ phase: 'ready' });
  }

  function publish(wall: number): void {
    // Nothing has been told yet.
    if (picture === emptyMergedFrame) return;
    publishedAt = wall;
    published = picture;
    const { now: _, nextAt: __, ...seen } = picture;
    const state = getState();
    const size = picture.servers.length - 1;
    const news = {
      ...seen,
      ...deselectMissingServers(state, size),
      jumps,
      size,
      network: picture.network ?? state.network,
      logs: picture.logs ?? state.logs,
      canUndo: parts.runs.undoTakesBack(picture.canUndo, picture.run),
      ...clock(wall),
    };
    setState({ ...news, headline: sameOr(state.headline, headlineOf(toClusterView({ ...state, ...news }))) });
  }

  function clock(wall: number): Pick<PlaybackState, 'clock' | 'speed'> {
    clockAt = wall;
    // While paused the frame's own time is exact; while playing the playhead may carry a fraction.
    return { clock: live.playing ? Math.floor(live.playhead) : picture.now, speed: live.toldSpeed };
  }

  function tick(wall: number): void {
    const urgent =
      !live.playing || picture.violations !== published?.violations || picture.verdict !== published.verdict;
    if (picture !== published && (urgent || wall - publishedAt >= BETWEEN_PICTURES) && differs(picture, published))
      publish(wall);
    else if (wall - clockAt >= BETWEEN_CLOCKS) setState(clock(wall));
  }

  return { receive, tick, settle: publish };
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
