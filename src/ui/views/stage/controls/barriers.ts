/**
 * Groups network faults into "barriers", each of which gets one Heal button. A partition is one barrier, as are a
 * client's cut links. Every other faulty link is its own barrier.
 */
import { greatest, groups, range } from 'd3';
import { STOP_RADIUS } from '../../../geometry/stage/partition.ts';
import {
  pointBetween,
  boxesOverlap,
  boxContains,
  distanceToBox,
  boxCenter,
  segmentMeetsBox,
  type Box,
  type Point,
} from '../../../geometry/plane.ts';
import { TOKEN_CLEARANCE_RADII } from '../../../geometry/stage/ring.ts';
import type { NetworkState } from '../../../store/index.ts';
import type { Arrangement } from '../layout/arrangement.ts';
import type { LinkFaultArrow } from '../network/link-fault-arrows.ts';

type Pair = readonly [number, number];

export interface Barrier {
  /** The affected links. For a client, each pair is the client id and a server id. */
  readonly cuts: readonly Pair[];
  readonly kind: 'partition' | 'link' | 'degraded' | 'client';
  /** Whether this is the only fault in the network. */
  readonly isOnlyFault: boolean;
  /** The position of the Heal button. */
  readonly box: Box;
}

/** More buttons than this would hide the cluster. A selected link still has its own Heal button. */
const MAX_LINK_BUTTONS = 6;
const GAP = 4;

interface Size {
  readonly width: number;
  readonly height: number;
}

/** Returns the barriers that have room for a Heal button of the given size. */
export function barriersOf(
  network: Pick<NetworkState, 'cuts' | 'sides'>,
  arrangement: Arrangement,
  size: Size,
  linkFaults: readonly LinkFaultArrow[] = [],
): Barrier[] {
  const { cuts, sides } = network;
  const pairs = cuts.filter(([a, b]) => a < b || !cuts.some(([c, d]) => c === b && d === a));
  const sideOf = (id: number) => sides.findIndex((members) => members.includes(id));
  const partitionLinks = pairs.filter(([a, b]) => sideOf(a) !== sideOf(b));
  const otherCutLinks = pairs.filter((pair) => !partitionLinks.includes(pair));
  const barriers: Barrier[] = [];
  const add = (kind: Barrier['kind'], affectedLinks: readonly Pair[], places: readonly Point[]) => {
    const taken = barriers.map(({ box }) => box);
    const box = bestPosition(places, size, arrangement, taken);
    if (box)
      barriers.push({
        cuts: affectedLinks,
        kind,
        isOnlyFault: affectedLinks.length === pairs.length + linkFaults.length,
        box,
      });
  };
  if (partitionLinks.length > 0) add('partition', partitionLinks, placesOnPartition(partitionLinks, arrangement, size));
  if (otherCutLinks.length <= MAX_LINK_BUTTONS)
    for (const pair of otherCutLinks) add('link', [pair], placesAtLink(pair, arrangement, size));
  // Faults between servers have the client id 0. They are flaky or slow links.
  const degradedLinks = linkFaults.filter(({ client }) => client === 0);
  for (const { from, to, box } of degradedLinks.slice(0, MAX_LINK_BUTTONS))
    add('degraded', [[from, to]], placesAround(box, size));
  const cutsByClient = groups(
    linkFaults.filter(({ client }) => client !== 0),
    ({ client }) => client,
  );
  for (const [client, links] of cutsByClient.slice(0, MAX_LINK_BUTTONS)) {
    add(
      'client',
      links.map(({ to }) => [client, to]),
      links.flatMap(({ box }) => placesAround(box, size)),
    );
  }
  return barriers;
}

/** Returns candidate positions along the partition band or, without a band, next to the links' stop signs. */
function placesOnPartition(pairs: readonly Pair[], arrangement: Arrangement, size: Size): Point[] {
  const { band } = arrangement;
  return band
    ? range(0.04, 0.97, 0.02).map((fraction) => pointBetween(band.a, band.b, fraction))
    : pairs.flatMap((pair) => placesAtLink(pair, arrangement, size));
}

/** Returns candidate positions next to a link's stop sign that don't cover it. */
function placesAtLink([a, b]: Pair, { links }: Arrangement, size: Size): Point[] {
  const stop = links.find(({ from, to }) => (from === a && to === b) || (from === b && to === a))?.stop;
  if (!stop) return [];
  const { x, y } = stop;
  return placesAround(
    { left: x - STOP_RADIUS, right: x + STOP_RADIUS, top: y - STOP_RADIUS, bottom: y + STOP_RADIUS },
    size,
  );
}

function placesAround(box: Box, { width, height }: Size): Point[] {
  const { x, y } = boxCenter(box);
  const [offsetX, offsetY] = [width / 2 + box.right - x + GAP, height / 2 + box.bottom - y + GAP];
  return [
    { x: x + offsetX, y },
    { x: x - offsetX, y },
    { x, y: y + offsetY },
    { x, y: y - offsetY },
  ];
}

/**
 * Picks the position that is farthest from servers and crosses the fewest links, without covering text or stop signs.
 */
function bestPosition(
  centers: readonly Point[],
  { width, height }: Size,
  arrangement: Arrangement,
  taken: readonly Box[],
) {
  const { frame, positions, ring, occupiedBoxes, links } = arrangement;
  const boxes = centers.map(({ x, y }) => ({
    left: x - width / 2,
    right: x + width / 2,
    top: y - height / 2,
    bottom: y + height / 2,
  }));
  const freeBoxes = boxes.filter(
    (box) =>
      boxContains(frame, box) &&
      [...occupiedBoxes, ...taken].every((other) => !boxesOverlap(box, other)) &&
      links.every(({ stop }) => !stop || distanceToBox(stop, box) > STOP_RADIUS) &&
      positions.slice(1).every((p) => distanceToBox(p, box) > ring.radius * TOKEN_CLEARANCE_RADII * 0.9),
  );
  return greatest(freeBoxes, (box) => {
    const clearance = Math.min(40, ...positions.slice(1).map((p) => distanceToBox(p, box)));
    return clearance - 50 * links.filter(({ a, b }) => segmentMeetsBox(a, b, box, GAP)).length;
  });
}
