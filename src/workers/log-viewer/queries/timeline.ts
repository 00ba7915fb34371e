/**
 * Summarizes a range of a run for the timeline. The size of the result depends on the width, and not on the run. An
 * observation is what one line of a log file says about one server, and is referred to by its position in the run. A
 * row is one server, and a mark is the symbol for an observation. `pinned` observations always get one.
 */
import type { LeaderlessPeriod } from '../../../log-analysis/timeline/types.ts';
import { countWhile, partitionPoint } from '../../../sim/util/binary-search.ts';
import { markOf } from './marks.ts';
import { arrowsBetween } from './messages.ts';
import type { RoleChange, RunIndex } from './run-index.ts';
import { type AxisRange, MAX_ROWS, type RolePeriod, type RunTimeline, type TimelineQuery } from './types.ts';

/** The range is divided into slots of this many pixels. A row has one mark and at most two periods in each slot. */
const SLOT_WIDTH = 4;
/** In a large cluster the slots are wider, so that all rows together have at most this many. */
const MAX_SLOTS = 2400;

export function summarizeRange(
  index: RunIndex,
  leaderlessPeriods: readonly LeaderlessPeriod[],
  query: TimelineQuery,
): RunTimeline {
  const { axis, from, to, width, pinned } = query;
  const { run, importanceRanks, partitions } = index;
  const { times } = run;
  const tracks = index.tracks.slice(0, MAX_ROWS);
  const positionOf = (observation: number) => (axis === 'time' ? times[observation]! : observation);
  const slotSpan = (to - from) / Math.min(width / SLOT_WIDTH, MAX_SLOTS / tracks.length);
  const slotOf = (observation: number) => Math.floor(positionOf(observation) / slotSpan);
  const first = partitionPoint(0, times.length, (i) => positionOf(i) < from);
  const end = partitionPoint(first, times.length, (i) => positionOf(i) <= to);
  const clip = (start: number, stop: number): AxisRange => ({ from: Math.max(from, start), to: Math.min(to, stop) });

  function periodsOf(roles: readonly RoleChange[]): RolePeriod[] {
    const start = Math.max(0, countWhile(roles, ({ observation }) => observation < first) - 1);
    const kept: RoleChange[] = [roles[start]!];
    for (let i = start + 1; i < roles.length && roles[i]!.observation < end; i++) {
      const [change, last, beforeLast] = [roles[i]!, kept.at(-1)!, kept.at(-2)];
      const slot = slotOf(change.observation);
      // The last change in a slot decides what follows it, but a leader stays visible however briefly it led.
      const keepsLast =
        !beforeLast ||
        slotOf(last.observation) !== slot ||
        (last.role === 'leader' && (kept.length === 2 || slotOf(beforeLast.observation) !== slot));
      kept[kept.length - (keepsLast ? 0 : 1)] = change;
    }
    return kept.map(({ observation, ...state }, i) => ({
      ...state,
      ...clip(positionOf(observation), i + 1 < kept.length ? positionOf(kept[i + 1]!.observation) : to),
    }));
  }

  /** Returns the most important of a server's observations in each slot. */
  function sample(observations: readonly number[]): number[] {
    const kept: number[] = [];
    for (let i = countWhile(observations, (observation) => observation < first); i < observations.length; i++) {
      const [observation, last] = [observations[i]!, kept.at(-1)];
      if (observation >= end) break;
      if (last === undefined || slotOf(last) !== slotOf(observation)) kept.push(observation);
      else if (importanceRanks[observation]! <= importanceRanks[last]!) kept[kept.length - 1] = observation;
    }
    return kept;
  }

  const positionOfTime = (time: number) =>
    axis === 'time' ? time : partitionPoint(0, times.length, (i) => times[i]! < time);
  const leaderless: AxisRange[] = [];
  for (const period of leaderlessPeriods) {
    const range = clip(positionOfTime(period.start), period.isOpen ? to : positionOfTime(period.end));
    const last = leaderless.at(-1);
    if (range.to <= range.from) continue;
    if (last && range.from - last.to < slotSpan) leaderless[leaderless.length - 1] = { from: last.from, to: range.to };
    else leaderless.push(range);
  }

  const sampled = tracks.flatMap(({ observations }) => sample(observations));
  const observations = new Set([
    ...pinned.filter((observation) => observation >= first && observation < end),
    ...sampled.sort((a, b) => importanceRanks[a]! - importanceRanks[b]! || b - a),
  ]);
  return {
    axis,
    rows: tracks.map(({ roles }) => periodsOf(roles)),
    marks: Array.from(observations, (observation) => markOf(index, observation)).filter(({ row }) => row < MAX_ROWS),
    leaderless,
    partitions: partitions
      .map(({ observation, sides }, i) => ({
        sides,
        ...clip(positionOf(observation), partitions[i + 1] ? positionOf(partitions[i + 1]!.observation) : to),
      }))
      .filter((partition) => partition.sides.length > 0 && partition.to - partition.from > slotSpan / SLOT_WIDTH),
    messages: index.sends.size === 0 ? [] : arrowsBetween(index, first, end, positionOf),
  };
}
