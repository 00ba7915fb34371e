/** Finds a position for the selection's action buttons that is near the selection and covers nothing important. */
import { sum } from 'd3';
import { placeButtons } from '../../../geometry/stage/button-placement.ts';
import type { LabelSlot } from '../../../geometry/stage/server-labels.ts';
import { PARTITION_BAND_WIDTH, STOP_SIGN_RADIUS } from '../../../geometry/stage/partition.ts';
import {
  pointBetween,
  boxesOverlap,
  boxContains,
  distanceBetweenBoxes,
  distanceToBox,
  boxCenter,
  segmentIntersectsBox,
  type Box,
  type Point,
} from '../../../geometry/plane.ts';
import { SERVER_CLEARANCE_RADII } from '../../../geometry/stage/ring.ts';
import { pointOnRoute } from '../../../geometry/stage/routes.ts';
import type { MessageInFlight } from '../../../store/index.ts';
import type { StageLayout } from '../layout/arrangement.ts';
import { routeBetween } from '../layout/message-routes.ts';
import type { StageTarget } from './targets.ts';

/** The gap between the buttons and around them. All distances in this file are in pixels. */
const GAP = 6;
/** The space that a labeled message needs on each side of its route. */
const LABELED_MESSAGE_CLEARANCE = 30;
/** The buttons must be at least this much closer to their own server than to any other. */
const MIN_EXTRA_DISTANCE = 24;
/** The clearance for a message glyph on each side of its route. */
const MESSAGE_CLEARANCE = 22;
/** The penalty for covering a link, as an equivalent distance. */
const LINK_PENALTY = 60;
/** The width of the selection's name, which precedes the buttons in the toolbar row. */
const NAME_WIDTH = { server: 28, client: 36, message: 50, link: 56 };

interface PlacementContext {
  readonly stageLayout: StageLayout;
  /** The selected message, if any. */
  readonly message: MessageInFlight | undefined;
  /** Areas that other buttons already occupy. */
  readonly otherButtonBoxes: readonly Box[];
  /** All messages while paused. It is null during playback, when every possible route must stay clear. */
  readonly pausedMessages: readonly MessageInFlight[] | null;
}

/** A button's size without its shortcut hint. `hintWidth` is the width that the hint adds. */
export interface ActionButtonSize {
  readonly width: number;
  readonly height: number;
  readonly hintWidth: number;
}

/** The box that the buttons wrap in, and their alignment. 'foot' means a single row next to the main toolbar. */
export interface ActionsPlacement extends Box {
  readonly anchor: LabelSlot['anchor'] | 'foot';
  /** Whether there is room for the shortcut hints. */
  readonly showsHints: boolean;
  /** How many of the buttons fit, counting from the first. */
  readonly visibleButtonCount: number;
}
/** If fewer buttons than this fit, none are shown. */
const MIN_BUTTONS = 3;

/** Returns null if there is no free space. */
export function placeActions(
  target: StageTarget,
  buttons: readonly ActionButtonSize[],
  placement: PlacementContext,
): ActionsPlacement | null {
  const withHints = buttons.map(({ width, height, hintWidth }) => ({ width: width + hintWidth, height }));
  const toPlacement = (showsHints: boolean, count: number, place: ButtonArea | null) =>
    place && { ...place, showsHints, visibleButtonCount: count };
  const buttonCount = buttons.length;
  const placeFewer = (count: number): ActionsPlacement | null => {
    if (count < MIN_BUTTONS) return null;
    const firstButtons = buttons.slice(0, count);
    return (
      toPlacement(
        false,
        count,
        placeAtTarget(target, firstButtons, placement) ?? placeInToolbarRow(target, firstButtons, placement),
      ) ?? placeFewer(count - 1)
    );
  };
  // Drop the shortcut hints first, and then the last buttons. The Inspect tab still has every action.
  return (
    toPlacement(true, buttonCount, placeAtTarget(target, withHints, placement)) ??
    toPlacement(false, buttonCount, placeAtTarget(target, buttons, placement)) ??
    toPlacement(true, buttonCount, placeInToolbarRow(target, withHints, placement)) ??
    toPlacement(false, buttonCount, placeInToolbarRow(target, buttons, placement)) ??
    placeFewer(buttonCount - 1)
  );
}

type ButtonArea = Omit<ActionsPlacement, 'showsHints' | 'visibleButtonCount'>;
type Size = Omit<ActionButtonSize, 'hintWidth'>;

