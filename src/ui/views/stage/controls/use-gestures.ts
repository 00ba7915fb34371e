/** What the pointer means on the stage: select, act, drag a token, draw a lasso, cut links, open a menu (design §5.1). */
import { useRef, useState, type MouseEvent, type PointerEvent, type TouchEvent } from 'react';
import { pointerPositionIn } from '../../../components/pointer-position.ts';
import { useStoreFields } from '../../../hooks/use-store-fields.ts';
import { targetsAt } from '../../../geometry/stage/hit-testing.ts';
import { distance, type Point } from '../../../geometry/plane.ts';
import { type DrawnPartition, linksCrossed, partitionFromGesture } from '../../../geometry/stage/tool-gestures.ts';
import { actions } from '../../../store/index.ts';
import type { Arrangement } from '../layout/arrangement.ts';
import type { StageContent } from '../Scene.tsx';
import { isSelected, targetFromKey, type StageTarget } from './targets.ts';
import { stageText } from '../text.ts';

interface GestureInput extends StageContent {
  readonly onMove: (server: number, to: Point) => void;
  readonly onAct: (thing: StageTarget, at: Point) => void;
  /** A double click on nothing: everyone back to their place. */
  readonly onFit: () => void;
  readonly onMenu: (thing: StageTarget, at: Point) => void;
  /** A server was clicked with the tool Members in hand. */
  readonly onTurn: (server: number) => void;
  /** Why an act was refused; '' when it was not. */
  readonly say: (sentence: string) => void;
}

/** A press that stays within so many pixels is a click. */
const STILL = 5;
const LONG_PRESS = 500;
const MOUSE_SLACK = 24;
const TOUCH_SLACK = 46;

const NO_SIDE: DrawnPartition = { outline: [], servers: [] };
const NO_LINKS: Arrangement['links'] = [];

interface Press {
  readonly start: Point;
  readonly id: number;
  readonly drawing: 'partition' | 'cut' | null;
  readonly server: number;
  readonly grip: Point;
  moved: boolean;
  timer: number;
}

