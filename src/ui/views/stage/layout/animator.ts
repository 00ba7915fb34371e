/**
 * What moves on the stage, and the one writer that moves it. Elements register here when React has built them; each
 * animation frame writes their transforms (timer rings: dash offsets) from the playhead, straight from `sentAt` and
 * `deliverAt`, and nothing else.
 */
import { useEffect } from 'react';
import { useWorkerQuery } from '../../../hooks/use-worker-query.ts';
import { useStoreFields } from '../../../hooks/use-store-fields.ts';
import { distanceToBox, type Point } from '../../../geometry/plane.ts';
import {
  routeOffsetAt,
  pointOnRoute,
  flightProgress,
  timerFractionLeft,
  type MessageRoute,
} from '../../../geometry/stage/routes.ts';
import { messageLabelBox, type MessageLabelPlacement } from '../../../geometry/stage/message-labels.ts';
import { actions, live } from '../../../store/index.ts';

export interface AnimatedFlight {
  readonly route: MessageRoute;
  readonly sentAt: number;
  readonly deliverAt: number;
  /** Stands still at this share of its way: reduced motion, or no time of its arrival is known; null: it flies. */
  readonly stands: number | null;
  /** Where the words stand, and how wide they are. */
  readonly aside: MessageLabelPlacement | null;
  readonly width: number;
}
interface FlyingElements {
  /** All of it: hidden before it is sent and after it has arrived. */
  readonly whole: SVGGElement;
  readonly behind: SVGGElement;
  readonly glyph: SVGGElement;
  /** Goes with the glyph as far as it does not cover a token. */
  readonly words: SVGGElement | null;
}
/** The ring, and the thick last fifth of it. */
type Arc = 'rest' | 'last';
/** `written`: what stands on the screen, NaN when nothing does yet. */
interface FlightEntry {
  readonly flight: AnimatedFlight;
  readonly elements: FlyingElements;
  written: number;
  /** Another message flies over its words: they wait until it has passed. */
  covered: boolean;
}
interface TimerEntry {
  rest: SVGGeometryElement | null;
  last: SVGGeometryElement | null;
  written: number;
}

export interface StageAnimator {
  fly(id: number, flight: AnimatedFlight, elements: FlyingElements): void;
  land(id: number): void;
  /** The button that stands for a message: follows its glyph. */
  follower(id: number, element: HTMLElement | null): void;
  timer(server: number, arc: Arc, element: SVGGeometryElement | null): void;
  /** Under the manual clock: what is left of each timer, 0 to 1, by server; null: time itself drains them. */
  order(shares: ReadonlyMap<number, number> | null): void;
  /** Writes everything as it is now; true while something moves. */
  write(): boolean;
  /** Where a message's glyph stands now; null when it is not on the stage. */
  place(id: number): Point | null;
}

/** Above this speed timers are not drawn: they would only flicker, and of many small ones much sooner. */
const fastestTimer = (timers: number): number => (timers > 25 ? 0.5 : 20);
/** Writes smaller than this many pixels or percent are spared: they would not be seen. */
const LEAST = 0.3;
/** Half a message. */
const GLYPH = 12;
/** In pixels; the message's glyph covers it. */
const SHORTEST_TRAIL = 1;

