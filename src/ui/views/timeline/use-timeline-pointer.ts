/** What a pointer, the wheel and fingers mean on the timeline. */
import { least } from 'd3';
import { type PointerEvent, type RefObject, useEffect, useRef } from 'react';
import { timelineStrokeAt } from '../../geometry/timeline/hit-testing.ts';
import { timeAt } from '../../geometry/timeline/viewport.ts';
import type { TimeScale } from '../../geometry/timeline/window.ts';
import type { Micros } from '../../../sim/state/types.ts';
import { actions, type Bookmark } from '../../store/index.ts';
import { pointerPositionIn } from '../../components/pointer-position.ts';
import { getTimelineOrigin, panTimeline, getTimelineReach, getTimeAtX } from '../../store/viewports/timeline.ts';
import { timelineRowY } from '../../components/timeline/tile-layers.tsx';
import { commitsOf, marksOf, snapshotsOf } from '../../components/timeline/tiles.ts';
import type { TimelineLayerProps } from './overlays.tsx';

/** A pointer that moves further than this is no click. */
const SLACK = 4;
/** Two fingers zoom by one step when their distance has changed by this factor. */
const PINCH = 1.5;

interface Gesture {
  readonly x: number;
  readonly y: number;
  /** What a drag does; null until it is one. */
  drags: 'scrub' | 'pan' | null;
  lastX: number;
}

/**
 * A pointer on the plot: a click is the caller's, a drag scrubs through what is known. Where nothing has happened yet
 * it slides the window instead, and two fingers zoom.
 */
export function useTimelinePointer(
  time: TimeScale,
  acts: { readonly click: (x: number, y: number) => void; readonly zoom: (by: 1 | -1, x: number) => void },
) {
  const gesture = useRef<Gesture | null>(null);
  const fingers = useRef(new Map<number, number>());
  const pinch = useRef(0);
  const end = (event: PointerEvent) => {
    fingers.current.delete(event.pointerId);
    gesture.current = null;
  };
  return {
    onPointerDown(event: PointerEvent) {
      if (event.button !== 0) return;
      const { x, y } = pointerPositionIn(event);
      if (event.pointerType === 'touch') fingers.current.set(event.pointerId, x);
      if (fingers.current.size === 2) {
        gesture.current = null;
        pinch.current = span(fingers.current);
      } else gesture.current = { x, y, drags: null, lastX: x };
    },
    onPointerMove(event: PointerEvent) {
      const { x, y } = pointerPositionIn(event);
      if (fingers.current.has(event.pointerId)) fingers.current.set(event.pointerId, x);
      if (fingers.current.size === 2) {
        const wide = span(fingers.current);
        const ratio = wide / Math.max(1, pinch.current);
        if (ratio < PINCH && ratio > 1 / PINCH) return;
        pinch.current = wide;
        return acts.zoom(ratio > 1 ? -1 : 1, x);
      }
      const now = gesture.current;
      if (!now) return;
      if (now.drags === null) {
        const [across, down] = [Math.abs(x - now.x), Math.abs(y - now.y)];
        if (across < SLACK || across < down) return;
        event.currentTarget.setPointerCapture(event.pointerId);
        const at = timeAt(now.x, getTimelineOrigin(time), time);
        now.drags = at < 0 || at > getTimelineReach().end + SLACK / time.scale ? 'pan' : 'scrub';
      }
      if (now.drags === 'pan') panTimeline(now.lastX - x, time);
      else actions.seek(getTimeAtX(x, time));
      now.lastX = x;
    },
    onPointerUp(event: PointerEvent) {
      const now = gesture.current;
      end(event);
      if (now?.drags !== null) return;
      const { x, y } = pointerPositionIn(event);
      acts.click(x, y);
    },
    onPointerCancel: end,
  };
}

function span(fingers: ReadonlyMap<number, number>): number {
  const [a = 0, b = 0] = fingers.values();
  return Math.abs(a - b);
}

/** A click within so many pixels of a mark means the mark. */
const NEAR = 12;

interface Clicked extends Omit<TimelineLayerProps, 'base'> {
  readonly at: Micros;
  /** Below the top of the first row; negative in the header. */
  readonly y: number;
  readonly bookmarks: readonly Bookmark[];
}

