/** Puts the follow-ups among the other turning points: as slides of their own, or as sentences of others. */
import { countWhile } from '#sim/util/binary-search.ts';
import { campaignIn } from '../../news/types.ts';
import {
  isFollowUp,
  type Occurrence,
  partsOf,
  pointOf,
  rankOf,
  type TurningKind,
  type TurningPoint,
} from '../types.ts';

/** What comes before one of these and what follows it are told apart. */
const DIVIDING_KINDS: readonly TurningKind[] = ['message', 'retry', 'giveUp', 'waitingRead', 'timeout'];
const DIVISIBLE_KINDS: readonly TurningKind[] = ['deletion', 'stuckWrite', 'read', 'fault', 'commit', 'write'];
/** The parts of a point that can lead to each of these follow-ups. */
const LEADING_KINDS: Partial<Record<TurningKind, readonly TurningKind[]>> = {
  giveUp: ['deletion', 'stepDown'],
  catchUp: ['deletion', 'stepDown', 'fault'],
};

const eventsOf = ({ moment }: Pick<Occurrence, 'moment'>): number => moment.events;

export function followUpsWorthTelling(occurrences: readonly Occurrence[]): readonly Occurrence[] {
  const others = occurrences.filter(({ kind }) => kind !== 'message' && kind !== 'fault');
  const endingSteps = new Map(
    others.flatMap(({ kind, operation, step }) =>
      kind === 'read' || kind === 'giveUp' ? [[operation!.id, step]] : [],
    ),
  );
  const toldSteps = new Set(
    others.flatMap(({ kind, step }) => (kind === 'candidacy' || kind === 'timeout' ? [] : step)),
  );
  const stepDownSteps = new Set(others.flatMap(({ kind, step }) => (kind === 'stepDown' ? step : [])));
  const splitTerms = new Set(others.flatMap(({ kind, term }) => (kind === 'split' ? term : [])));
  const toldEvents = new Set(
    others.filter(({ kind, term }) => kind !== 'candidacy' || splitTerms.has(term)).map(eventsOf),
  );
  const waitingReads = new Set<number>();
  const last = occurrences.findLast(({ kind }) => kind !== 'message');
  return occurrences.filter((each) => {
    const { kind, isRoutine, step, operation, news } = each;
    if (kind === 'waitingRead') {
      const isLeftWaiting =
        step === null ? !isRoutine : endingSteps.get(operation!.id) !== step && !stepDownSteps.has(step);
      return isLeftWaiting && !waitingReads.has(operation!.id) && waitingReads.add(operation!.id);
    }
    if (kind === 'timeout') return (step === null || !toldSteps.has(step)) && !splitTerms.has(campaignIn(news)!.term);
    if (kind !== 'message') return isFollowUp(each);
    if (toldEvents.has(eventsOf(each)) && news.message?.isLost === false) return false;
    // A usual delivery is told by what it leads to, unless the run ends first.
    return !isRoutine || last === undefined || (eventsOf(last) < eventsOf(each) && last.kind !== 'commit');
  });
}

/** Returns a function that counts the dividing follow-ups up to an occurrence, including those of its own event. */
export function dividerCounter(followUps: readonly Occurrence[]): (occurrence: Occurrence) => number {
  const dividers = followUps.filter(({ kind }) => DIVIDING_KINDS.includes(kind));
  return (occurrence) => countWhile(dividers, (divider) => eventsOf(divider) <= eventsOf(occurrence));
}

/** Also divides a point after a step-down for a message that the user has delivered. */
export function dividedByFollowUps(
  points: readonly TurningPoint[],
  occurrences: readonly Occurrence[],
  followUps: readonly Occurrence[],
  fold: (parts: readonly Occurrence[]) => readonly TurningPoint[],
): readonly TurningPoint[] {
  const countDividers = dividerCounter(followUps);
  const eventsByHand = new Set(occurrences.filter(({ kind }) => kind === 'message').map(eventsOf));
  const isDividedAfter = ({ main }: TurningPoint, part: Occurrence, next: Occurrence): boolean =>
    eventsOf(part) < eventsOf(next) &&
    (part.step === null || part.step !== next.step) &&
    (main.kind === 'deletion'
      ? part.kind === 'stepDown' && eventsByHand.has(eventsOf(part))
      : countDividers(part) < countDividers(next));
  return points.flatMap((point) => {
    if (!DIVISIBLE_KINDS.includes(point.main.kind)) return point;
    const groups: Occurrence[][] = [];
    point.parts.forEach((part, i) =>
      i === 0 || isDividedAfter(point, point.parts[i - 1]!, part) ? groups.push([part]) : groups.at(-1)!.push(part),
    );
    return groups.length === 1 ? point : groups.flatMap(fold);
  });
}

/** The follow-ups of one step or event are told together, and with the step's turning point if it has one. */
export function withFollowUps(
  points: readonly TurningPoint[],
  followUps: readonly Occurrence[],
): readonly TurningPoint[] {
  const result: TurningPoint[] = [];
  let next = 0;
  let asides: Occurrence[] = [];
  function addPointsBefore(events: number): void {
    for (; next < points.length && eventsOf(points[next]!) < events; next++) {
      result.push(asides.length === 0 ? points[next]! : { ...points[next]!, asides });
      asides = [];
    }
  }
  for (const followUp of followUps) {
    addPointsBefore(eventsOf(followUp));
    const [previous, host] = [result.at(-1), points[next]];
    if (host && (isTogether(host, followUp) || isVoteIn(host, followUp) || isInTheMidst(host, followUp)))
      asides.push(followUp);
    else if (previous && isTogether(previous, followUp)) result[result.length - 1] = joined(previous, followUp);
    else result.push(pointOf(followUp));
  }
  addPointsBefore(Infinity);
  return result;
}

const isTogether = (point: TurningPoint, followUp: Occurrence): boolean =>
  eventsOf(point) === eventsOf(followUp) || (followUp.step !== null && point.parts.at(-1)!.step === followUp.step);

/** A leader that steps down answers its clients, or one server catches up, before the point is complete. */
const isInTheMidst = (point: TurningPoint, followUp: Occurrence): boolean =>
  partsOf(point, ...(LEADING_KINDS[followUp.kind] ?? [])).some((part) => eventsOf(part) <= eventsOf(followUp));

/** The result of an election says who voted. */
export const isVoteIn = ({ main }: TurningPoint, { kind, news: { message } }: Occurrence): boolean =>
  kind === 'message' &&
  ['win', 'split', 'defeat'].includes(main.kind) &&
  (message?.kind === 'requestVote' || message?.kind === 'preVoteRequest') &&
  !message.isLost &&
  message.term === main.term;

function joined(point: TurningPoint, followUp: Occurrence): TurningPoint {
  const { main, parts, asides = [] } = point;
  const { moment } = followUp;
  if (followUp.kind === main.kind) return { ...point, parts: [...parts, followUp], moment };
  return isFollowUp(main) && rankOf(followUp) < rankOf(main)
    ? { ...pointOf(followUp), asides: [...asides, ...parts] }
    : { ...point, asides: [...asides, followUp], moment };
}
