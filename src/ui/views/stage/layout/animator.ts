/**
 * Animates messages and timer rings without React. Components register their elements here after rendering. On each
 * animation frame, the animator sets their transforms or dash offsets from the playhead, and changes nothing else.
 */
import { useEffect } from 'react';
import { useWorkerQuery } from '../../../hooks/use-worker-query.ts';
import { useStoreFields } from '../../../hooks/use-store-fields.ts';
import { type Box, boxesOverlap, distanceToBox, type Point } from '../../../geometry/plane.ts';
import {
  routeOffsetAt,
  pointOnRoute,
  routeProgress,
  timerFractionLeft,
  type MessageRoute,
} from '../../../geometry/stage/routes.ts';
import { messageLabelBox, type MessageLabelPlacement } from '../../../geometry/stage/message-labels.ts';
import { actions, live } from '../../../store/index.ts';

export interface AnimatedMessage {
  readonly route: MessageRoute;
  readonly sentAt: number;
  readonly deliverAt: number;
  /**
   * The fraction of the route at which the message is parked, or null if it moves. A message is parked with reduced
   * motion, or if its arrival time is unknown.
   */
  readonly fixedFraction: number | null;
  /** The placement of the label, or null if it has none. */
  readonly labelPlacement: MessageLabelPlacement | null;
  readonly labelWidth: number;
}
interface MessageElements {
  /** The whole message, which is hidden before it is sent and after it arrives. */
  readonly root: SVGGElement;
  readonly trail: SVGGElement;
  readonly glyph: SVGGElement;
  /** The label, which follows the glyph but stops short of covering a server. */
  readonly label: SVGGElement | null;
}
/** A timer ring has two arcs: 'rest' for the remaining time, and the thicker 'last' for the final fifth. */
type Arc = 'rest' | 'last';
/** `lastDrawnValue` is the last distance along the route that was drawn: -1 if hidden, and NaN to force a redraw. */
interface MessageEntry {
  readonly message: AnimatedMessage;
  readonly elements: MessageElements;
  lastDrawnValue: number;
  /** Whether the label is hidden because another message is passing over it. */
  isLabelCovered: boolean;
}
interface TimerEntry {
  rest: SVGGeometryElement | null;
  last: SVGGeometryElement | null;
  lastDrawnValue: number;
}

export interface StageAnimator {
  addMessage(id: number, flight: AnimatedMessage, elements: MessageElements): void;
  removeMessage(id: number): void;
  /** Registers a message's keyboard button, which then follows the glyph. */
  setMessageButton(id: number, element: HTMLElement | null): void;
  /** Registers one arc of a server's timer ring, or removes it if `element` is null. */
  setTimerArc(server: number, arc: Arc, element: SVGGeometryElement | null): void;
  /** Fixes each server's timer ring at a fraction from 0 to 1, for the manual clock. Null restores the animation. */
  setFixedTimers(fixedFractions: ReadonlyMap<number, number> | null): void;
  /** Updates all elements for the current playhead. Returns whether another frame is needed. */
  drawFrame(): boolean;
  /** Returns the position of a message's glyph, or null if it isn't visible. */
  messagePosition(id: number): Point | null;
}

/**
 * The highest speed at which timer rings are drawn, since they only flicker above it. It is lower for large clusters.
 */
const maxTimerSpeed = (timers: number): number => (timers > 25 ? 0.5 : 20);
/** Changes smaller than this many pixels or percent aren't visible, so they are skipped. */
const MIN_CHANGE = 0.3;
/** Half the size of a message glyph, in pixels. */
const GLYPH_RADIUS = 12;
/** A label that is farther than this many pixels from its glyph is hidden, because it would seem to label another. */
const MAX_LABEL_LAG = 24;
/** The minimum length of a trail, in pixels. The message's glyph hides a trail this short. */
const SHORTEST_TRAIL = 1;

