/** Shows the election timers while the next step is the timeout that is due first. */
import { formatDue } from '#narration/core/numbers.ts';
import type { Scene } from '#scene/types.ts';
import type { State } from '#ui/store/index.ts';
import { findLaterItem } from '../list/items.ts';
import { selectIsTask } from './next/next-action.ts';

/** In the past, the timers don't explain a next row that forces another server to time out. */
export function selectShowsRace(state: State): boolean {
  const next = state.stepView?.next;
  if (next?.step.name !== 'timeout' || selectIsTask(state)) return false;
  const later = findLaterItem(state);
  return later === undefined || later.row?.title === next.title;
}

/**
 * Hardly any time passes between steps, so each ring would be nearly full. The rings therefore share one scale, on which
 * the shortest is due first.
 */
export function withTimerRace(scene: Scene, isNarrow: boolean): Scene {
  // A leader's timer starts no election.
  const timers = scene.servers.map(({ role, status }, i) =>
    status === 'up' && role !== 'leader' ? scene.activity[i]!.electionTimer : null,
  );
  const running = timers.filter((timer) => timer !== null);
  const timeout = Math.max(...running.map((timer) => timer.timeout));
  const notes = scene.servers.map((server, i) => {
    const [timer, others = []] = [timers[i], scene.serverNotes?.[server.id]];
    if (!timer) return [server.id, others];
    const isFirst = running.every((other) => other === timer || other.timeLeft > timer.timeLeft);
    // A phone has no room for every time, and the lowest of the remaining ones would seem to be the first.
    if (isNarrow && !isFirst) return [server.id, others];
    const text = `Timeout ${formatDue(timer.timeLeft)}`;
    return [server.id, [...others, { text, isBold: isFirst, isOptional: !isFirst }]];
  });
  return {
    ...scene,
    activity: scene.activity.map((each, i) => ({
      ...each,
      electionTimer: timers[i] ? { ...timers[i], timeout } : null,
    })),
    serverNotes: Object.fromEntries(notes),
  };
}
