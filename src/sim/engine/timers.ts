/**
 * Timers, drawn afresh each time they are set (EL-2). A heartbeat puts its receivers' deadlines off, so most deadlines
 * never come: the queue keeps one entry per timer and looks at the deadline again when that entry comes up.
 */
import type { TimerKind } from '../../raft/core/types.ts';
import type { SimNode, ServerTimer } from '../state/node.ts';
import { realDuration } from './server-clock.ts';
import { DueKind, enqueue } from '../state/event-queue.ts';
import { drawRandom, RandomPurpose, scaleRandom, streamOf } from '../util/random.ts';
import type { Micros } from '../state/types.ts';
import type { World } from '../state/world.ts';

/** In the order in which they go on after a pause. */
export const TIMERS: readonly TimerKind[] = ['election', 'heartbeat', 'silence'];

const DUE = { election: DueKind.election, heartbeat: DueKind.heartbeat, silence: DueKind.silence } as const;

export function timerOf(node: SimNode, kind: TimerKind): ServerTimer {
  if (kind === 'election') return node.election;
  return kind === 'heartbeat' ? node.heartbeat : node.silence;
}

export function setTimer(world: World, node: SimNode, kind: TimerKind): void {
  const timer = timerOf(node, kind);
  timer.setAt = world.now;
  timer.setBy = world.events;
  start(world, node, kind, world.now + realDuration(node, durationOf(world, node, kind)));
}

function durationOf(world: World, node: SimNode, kind: TimerKind): Micros {
  switch (kind) {
    case 'election':
      return electionTimeout(world, node);
    case 'heartbeat':
      return heartbeatInterval(world, node);
    case 'silence':
      return silenceTimeout(world, node);
  }
}

/** Whether it will run out, be it that its server goes on first. */
export const isTimerRunning = (node: SimNode, kind: TimerKind): boolean =>
  timerOf(node, kind).deadline !== Infinity || timerOf(node, kind).remaining !== Infinity;

export function clearTimer(node: SimNode, kind: TimerKind): void {
  const timer = timerOf(node, kind);
  timer.deadline = Infinity;
  timer.remaining = Infinity;
}

/** Stops all timers where they stand; `thawTimers` lets them go on. */
export function freezeTimers(world: World, node: SimNode): void {
  for (const kind of TIMERS) {
    const timer = timerOf(node, kind);
    timer.remaining = timer.deadline - world.now;
    timer.deadline = Infinity;
  }
}

/** `change` says what is left of a timer now, given what was left when it stopped. */
export function thawTimers(world: World, node: SimNode, change: (remaining: Micros) => Micros): void {
  for (const kind of TIMERS) {
    const { remaining } = timerOf(node, kind);
    if (remaining !== Infinity) start(world, node, kind, world.now + change(remaining));
    timerOf(node, kind).remaining = Infinity;
  }
}

/** The clock runs again: what should have run out by now does so at once. */
export function restartTimer(world: World, node: SimNode, kind: TimerKind): void {
  start(world, node, kind, Math.max(world.now, timerOf(node, kind).deadline));
}

/** Forgets all timers: a crash. */
export function dropTimers(node: SimNode): void {
  for (const kind of TIMERS) clearTimer(node, kind);
}

/**
 * Whether the queue's entry `seq` of a timer is due now that it has come up. If not, it has come up too early, or the
 * timer was stopped: `requeueTimer` then puts an entry at the deadline, with the sequence number drawn when that
 * deadline was set, so that the order of events is the same as if every setting had an entry of its own.
 */
export function isTimerDue(node: SimNode, kind: TimerKind, seq: number): boolean {
  const timer = timerOf(node, kind);
  return timer.queuedSeq === seq && timer.seq === seq && timer.deadline !== Infinity;
}

/** Called when an entry that is due has been taken off the queue. */
export function markTimerDequeued(node: SimNode, kind: TimerKind): void {
  timerOf(node, kind).queuedSeq = -1;
}

/** Called when an entry that is not due has been taken off the queue. */
export function requeueTimer(world: World, node: SimNode, kind: TimerKind, seq: number): void {
  const timer = timerOf(node, kind);
  if (timer.queuedSeq !== seq) return;
  timer.queuedSeq = -1;
  if (timer.deadline !== Infinity) queueTimer(world, node, kind, timer);
}

function start(world: World, node: SimNode, kind: TimerKind, deadline: Micros): void {
  const timer = timerOf(node, kind);
  if (node.status === 'paused') {
    timer.remaining = deadline - world.now;
    return;
  }
  timer.deadline = deadline;
  timer.seq = world.seq++;
  if (!world.manual && (timer.queuedSeq < 0 || deadline < timer.queuedTime)) queueTimer(world, node, kind, timer);
}

function queueTimer(world: World, node: SimNode, kind: TimerKind, timer: ServerTimer): void {
  timer.queuedSeq = timer.seq;
  timer.queuedTime = timer.deadline;
  enqueue(world.queue, timer.deadline, timer.seq, DUE[kind], node.id, null);
}

/** EL-2 asks the rule table, so that a broken rule can draw badly. */
function electionTimeout(world: World, node: SimNode): Micros {
  const { electionTimeoutMin, electionTimeoutMax, timerJitter } = world.dials;
  const counter = node.electionDraws++;
  const bits = drawRandom(world.run.seed, streamOf(RandomPurpose.electionTimeout, node.id, 0), counter);
  const drawn = electionTimeoutMin + scaleRandom(bits, electionTimeoutMax - electionTimeoutMin);
  const timeout = world.options.rules.electionTimeout(drawn, electionTimeoutMin);
  return timerJitter === 0 ? timeout : timeout + jitter(world, node, RandomPurpose.electionJitter, counter);
}

function heartbeatInterval(world: World, node: SimNode): Micros {
  const { heartbeatInterval, timerJitter } = world.dials;
  if (timerJitter === 0) return heartbeatInterval;
  return heartbeatInterval + jitter(world, node, RandomPurpose.heartbeatJitter, node.heartbeatDraws++);
}

/** PV-2, CQ-3: after so much silence a follower would vote for another. */
function silenceTimeout(world: World, node: SimNode): Micros {
  const { electionTimeoutMin, timerJitter } = world.dials;
  if (timerJitter === 0) return electionTimeoutMin;
  return electionTimeoutMin + jitter(world, node, RandomPurpose.silenceJitter, node.silenceDraws++);
}

function jitter(world: World, node: SimNode, purpose: RandomPurpose, counter: number): Micros {
  return scaleRandom(drawRandom(world.run.seed, streamOf(purpose, node.id, 0), counter), world.dials.timerJitter);
}

/** One for all requests of a candidacy, which each draw an election timeout of their own. */
export function voteRequestDelay({ run }: World, { id, electionDraws }: SimNode, askWithin: Micros): Micros {
  return scaleRandom(drawRandom(run.seed, streamOf(RandomPurpose.asking, id, 0), electionDraws), askWithin);
}