/** Everything on the timeline leads to its moment, and is selected when it has a name. */
export function seekToClicked({ at, y, tiles, ids, row, scale, bookmarks }: Clicked): void {
  const away = (time: Micros) => Math.abs(time - at) * scale;
  const nearest = <T>(things: readonly T[], timeOf: (thing: T) => Micros): T | undefined =>
    least(
      things.filter((thing) => away(timeOf(thing)) < NEAR),
      (thing) => away(timeOf(thing)),
    );
  const server = ids[Math.floor(y / row)];
  const onRow = [...marksOf(tiles), ...tiles.flatMap(snapshotsOf)].filter((it) => it.server === server);
  const marks = y < 0 ? marksOf(tiles) : onRow;
  const mark = nearest(marks, (it) => it.at);
  const bookmark = y < 0 ? nearest(bookmarks, ({ moment }) => moment.now) : undefined;
  if (bookmark && (!mark || away(bookmark.moment.now) < away(mark.at))) return actions.goToBookmark(bookmark.id);
  if (mark) return actions.seekEvent(mark.event);
  // Flags of commits stand below the middle of their row; the bar itself means the time.
  const below = server !== undefined && y > timelineRowY(ids, row, server)!;
  const commits = below ? commitsOf(tiles).filter((it) => it.server === server) : [];
  const commit = nearest(commits, (it) => it.at);
  if (commit) return actions.seekEvent(commit.event);
  const strokes = tiles.flatMap((tile) => tile.timeline.messages);
  const hit = timelineStrokeAt(
    strokes,
    { x: at * scale, y },
    (time) => time * scale,
    (id) => timelineRowY(ids, row, id),
    scale,
  );
  if (!hit) return actions.seek(Math.min(at, getTimelineReach().end));
  const { id, sentBy, endedBy } = hit.stroke;
  const event = endedBy >= 0 && hit.share > 0.5 ? endedBy : sentBy;
  if (endedBy < 0 && getTimelineReach().now >= getTimelineReach().end) actions.select({ kind: 'message', message: id });
  else actions.seekEvent(event);
}

/** Pixels of wheel that make one step. */
const NOTCH = 40;

interface WheelActs {
  /** In or out by one step, about x pixels from the left edge of the element. Ctrl with the wheel is also what a pinch on a touch pad sends. */
  zoom(by: 1 | -1, x: number): void;
  pan(pixels: number): void;
  /** Over the heads of the rows. */
  rows(by: 1 | -1): void;
}

/** The wheel over an element whose first `head` pixels are the heads of its rows. */
export function useTimelineWheel(element: RefObject<HTMLElement | null>, head: number, acts: WheelActs): void {
  const latest = useRef({ head, acts });
  useEffect(() => {
    latest.current = { head, acts };
  });
  useEffect(() => {
    const target = element.current;
    if (!target) return;
    let rest = 0;
    const onWheel = (event: WheelEvent) => {
      // Neither shall the page zoom, nor the browser go back a page.
      event.preventDefault();
      const { head, acts } = latest.current;
      const { clientX, clientY } = event;
      const { x } = pointerPositionIn({ clientX, clientY, currentTarget: target });
      if (!event.ctrlKey && x >= head) return acts.pan(event.deltaX + event.deltaY);
      rest += event.deltaY;
      if (Math.abs(rest) < NOTCH) return;
      const by = rest > 0 ? 1 : -1;
      rest = 0;
      if (event.ctrlKey) acts.zoom(by, x);
      else acts.rows(by);
    };
    target.addEventListener('wheel', onWheel, { passive: false });
    return () => target.removeEventListener('wheel', onWheel);
  }, [element]);
}

/** A finger that moves up or down over the rows scrolls them, one row for each row's height. */
export function useRowDrag(row: number, onStep: (by: number) => void) {
  const from = useRef<number | null>(null);
  const end = () => {
    from.current = null;
  };
  return {
    onPointerDown(event: PointerEvent) {
      from.current = event.pointerType === 'touch' ? event.clientY : null;
    },
    onPointerMove(event: PointerEvent) {
      if (from.current === null) return;
      const by = Math.trunc((from.current - event.clientY) / row);
      if (by === 0) return;
      from.current -= by * row;
      onStep(by);
    },
    onPointerUp: end,
    onPointerCancel: end,
  };
}
