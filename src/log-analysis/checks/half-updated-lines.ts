/** Finds state lines that a correct server printed in the middle of an update. They must not count as evidence. */
import type { Observation, ServerKey } from '../observation.ts';

/** Two lines that are printed while one input is handled are at most this many milliseconds apart. */
const MAX_UPDATE_DURATION = 20;

/** Returns the positions of the lines. */
export function findHalfUpdatedLines(observations: readonly Observation[]): Set<number> {
  const found = new Set<number>();
  const recentLines = new Map<ServerKey, { previous: Observation | null; position: number }>();
  observations.forEach((next, nextPosition) => {
    const recent = recentLines.get(next.server);
    if (recent === undefined) {
      recentLines.set(next.server, { previous: null, position: nextPosition });
      return;
    }
    const current = observations[recent.position]!;
    const { previous } = recent;
    if (previous !== null && isHalfUpdated(previous, current, next)) found.add(recent.position);
    else recent.previous = current;
    recent.position = nextPosition;
  });
  return found;
}

function isHalfUpdated(previous: Observation, current: Observation, next: Observation): boolean {
  if (current.time !== null && next.time !== null && next.time - current.time > MAX_UPDATE_DURATION) return false;
  return isSteppingDown(previous, current, next) || isLoadingState(previous, current, next);
}

/** A leader has adopted a higher term, but has not changed its role yet. */
const isSteppingDown = (previous: Observation, current: Observation, next: Observation): boolean =>
  previous.role === 'leader' &&
  current.role === 'leader' &&
  next.role === 'follower' &&
  current.term !== previous.term &&
  current.term === next.term;

/** A restarted server has printed its initial values before it has read its disk. */
const isLoadingState = (previous: Observation, current: Observation, next: Observation): boolean =>
  current.term === 0 &&
  previous.term !== 0 &&
  (current.log?.length ?? 0) === 0 &&
  next.term === previous.term &&
  next.votedFor === previous.votedFor &&
  next.log?.length === previous.log?.length;
