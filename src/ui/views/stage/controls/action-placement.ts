/** Where the buttons of the selection stand: beside its words or its line, and on nothing that says something. */
import { sum } from 'd3';
import { placeButtons } from '../../../geometry/stage/button-placement.ts';
import type { LabelSlot } from '../../../geometry/stage/server-labels.ts';
import { BAND_WIDTH, STOP_RADIUS } from '../../../geometry/stage/partition.ts';
import {
  pointBetween,
  boxesOverlap,
  boxContains,
  distanceBetweenBoxes,
  distanceToBox,
  boxCenter,
  segmentMeetsBox,
  type Box,
  type Point,
} from '../../../geometry/plane.ts';
import { TOKEN_CLEARANCE_RADII } from '../../../geometry/stage/ring.ts';
import { pointOnRoute } from '../../../geometry/stage/routes.ts';
import type { MessageInFlight } from '../../../store/index.ts';
import type { Arrangement } from '../layout/arrangement.ts';
import { routeBetween } from '../layout/message-routes.ts';
import type { StageTarget } from './targets.ts';

/** Between the buttons, and between them and all else. */
const GAP = 6;
/** A message with its words takes so much on either side of its line. */
const LANE = 30;
/** So much farther than their own server is any other. */
const APART = 24;
/** Half a message, beside the line on which it flies. */
const MESSAGE = 22;
/** What a covered line is worth in pixels of the way. */
const LINE = 60;
/** Of what is selected, in front of buttons that stand far from it. */
const NAME = { server: 28, client: 36, message: 50, link: 56 };

interface Around {
  readonly arrangement: Arrangement;
  /** The selected one. */
  readonly message: MessageInFlight | undefined;
  /** What else stands on the stage. */
  readonly taken: readonly Box[];
  /** All messages while they stand still; null: they fly, and none of their lines may be covered. */
  readonly resting: readonly MessageInFlight[] | null;
}

/** A button without the cap of its key, and what that adds to its width. */
export interface ActionButtonSize {
  readonly width: number;
  readonly height: number;
  readonly cap: number;
}

/** Where the buttons wrap, and how they are lined up; at the foot they stand beside the tools, in one row. */
export interface ActionsPlacement extends Box {
  readonly anchor: LabelSlot['anchor'] | 'foot';
  /** There is room for their keys. */
  readonly caps: boolean;
  /** So many of them, from the first. */
  readonly count: number;
}
/** Fewer would not be worth a look. */
const LEAST = 3;

/** Null where nothing is free. */
export function placeActions(
  thing: StageTarget,
  buttons: readonly ActionButtonSize[],
  around: Around,
): ActionsPlacement | null {
  const whole = buttons.map(({ width, height, cap }) => ({ width: width + cap, height }));
  const shown = (caps: boolean, count: number, place: Place | null) => place && { ...place, caps, count };
  const all = buttons.length;
  const fewer = (count: number): ActionsPlacement | null => {
    if (count < LEAST) return null;
    const first = buttons.slice(0, count);
    return (
      shown(false, count, placeAtTarget(thing, first, around) ?? placeAtFoot(thing, first, around)) ?? fewer(count - 1)
    );
  };
  // Their keys are the first to go, then the last of them: Inspect has all.
  return (
    shown(true, all, placeAtTarget(thing, whole, around)) ??
    shown(false, all, placeAtTarget(thing, buttons, around)) ??
    shown(true, all, placeAtFoot(thing, whole, around)) ??
    shown(false, all, placeAtFoot(thing, buttons, around)) ??
    fewer(all - 1)
  );
}

type Place = Omit<ActionsPlacement, 'caps' | 'count'>;
type Size = Omit<ActionButtonSize, 'cap'>;