export function createStageAnimator(): StageAnimator {
  const messageEntries = new Map<number, MessageEntry>();
  const keyboardButtons = new Map<number, HTMLElement>();
  const timers = new Map<number, TimerEntry>();
  let fixedFractions: ReadonlyMap<number, number> | null = null;

  const distanceTraveled = ({ route, sentAt, deliverAt, fixedFraction }: AnimatedMessage, now: number): number =>
    route.length * (fixedFraction ?? routeProgress(sentAt, deliverAt, now));

  function drawMessage(id: number, entry: MessageEntry): void {
    const { message, elements } = entry;
    const { route, sentAt, deliverAt } = message;
    const now = live.playhead;
    const isHidden = now < sentAt || now >= deliverAt;
    const routeDistance = isHidden ? -1 : distanceTraveled(message, now);
    if (Math.abs(routeDistance - entry.lastDrawnValue) < MIN_CHANGE) return;
    if (isHidden !== entry.lastDrawnValue < 0 || Number.isNaN(entry.lastDrawnValue))
      orient(elements.root, route, isHidden);
    entry.lastDrawnValue = routeDistance;
    if (isHidden) return;
    elements.trail.setAttribute('transform', stretchedTo(route, routeDistance));
    elements.glyph.setAttribute('transform', movedTo(route, routeDistance));
    const labelDistance = message.labelPlacement && clampLabelDistance(message.labelPlacement, routeDistance);
    const showsLabel =
      labelDistance !== null && !entry.isLabelCovered && Math.abs(labelDistance - routeDistance) <= MAX_LABEL_LAG;
    const labelTransform = showsLabel ? movedTo(route, labelDistance) : 'scale(0)';
    elements.label?.setAttribute('transform', labelTransform);
    const button = keyboardButtons.get(id);
    if (button) button.style.transform = positionOn(route, routeDistance);
  }

  function positionOf({ route, ...flight }: AnimatedMessage): Point | null {
    const isHidden = live.playhead < flight.sentAt || live.playhead >= flight.deliverAt;
    return isHidden ? null : pointOnRoute(route, distanceTraveled({ route, ...flight }, live.playhead));
  }

  /** Hides labels that another message or label is passing over. While paused, labels are already placed clear of messages. */
  function hideCoveredLabels(): void {
    const entries = [...messageEntries.values()];
    const labeledEntries = entries.filter(({ message }) => message.labelPlacement);
    const places =
      labeledEntries.length === 0 ? [] : entries.map((entry) => ({ entry, at: positionOf(entry.message) }));
    const shownBoxes: Box[] = [];
    for (const entry of labeledEntries) {
      const { message } = entry;
      const labelPoint = pointOnRoute(
        message.route,
        clampLabelDistance(message.labelPlacement!, distanceTraveled(message, live.playhead)),
      );
      const box = messageLabelBox(labelPoint, message.labelPlacement!, message.labelWidth);
      const isOver = (at: Point | null) => at !== null && distanceToBox(at, box) < GLYPH_RADIUS;
      const covered =
        live.playing &&
        (places.some((other) => other.entry !== entry && isOver(other.at)) ||
          shownBoxes.some((other) => boxesOverlap(box, other)));
      if (!covered && positionOf(message)) shownBoxes.push(box);
      if (covered === entry.isLabelCovered) continue;
      entry.isLabelCovered = covered;
      entry.lastDrawnValue = Number.NaN;
    }
  }

  function drawTimer(server: number, entry: TimerEntry): void {
    const setAt = live.timers[2 * (server - 1)] ?? Number.NaN;
    const deadline = live.timers[2 * (server - 1) + 1] ?? Number.NaN;
    // `live.timers` holds two numbers per server, starting with S1: the time the timer was set, and its deadline.
    // Without a running timer they are NaN and the ring keeps its last value, so a paused server's ring appears frozen.
    if (Number.isNaN(setAt)) return;
    const isVisible = !live.playing || live.speed <= maxTimerSpeed(timers.size);
    const fractionLeft = fixedFractions
      ? (fixedFractions.get(server) ?? 0)
      : timerFractionLeft(setAt, deadline, live.playhead);
    const percentLeft = isVisible ? 100 * fractionLeft : 0;
    if (Math.abs(percentLeft - entry.lastDrawnValue) < MIN_CHANGE) return;
    entry.lastDrawnValue = percentLeft;
    entry.rest?.setAttribute('stroke-dashoffset', (100 - percentLeft).toFixed(1));
    entry.last?.setAttribute('stroke-dashoffset', percentLeft >= 20 ? '20' : (20 - percentLeft).toFixed(1));
  }

  return {
    addMessage(id, message, elements) {
      const entry = { message, elements, lastDrawnValue: Number.NaN, isLabelCovered: false };
      messageEntries.set(id, entry);
      drawMessage(id, entry);
    },
    removeMessage: (id) => void messageEntries.delete(id),
    setMessageButton(id, element) {
      if (!element) return void keyboardButtons.delete(id);
      keyboardButtons.set(id, element);
      const entry = messageEntries.get(id);
      if (!entry) return;
      entry.lastDrawnValue = Number.NaN;
      drawMessage(id, entry);
    },
    setTimerArc(server, arc, element) {
      const entry: TimerEntry = timers.get(server) ?? { rest: null, last: null, lastDrawnValue: Number.NaN };
      entry[arc] = element;
      entry.lastDrawnValue = Number.NaN;
      if (!entry.rest && !entry.last) return void timers.delete(server);
      timers.set(server, entry);
      drawTimer(server, entry);
    },
    setFixedTimers(next) {
      fixedFractions = next;
      for (const [server, entry] of timers) drawTimer(server, entry);
    },
    drawFrame() {
      hideCoveredLabels();
      for (const [id, entry] of messageEntries) drawMessage(id, entry);
      for (const [server, entry] of timers) drawTimer(server, entry);
      return live.playing;
    },
    messagePosition(id) {
      const flight = messageEntries.get(id)?.message;
      return flight ? positionOf(flight) : null;
    },
  };
}