export function useGestures(input: GestureInput) {
  const [stroke, setStroke] = useState<readonly Point[]>([]);
  const [drawing, setDrawing] = useState<'partition' | 'cut' | null>(null);
  const press = useRef<Press | null>(null);
  /** The click that follows a drag, a stroke or a long press is none. */
  const spent = useRef(false);
  const lastClick = useRef<{ at: Point; thing: StageTarget | null }>({ at: { x: -99, y: -99 }, thing: null });
  const { arrangement, messages, selection, movers } = input;
  const { tool } = useStoreFields('tool');
  const { positions, ring, links } = arrangement;

  const under = (at: Point, { nativeEvent }: MouseEvent): StageTarget[] => {
    const slack = (nativeEvent as globalThis.PointerEvent).pointerType === 'touch' ? TOUCH_SLACK : MOUSE_SLACK;
    return targetsAt(at, {
      servers: positions.slice(1).map((p, i) => ({ id: i + 1, at: p })),
      radius: ring.radius,
      clients: arrangement.clients,
      // Where messages stand is known to the animation layer, and asked of it when a pointer comes.
      messages: messages.flatMap(({ id, deliverAt }) => {
        const place = movers.place(id);
        return place ? [{ id, at: place, deliverAt }] : [];
      }),
      links,
      slack: Math.min(slack, Math.max(8, ring.radius)),
    });
  };
  const choose = (thing: StageTarget | null) => {
    actions.dismissHint();
    if (tool === 'members' && thing?.kind === 'server') input.onTurn(thing.server);
    else actions.select(thing ?? { kind: 'none' });
  };
  const ownThing = (event: MouseEvent): StageTarget | null =>
    event.target instanceof HTMLElement ? targetFromKey(event.target.dataset['thing']) : null;

  const { frame } = arrangement;
  const { outline, servers: caught } =
    drawing === 'partition' ? partitionFromGesture(stroke, { positions, radius: ring.radius, frame }) : NO_SIDE;
  const ways = links.map((link) => ({ id: link, from: link.a, to: link.b }));
  const crossed = drawing === 'cut' ? linksCrossed(stroke, ways) : NO_LINKS;

  const end = () => {
    if (press.current) clearTimeout(press.current.timer);
    press.current = null;
    setStroke([]);
    setDrawing(null);
  };

  const handlers = {
    onPointerDown(event: PointerEvent<HTMLElement>) {
      if (event.isPrimary) spent.current = false;
      if (event.button !== 0 || !event.isPrimary || isControl(event)) return;
      const at = pointerPositionIn(event);
      const first = under(at, event)[0] ?? null;
      const server = first?.kind === 'server' ? first.server : 0;
      const position = positions[server] ?? at;
      const mode = event.shiftKey ? 'partition' : tool === 'select' || tool === 'members' ? null : tool;
      const { clientX, clientY } = event;
      press.current = {
        start: at,
        id: event.pointerId,
        drawing: mode,
        server,
        grip: { x: position.x - at.x, y: position.y - at.y },
        moved: false,
        timer:
          event.pointerType === 'mouse' || !first
            ? 0
            : window.setTimeout(() => {
                spent.current = true;
                end();
                input.onMenu(first, { x: clientX, y: clientY });
              }, LONG_PRESS),
      };
    },
    onPointerMove(event: PointerEvent<HTMLElement>) {
      const held = press.current;
      if (held?.id !== event.pointerId) return;
      const at = pointerPositionIn(event);
      if (!held.moved && distance(held.start, at) < STILL) return;
      if (!held.moved) {
        held.moved = true;
        clearTimeout(held.timer);
        event.currentTarget.setPointerCapture(held.id);
        if (held.drawing) setDrawing(held.drawing);
      }
      if (held.drawing) setStroke((before) => [...(before.length === 0 ? [held.start] : before), at]);
      else if (held.server > 0)
        input.onMove(held.server, within({ x: at.x + held.grip.x, y: at.y + held.grip.y }, arrangement));
    },
    onPointerUp(event: PointerEvent<HTMLElement>) {
      const held = press.current;
      if (held?.id !== event.pointerId) return;
      if (held.moved) {
        spent.current = true;
        if (held.drawing && caught.length + crossed.length === 0) input.say(stageText.nothingDrawn[held.drawing]);
        else if (held.drawing === 'partition') {
          const outside = positions.map((_, id) => id).filter((id) => id > 0 && !caught.includes(id));
          void actions.command('partition', { sides: [caught, outside] }).then((refusal) => {
            // Another one would replace it: next one looks at what comes of it.
            if (refusal === '') actions.setTool('select');
            input.say(refusal);
          });
        } else if (held.drawing === 'cut') void cutAll(crossed).then(input.say);
      }
      end();
    },
    onPointerCancel: end,
    // A long menu opens under the finger: lifting it must not click an item.
    onTouchEnd(event: TouchEvent<HTMLElement>) {
      if (spent.current && event.cancelable) event.preventDefault();
      spent.current = false;
    },
    onClick(event: MouseEvent<HTMLElement>) {
      if (spent.current || isControl(event)) return void (spent.current = false);
      const at = pointerPositionIn(event);
      const things = under(at, event);
      // A key or assistive technology presses the button itself.
      const own = ownThing(event);
      if (event.detail === 0 && own) return choose(own);
      if (event.detail > 1) return;
      const again = distance(at, lastClick.current.at) < STILL;
      const chosen = things.findIndex((thing) => isSelected(thing, selection));
      const overlapping = things.filter(({ kind }) => kind === 'message');
      const next =
        again && chosen >= 0 && things[chosen]!.kind === 'message'
          ? overlapping[(chosen + 1) % overlapping.length]
          : things[0];
      lastClick.current = { at, thing: next ?? null };
      choose(next ?? null);
    },
    onDoubleClick(event: MouseEvent<HTMLElement>) {
      // Two quick choices are no crash.
      if (isControl(event) || tool === 'members') return;
      const { thing } = lastClick.current;
      const target = thing ?? under(pointerPositionIn(event), event)[0];
      if (target) input.onAct(target, pointerPositionIn(event));
      else input.onFit();
    },
    onContextMenu(event: MouseEvent<HTMLElement>) {
      if (isControl(event)) return;
      event.preventDefault();
      // The mouse means what lies under it; a key means the button that has the focus.
      const byMouse = event.nativeEvent.isTrusted && event.button === 2;
      const target = (byMouse ? null : ownThing(event)) ?? under(pointerPositionIn(event), event)[0] ?? null;
      if (!target || spent.current) return;
      actions.dismissHint();
      actions.select(target);
      input.onMenu(target, { x: event.clientX, y: event.clientY });
    },
  };
  return { handlers, stroke, outline, drawing, caught, crossed };
}

/** One command for each link; the last refusal is told. */
async function cutAll(links: Arrangement['links']): Promise<string> {
  let refusal = '';
  for (const { from, to } of links) refusal = (await actions.command('cut', { a: from, b: to })) || refusal;
  return refusal;
}

/** The tools lie on the stage but are not of it; what happens on a menu React hands up, though it lies elsewhere. */
function isControl({ target, currentTarget }: MouseEvent): boolean {
  return target instanceof Element && (!currentTarget.contains(target) || target.closest('[data-control]') !== null);
}

/** A token cannot leave the stage. */
function within(p: Point, { frame, ring }: Arrangement): Point {
  const margin = ring.radius * 1.7;
  return {
    x: Math.min(Math.max(p.x, frame.left + margin), frame.right - margin),
    y: Math.min(Math.max(p.y, frame.top + margin), frame.bottom - margin),
  };
}