function placeAtTarget(target: StageTarget, buttons: readonly Size[], placement: PlacementContext): ButtonArea | null {
  const { stageLayout, otherButtonBoxes } = placement;
  const { frame, positions, ring, occupiedBoxes, partitionBand, links, clients } = stageLayout;
  const serverPositions = positions.slice(1);
  const serverPosition = target.kind === 'server' ? positions[target.server] : undefined;
  const line = serverPosition ? null : lineOf(target, placement);
  const anchorBoxes = serverPosition ? anchorBoxesOf(target, stageLayout) : line ? [midpointAnchor(line)] : [];
  const bounds: Box = { left: GAP, top: GAP, right: frame.right - GAP, bottom: frame.bottom - GAP };
  const boxes = [...occupiedBoxes, ...otherButtonBoxes];
  // A server's buttons avoid all possible routes, so that they don't move whenever a message is sent.
  const lines =
    placement.pausedMessages && !serverPosition
      ? placement.pausedMessages.flatMap((message) => lineOfMessage(message, stageLayout) ?? [])
      : [...links, ...clients.flatMap(({ nameBox }) => serverPositions.map((b) => ({ a: boxCenter(nameBox), b })))];
  // A stop sign marks a cut link that doesn't cross the partition band.
  const stopSigns = links.flatMap(({ stopSign }) => stopSign ?? []);
  const otherServerBoxes = serverPosition ? boxesOfOtherServers(target, stageLayout) : [];
  const placementInputFor = (ownerBox: Box) => ({
    buttons,
    gap: GAP,
    isFree: (box: Box) =>
      boxContains(bounds, box) &&
      !boxes.some((other) => boxesOverlap(box, other)) &&
      serverPositions.every((p) => distanceToBox(p, box) >= ring.serverRadius * SERVER_CLEARANCE_RADII) &&
      stopSigns.every((p) => distanceToBox(p, box) > STOP_SIGN_RADIUS + GAP) &&
      !(partitionBand && segmentIntersectsBox(partitionBand.a, partitionBand.b, box, PARTITION_BAND_WIDTH / 2 + GAP)) &&
      !(line && segmentIntersectsBox(...line, box, LABELED_MESSAGE_CLEARANCE)) &&
      // Buttons that are too close to another server would seem to belong to that server.
      !otherServerBoxes.some(
        (other) => distanceBetweenBoxes(other, box) < distanceBetweenBoxes(ownerBox, box) + MIN_EXTRA_DISTANCE,
      ) &&
      !lines.some(({ a, b }) => segmentIntersectsBox(a, b, box, MESSAGE_CLEARANCE)),
    penalty: (box: Box) => LINK_PENALTY * links.filter(({ a, b }) => segmentIntersectsBox(a, b, box)).length,
  });
  for (const anchorBox of anchorBoxes) {
    const box = placeButtons({ ...anchorBox, ...placementInputFor(anchorBox.ownerBox) });
    if (box) return { ...box, anchor: anchorBox.anchor };
  }
  return null;
}

/**
 * Places the buttons in one row next to the main toolbar, after the selection's name. Returns null if they don't fit.
 */
function placeInToolbarRow(
  target: StageTarget,
  buttons: readonly Size[],
  { stageLayout: { toolbarSpace, partitionBand }, otherButtonBoxes }: PlacementContext,
): ButtonArea | null {
  if (!toolbarSpace) return null;
  const width = NAME_WIDTH[target.kind] + sum(buttons, (button) => button.width + GAP);
  const box = { ...toolbarSpace, right: toolbarSpace.left + width };
  const isFree =
    box.right <= toolbarSpace.right &&
    !otherButtonBoxes.some((other) => boxesOverlap(box, other)) &&
    !(partitionBand && segmentIntersectsBox(partitionBand.a, partitionBand.b, box, PARTITION_BAND_WIDTH / 2));
  return isFree ? { ...box, anchor: 'foot' } : null;
}

interface AnchorBox {
  readonly ownerBox: Box;
  readonly anchor: LabelSlot['anchor'];
}

/** Returns the label and icon boxes of all other servers. */
const boxesOfOtherServers = (target: StageTarget, stageLayout: StageLayout): Box[] =>
  stageLayout.positions.flatMap((_, server) =>
    server === 0 || (target.kind === 'server' && server === target.server)
      ? []
      : anchorBoxesOf({ kind: 'server', server }, stageLayout).map(({ ownerBox }) => ownerBox),
  );

/** Returns the boxes to place a server's buttons next to, best first: its label, and then its icon. */
function anchorBoxesOf(target: StageTarget, { positions, labelSlots, ring }: StageLayout): AnchorBox[] {
  // In a large cluster, messages can cross any part of the view.
  if (target.kind !== 'server' || ring.mode !== 'ring') return [];
  const slot = labelSlots[target.server];
  const { x, y } = positions[target.server]!;
  const reach = ring.serverRadius * SERVER_CLEARANCE_RADII;
  const iconAnchor: AnchorBox = {
    ownerBox: { left: x - reach, right: x + reach, top: y - reach, bottom: y + reach },
    anchor: 'middle',
  };
  return slot && slot.lineCount > 0 ? [{ ownerBox: slot, anchor: slot.anchor }, iconAnchor] : [iconAnchor];
}

function lineOf(target: StageTarget, { stageLayout, message }: PlacementContext): [Point, Point] | null {
  if (target.kind === 'link') {
    const [a, b] = [stageLayout.positions[target.from], stageLayout.positions[target.to]];
    return a && b ? [a, b] : null;
  }
  const route = message && lineOfMessage(message, stageLayout);
  return route ? [route.a, route.b] : null;
}

function lineOfMessage(message: MessageInFlight, stageLayout: StageLayout) {
  const route = routeBetween(message, stageLayout);
  return route && { a: route.from, b: pointOnRoute(route, route.length) };
}

function midpointAnchor([a, b]: readonly [Point, Point]): AnchorBox {
  const { x, y } = pointBetween(a, b, 0.5);
  return { ownerBox: { left: x, right: x, top: y, bottom: y }, anchor: 'middle' };
}