const clampLabelDistance = ({ minDistance, maxDistance }: MessageLabelPlacement, routeDistance: number): number =>
  Math.min(maxDistance, Math.max(minDistance, routeDistance));

const movedTo = (route: MessageRoute, routeDistance: number): string =>
  `translate(${routeDistance.toFixed(1)} ${route.curve ? routeOffsetAt(route, routeDistance).toFixed(1) : 0})`;

/**
 * Returns the transform that stretches a unit line, or y = x² from 0 to 1, over the part of the route traveled so far.
 */
function stretchedTo(route: MessageRoute, traveled: number): string {
  // After a transform that cannot be inverted, such as a scale of 0, WebKit never draws a non-scaling stroke again.
  const routeDistance = Math.max(SHORTEST_TRAIL, traveled);
  if (!route.curve) return `scale(${routeDistance.toFixed(1)} 1)`;
  const tangentOffset = (4 * route.curve.height * routeDistance) / route.curve.span;
  return `matrix(${routeDistance.toFixed(1)} ${tangentOffset.toFixed(2)} 0 ${(routeOffsetAt(route, routeDistance) - tangentOffset).toPrecision(6)} 0 0)`;
}

function orient(root: SVGGElement, { from, angle }: MessageRoute, isHidden: boolean): void {
  const degrees = ((angle * 180) / Math.PI).toFixed(2);
  root.setAttribute(
    'transform',
    isHidden ? 'scale(0)' : `translate(${from.x.toFixed(1)} ${from.y.toFixed(1)}) rotate(${degrees})`,
  );
}

function positionOn(route: MessageRoute, routeDistance: number): string {
  const { x, y } = pointOnRoute(route, routeDistance);
  return `translate(${x.toFixed(1)}px, ${y.toFixed(1)}px)`;
}

const NO_ARGUMENTS = {};
const fetchTimerFractions = async (): Promise<ReadonlyMap<number, number> | null> => {
  const choices = await actions.fetchNextEventChoices();
  return (
    choices &&
    new Map(
      choices.flatMap(({ subject }) => (subject.kind === 'timer' ? [[subject.server, subject.fractionRemaining]] : [])),
    )
  );
};

/** With the manual clock, freezes the timer rings so that they show the order in which the timers would expire. */
export function useManualTimers(animator: StageAnimator): void {
  const { isManualClock } = useStoreFields('isManualClock');
  const fixedFractions = useWorkerQuery(fetchTimerFractions, isManualClock ? NO_ARGUMENTS : null);
  useEffect(
    () => animator.setFixedTimers(isManualClock ? (fixedFractions ?? null) : null),
    [isManualClock, fixedFractions, animator],
  );
}