export function createStageAnimator(): StageAnimator {
  const flights = new Map<number, FlightEntry>();
  const followers = new Map<number, HTMLElement>();
  const timers = new Map<number, TimerEntry>();
  let shares: ReadonlyMap<number, number> | null = null;

  const lengthAlong = ({ route, sentAt, deliverAt, stands }: AnimatedFlight, now: number): number =>
    route.length * (stands ?? flightProgress(sentAt, deliverAt, now));

  function writeFlight(id: number, entry: FlightEntry): void {
    const { flight, elements } = entry;
    const { route, sentAt, deliverAt } = flight;
    const now = live.playhead;
    const away = now < sentAt || now >= deliverAt;
    const along = away ? -1 : lengthAlong(flight, now);
    if (Math.abs(along - entry.written) < LEAST) return;
    if (away !== entry.written < 0 || Number.isNaN(entry.written)) turn(elements.whole, route, away);
    entry.written = along;
    if (away) return;
    elements.behind.setAttribute('transform', stretchedTo(route, along));
    elements.glyph.setAttribute('transform', movedTo(route, along));
    const told = flight.aside && !entry.covered ? movedTo(route, labelAlong(flight.aside, along)) : 'scale(0)';
    elements.words?.setAttribute('transform', told);
    const follower = followers.get(id);
    if (follower) follower.style.transform = positionOn(route, along);
  }

  function placeOf({ route, ...flight }: AnimatedFlight): Point | null {
    const isAway = live.playhead < flight.sentAt || live.playhead >= flight.deliverAt;
    return isAway ? null : pointOnRoute(route, lengthAlong({ route, ...flight }, live.playhead));
  }

  /** While nothing moves, words have a place that is clear. */
  function coverWords(): void {
    const entries = [...flights.values()];
    const named = entries.filter(({ flight }) => flight.aside);
    const places = named.length === 0 ? [] : entries.map((entry) => ({ entry, at: placeOf(entry.flight) }));
    for (const entry of named) {
      const { flight } = entry;
      const words = pointOnRoute(flight.route, labelAlong(flight.aside!, lengthAlong(flight, live.playhead)));
      const box = messageLabelBox(words, flight.aside!, flight.width);
      const isOver = (at: Point | null) => at !== null && distanceToBox(at, box) < GLYPH;
      const covered = live.playing && places.some((other) => other.entry !== entry && isOver(other.at));
      if (covered === entry.covered) continue;
      entry.covered = covered;
      entry.written = Number.NaN;
    }
  }

  function writeTimer(server: number, entry: TimerEntry): void {
    const setAt = live.timers[2 * (server - 1)] ?? Number.NaN;
    const deadline = live.timers[2 * (server - 1) + 1] ?? Number.NaN;
    // Without a timer the ring keeps what it last showed: that of a paused server is frozen.
    if (Number.isNaN(setAt)) return;
    const seen = !live.playing || live.speed <= fastestTimer(timers.size);
    const share = shares ? (shares.get(server) ?? 0) : timerFractionLeft(setAt, deadline, live.playhead);
    const left = seen ? 100 * share : 0;
    if (Math.abs(left - entry.written) < LEAST) return;
    entry.written = left;
    entry.rest?.setAttribute('stroke-dashoffset', (100 - left).toFixed(1));
    entry.last?.setAttribute('stroke-dashoffset', left >= 20 ? '20' : (20 - left).toFixed(1));
  }

  return {
    fly(id, flight, elements) {
      const entry = { flight, elements, written: Number.NaN, covered: false };
      flights.set(id, entry);
      writeFlight(id, entry);
    },
    land: (id) => void flights.delete(id),
    follower(id, element) {
      if (!element) return void followers.delete(id);
      followers.set(id, element);
      const entry = flights.get(id);
      if (!entry) return;
      entry.written = Number.NaN;
      writeFlight(id, entry);
    },
    timer(server, arc, element) {
      const entry: TimerEntry = timers.get(server) ?? { rest: null, last: null, written: Number.NaN };
      entry[arc] = element;
      entry.written = Number.NaN;
      if (!entry.rest && !entry.last) return void timers.delete(server);
      timers.set(server, entry);
      writeTimer(server, entry);
    },
    order(next) {
      shares = next;
      for (const [server, entry] of timers) writeTimer(server, entry);
    },
    write() {
      coverWords();
      for (const [id, entry] of flights) writeFlight(id, entry);
      for (const [server, entry] of timers) writeTimer(server, entry);
      return live.playing;
    },
    place(id) {
      const flight = flights.get(id)?.flight;
      return flight ? placeOf(flight) : null;
    },
  };
}

const labelAlong = ({ first, last }: MessageLabelPlacement, along: number): number =>
  Math.min(last, Math.max(first, along));

const movedTo = (route: MessageRoute, along: number): string =>
  `translate(${along.toFixed(1)} ${route.bow ? routeOffsetAt(route, along).toFixed(1) : 0})`;

/** Of a line that is 1 long, or of y = x² from 0 to 1: it becomes the way so far. */
function stretchedTo(route: MessageRoute, traveled: number): string {
  // After a transform that cannot be inverted, such as a scale of 0, WebKit never draws a non-scaling stroke again.
  const along = Math.max(SHORTEST_TRAIL, traveled);
  if (!route.bow) return `scale(${along.toFixed(1)} 1)`;
  const ahead = (4 * route.bow.height * along) / route.bow.span;
  return `matrix(${along.toFixed(1)} ${ahead.toFixed(2)} 0 ${(routeOffsetAt(route, along) - ahead).toPrecision(6)} 0 0)`;
}

function turn(whole: SVGGElement, { from, angle }: MessageRoute, away: boolean): void {
  const degrees = ((angle * 180) / Math.PI).toFixed(2);
  whole.setAttribute(
    'transform',
    away ? 'scale(0)' : `translate(${from.x.toFixed(1)} ${from.y.toFixed(1)}) rotate(${degrees})`,
  );
}

function positionOn(route: MessageRoute, along: number): string {
  const { x, y } = pointOnRoute(route, along);
  return `translate(${x.toFixed(1)}px, ${y.toFixed(1)}px)`;
}

const NOW = {};
const fetchShares = async (): Promise<ReadonlyMap<number, number> | null> => {
  const choices = await actions.fetchNextEventChoices();
  return choices && new Map(choices.flatMap(({ what }) => (what.kind === 'timer' ? [[what.server, what.share]] : [])));
};

/** Under the manual clock the rings show in which order timers would run out, and do not drain. */
export function useManualTimers(movers: StageAnimator): void {
  const { manual } = useStoreFields('manual');
  const shares = useWorkerQuery(fetchShares, manual ? NOW : null);
  useEffect(() => movers.order(manual ? (shares ?? null) : null), [manual, shares, movers]);
}
