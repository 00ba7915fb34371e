/** Lets a run go on by itself for a short time, on a fork. */
import type { ServerId } from '#raft/core/types.ts';
import { workingLeader } from '#sim/analysis/leadership.ts';
import { advanceTo, executeCommand, forkWorld, messagesInFlight, nodeOf, type World } from '#sim/index.ts';
import { losesEverything } from '#sim/network/degraded-links.ts';
import { forkHistory } from '../record/fork.ts';
import type { History } from '../record/history.ts';
import { advance, endMoment } from '../record/navigation.ts';
import { findTurningPoints } from './find.ts';
import { shareScan } from './scan.ts';
import type { TurningPoint } from './types.ts';

const TIMEOUTS_AHEAD = 10;
const MAX_EVENTS_AHEAD = 5000;

export interface Continuation {
  readonly history: History;
  /** Only those after the recording's end. */
  readonly points: readonly TurningPoint[];
}

/** Returns null for steps, and for a run without an action, which asks nothing. */
export function continuationOf(history: History): Continuation | null {
  const { isClockManual, externalRaftStep, nextCommandIndex, now, settings } = history.end;
  if (isClockManual || externalRaftStep !== null || nextCommandIndex === 0) return null;
  const fork = forkHistory(history, endMoment(history));
  shareScan(history, fork);
  advance(fork, now + TIMEOUTS_AHEAD * settings.electionTimeoutMax, { maxEvents: MAX_EVENTS_AHEAD });
  return { history: fork, points: findTurningPoints(fork, endMoment(history)) };
}

/** Returns the working leader if it keeps its role while the cluster is left to itself. */
export function lastingLeader(world: World): ServerId | undefined {
  const leader = workingLeader(world);
  if (leader === undefined || world.externalRaftStep !== null) return undefined;
  const future = forkWorld(world);
  future.run = { ...world.run, commands: world.run.commands.slice(0, world.nextCommandIndex) };
  if (world.isClockManual) {
    // No timer fires between steps, so a healthy follower's can be overdue.
    executeCommand(future, 'heartbeat', { server: leader });
    for (const { id, from, to } of messagesInFlight(future))
      if (id >= world.nextMessageId && !losesEverything(future, from, to))
        executeCommand(future, 'deliver', { message: id });
    executeCommand(future, 'setClock', { clock: 'auto' });
  }
  advanceTo(future, future.now + TIMEOUTS_AHEAD * world.settings.electionTimeoutMax, MAX_EVENTS_AHEAD);
  const termIn = (state: World): number => nodeOf(state, leader).server.persistent.currentTerm;
  return workingLeader(future) === leader && termIn(future) === termIn(world) ? leader : undefined;
}
