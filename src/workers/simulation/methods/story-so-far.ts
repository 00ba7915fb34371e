/** Lists the open run's turning points for Live's side panel. This module loads on demand. */
import { headingOfPoint } from '#figures/story/slides/turning-slides.ts';
import type { History } from '#history/record/history.ts';
import { RUN_START } from '#history/record/moment.ts';
import { currentMoment, endMoment } from '#history/record/navigation.ts';
import { findTurningPoints } from '#history/turning-points/find.ts';
import { scanUntil } from '#history/turning-points/scan.ts';
import type { Occurrence, TurningPoint } from '#history/turning-points/types.ts';
import { countWhile } from '#sim/util/binary-search.ts';
import type { RpcMethods } from '../../rpc/server.ts';
import type { ListedTurningPoint, SimulationApi } from '../protocol.ts';
import { currentHistory } from '../session/session.ts';
import { viewOf } from '../story-text/cluster-view.ts';
import { type MethodContext, requireSession } from './context.ts';

/** Playback waits for a request, so a long run is read over several. */
const MAX_WORK_MS = 20;
const MAX_EARLIER_POINTS = 30;
const MAX_LATER_POINTS = 10;

/** A heading can take a replay. It stays the same for as long as its point ends with the same part. */
const listedPoints = new WeakMap<Occurrence, ListedTurningPoint>();

export const createStorySoFarMethods = (context: MethodContext): RpcMethods<Pick<SimulationApi, 'getStorySoFar'>> => ({
  getStorySoFar({ includesLater }) {
    const history = currentHistory(requireSession(context));
    const isOutOfTime = context.startDeadline(MAX_WORK_MS);
    const end = includesLater ? endMoment(history) : currentMoment(history);
    if (!scanUntil(history, end.events, isOutOfTime)) return 'unfinished';
    const all = findTurningPoints(history, RUN_START, end);
    const pastCount = countWhile(all, ({ moment }) => moment.events <= history.world.events);
    const omittedCount = Math.max(0, pastCount - MAX_EARLIER_POINTS);
    const points: ListedTurningPoint[] = [];
    let hasWorked = false;
    for (const point of all.slice(omittedCount, pastCount + MAX_LATER_POINTS)) {
      const last = point.parts.at(-1)!;
      if (listedPoints.get(last)?.id !== idOf(point)) {
        if (hasWorked && isOutOfTime()) return 'unfinished';
        listedPoints.set(last, toListedPoint(history, point));
        hasWorked = true;
      }
      points.push({ ...listedPoints.get(last)!, moment: point.moment });
    }
    return { points, omittedCount };
  },
});

const idOf = ({ parts }: TurningPoint): number => parts[0]!.moment.events;

const toListedPoint = (history: History, point: TurningPoint): ListedTurningPoint => ({
  id: idOf(point),
  moment: point.moment,
  heading: headingOfPoint({ history, viewOf }, point),
  row: point.main.news.row,
});