function placeAtTarget(thing: StageTarget, buttons: readonly Size[], around: Around): Place | null {
  const { arrangement, taken } = around;
  const { frame, positions, ring, texts, band, links, clients } = arrangement;
  const tokens = positions.slice(1);
  const own = thing.kind === 'server' ? positions[thing.server] : undefined;
  const line = own ? null : lineOf(thing, around);
  const homes = own ? homesOf(thing, arrangement) : line ? [pointOf(line)] : [];
  const room: Box = { left: GAP, top: GAP, right: frame.right - GAP, bottom: frame.bottom - GAP };
  const boxes = [...texts, ...taken];
  // The buttons of a server do not give way to each message: they keep off all lines from the first.
  const lines =
    around.resting && !own
      ? around.resting.flatMap((message) => lineOfMessage(message, arrangement) ?? [])
      : [...links, ...clients.flatMap(({ token }) => tokens.map((b) => ({ a: boxCenter(token), b })))];
  const stops = links.flatMap(({ stop }) => stop ?? []);
  const others = own ? homesOfOthers(thing, arrangement) : [];
  const problemOf = (home: Box) => ({
    buttons,
    gap: GAP,
    isFree: (box: Box) =>
      boxContains(room, box) &&
      !boxes.some((other) => boxesOverlap(box, other)) &&
      tokens.every((p) => distanceToBox(p, box) >= ring.radius * TOKEN_CLEARANCE_RADII) &&
      stops.every((p) => distanceToBox(p, box) > STOP_RADIUS + GAP) &&
      !(band && segmentMeetsBox(band.a, band.b, box, BAND_WIDTH / 2 + GAP)) &&
      !(line && segmentMeetsBox(...line, box, LANE)) &&
      // As near to another server they would be read as its own.
      !others.some((other) => distanceBetweenBoxes(other, box) < distanceBetweenBoxes(home, box) + APART) &&
      !lines.some(({ a, b }) => segmentMeetsBox(a, b, box, MESSAGE)),
    burden: (box: Box) => LINE * links.filter(({ a, b }) => segmentMeetsBox(a, b, box)).length,
  });
  for (const home of homes) {
    const box = placeButtons({ ...home, ...problemOf(home.home) });
    if (box) return { ...box, anchor: home.anchor };
  }
  return null;
}

/** In one row beside the tools, with the name of what they belong to; null where that is taken too. */
function placeAtFoot(
  thing: StageTarget,
  buttons: readonly Size[],
  { arrangement: { foot, band }, taken }: Around,
): Place | null {
  if (!foot) return null;
  const width = NAME[thing.kind] + sum(buttons, (button) => button.width + GAP);
  const box = { ...foot, right: foot.left + width };
  const isFree =
    box.right <= foot.right &&
    !taken.some((other) => boxesOverlap(box, other)) &&
    !(band && segmentMeetsBox(band.a, band.b, box, BAND_WIDTH / 2));
  return isFree ? { ...box, anchor: 'foot' } : null;
}

interface Home {
  readonly home: Box;
  readonly anchor: LabelSlot['anchor'];
}

/** Labels and tokens of all others. */
const homesOfOthers = (thing: StageTarget, arrangement: Arrangement): Box[] =>
  arrangement.positions.flatMap((_, server) =>
    server === 0 || (thing.kind === 'server' && server === thing.server)
      ? []
      : homesOf({ kind: 'server', server }, arrangement).map(({ home }) => home),
  );

/** The label of a server; where that leaves no room or is not there, its token. */
function homesOf(thing: StageTarget, { positions, slots, ring }: Arrangement): Home[] {
  // Among more servers messages fly everywhere.
  if (thing.kind !== 'server' || ring.mode !== 'ring') return [];
  const slot = slots[thing.server];
  const { x, y } = positions[thing.server]!;
  const reach = ring.radius * TOKEN_CLEARANCE_RADII;
  const token: Home = {
    home: { left: x - reach, right: x + reach, top: y - reach, bottom: y + reach },
    anchor: 'middle',
  };
  return slot && slot.lines > 0 ? [{ home: slot, anchor: slot.anchor }, token] : [token];
}

function lineOf(thing: StageTarget, { arrangement, message }: Around): [Point, Point] | null {
  if (thing.kind === 'link') {
    const [a, b] = [arrangement.positions[thing.from], arrangement.positions[thing.to]];
    return a && b ? [a, b] : null;
  }
  const way = message && lineOfMessage(message, arrangement);
  return way ? [way.a, way.b] : null;
}

function lineOfMessage(message: MessageInFlight, arrangement: Arrangement) {
  const way = routeBetween(message, arrangement);
  return way && { a: way.from, b: pointOnRoute(way, way.length) };
}

function pointOf([a, b]: readonly [Point, Point]): Home {
  const { x, y } = pointBetween(a, b, 0.5);
  return { home: { left: x, right: x, top: y, bottom: y }, anchor: 'middle' };
}
