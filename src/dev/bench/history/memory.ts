/**
 * What the worker holds after hours of a run with some faults, of which the page asked frames all the while; and whether
 * every event of it can still be reached.
 */
import { createBranches, createHistory, eventById, shownHistory } from '../../../history/index.ts';
import { HOUR, SECOND } from '../../../sim/util/time.ts';
import { advanceSession, seekSession } from '../../../workers/simulation/session/playback.ts';
import type { Frame } from '../../../workers/simulation/frame/types.ts';
import {
  type MoveResult,
  buildSessionFrame,
  type SimulationSession,
  createSession,
} from '../../../workers/simulation/session/session.ts';
import { BENCH_VIEWPORT } from './requests.ts';
import { createBenchRandom, createFaultyRun } from './faulty-run.ts';
import { CommandTracker, hashKeyframe } from './frame-hash.ts';

/** All that the handler keeps. A page could not have opened a run with so many commands: they were given as it went. */
export interface LongSession {
  readonly session: SimulationSession;
  /** By place, what was seen there first. */
  readonly seen: ReadonlyMap<string, number>;
  readonly line: CommandTracker;
}

/** Now and then a frame, and some hundred times the whole picture. */
const FRAMES_EVERY = 10 * SECOND;
const PICTURES = 400;
/** One round of faults in so many. */
const FAULTS = 30;
const NEVER = () => false;

export function simulateHours(servers: number, hours: number): LongSession {
  const until = hours * HOUR;
  const history = createHistory(createFaultyRun(servers, until, FAULTS));
  const session = createSession(createBranches(history));
  const line = new CommandTracker();
  const seen = new Map<string, number>();
  const pictureEvery = until / PICTURES;
  for (let to = 0, picture = pictureEvery; to <= until; to += FRAMES_EVERY) {
    line.hear(shown(session, advanceSession(session, { to, stopOnKey: false, exhausted: NEVER })));
    if (to < picture) continue;
    picture += pictureEvery;
    shown(session, seekSession(session, { kind: 'start' }));
    const frame = shown(session, seekSession(session, { kind: 'end' }));
    seen.set(line.placeOf(frame), hashKeyframe(frame));
  }
  return { session, line, seen };
}

export interface ReachabilityResult {
  /** Random events that were gone to. */
  readonly events: number;
  /** Of these, those at which not the very event was found. */
  readonly missing: number;
  /** Pictures that were seen while it was lived, and how many of them are different now. */
  readonly pictures: number;
  readonly mismatches: number;
}

export function checkReachability({ session, line, seen }: LongSession, events: number): ReachabilityResult {
  const history = shownHistory(session.branches);
  const die = createBenchRandom();
  let [missing, mismatches] = [0, 0];
  for (let i = 0; i < events; i++) {
    const event = die(history.end.events - 1);
    const frame = shown(session, seekSession(session, { kind: 'after', event }));
    const found = eventById(history, event);
    if (frame.events !== event + 1 || found?.id !== event || found.at !== frame.now) missing++;
  }
  for (const [place, picture] of seen) {
    const [events, now] = place.split(' ').map(Number) as [number, number];
    const frame = shown(session, seekSession(session, { kind: 'moment', moment: { events, now } }));
    if (line.placeOf(frame) !== place || hashKeyframe(whole(session, frame)) !== picture) mismatches++;
  }
  return { events, missing, pictures: seen.size, mismatches };
}

/** Where nothing moved, the frame left out what was told. */
function whole(session: SimulationSession, frame: Frame): Frame {
  if (frame.keyframe) return frame;
  const { events, now } = frame;
  shown(session, seekSession(session, { kind: 'start' }));
  return shown(session, seekSession(session, { kind: 'moment', moment: { events, now } }));
}

/** Looks at so many stretches, which are then kept whole, and says how many events those hold. */
export function loadRecentEvents({ session }: LongSession): number {
  const history = shownHistory(session.branches);
  for (let i = 1; i <= 12; i++) eventById(history, history.end.events - i * history.segmentSize - 1);
  return [...history.segmentCache.values()].reduce((sum, { length }) => sum + length, 0);
}

function shown(session: SimulationSession, done: MoveResult): Frame {
  if ('problem' in done) throw new Error(done.problem.message);
  return buildSessionFrame(session, BENCH_VIEWPORT, done);
}
