/**
 * Groups network faults, so that each group gets one Heal button. A partition is one group, as are a client's cut
 * links. Every other faulty link is its own group.
 *
 * A stop sign is the mark on a cut link, and the partition band is the strip that separates a partition's sides.
 */
import { greatest, groups } from 'd3';
import { STOP_SIGN_RADIUS } from '../../../geometry/cluster/partition.ts';
import {
  boxAround,
  boxesOverlap,
  boxContains,
  distanceToBox,
  boxCenter,
  segmentIntersectsBox,
  type Box,
  type Point,
} from '../../../geometry/plane.ts';
import { SERVER_CLEARANCE_RADII } from '../../../geometry/cluster/ring.ts';
import type { NetworkState } from '../../../store/index.ts';
import { CLIENT_ENDPOINT } from '../../../geometry/server-ids.ts';
import type { ClusterViewLayout } from '../layout/cluster-layout.ts';
import type { LinkFaultArrow } from '../network/link-fault-arrows.ts';

type LinkEnds = readonly [number, number];

export interface FaultGroup {
  /** The affected links. For a client, each pair is the client id and a server id. */
  readonly links: readonly LinkEnds[];
  readonly kind: 'partition' | 'link' | 'degraded' | 'client';
  /** Whether this is the only fault in the network. */
  readonly isOnlyFault: boolean;
  /** The position of the Heal button. */
  readonly buttonBox: Box;
}

/** More buttons than this would hide the cluster. A selected link still has its own Heal button. */
const MAX_LINK_BUTTONS = 6;
const GAP = 4;
/** More distance from the servers than this doesn't make a position better. */
const AMPLE_CLEARANCE = 40;
/** Covering a link costs as much as this many pixels of clearance. */
const CROSSED_LINK_COST = 50;
const DISTANCES_FROM_FAULT = [GAP, 24, 44, 64];

interface Size {
  readonly width: number;
  readonly height: number;
}

/** Returns the groups that have room for a Heal button of the given size. */
export function groupFaults(
  network: Pick<NetworkState, 'cuts' | 'sides'>,
  clusterLayout: ClusterViewLayout,
  size: Size,
  linkFaults: readonly LinkFaultArrow[] = [],
): FaultGroup[] {
  const { cuts, sides } = network;
  // A link that is cut in both directions counts once.
  const cutLinks = cuts.filter(([a, b]) => a < b || !cuts.some(([c, d]) => c === b && d === a));
  const sideOf = (id: number) => sides.findIndex((members) => members.includes(id));
  const partitionLinks = cutLinks.filter(([a, b]) => sideOf(a) !== sideOf(b));
  const otherCutLinks = cutLinks.filter((pair) => !partitionLinks.includes(pair));
  const faultGroups: FaultGroup[] = [];
  const bestButtonBox = (places: readonly Point[]) =>
    bestPosition(
      places,
      size,
      clusterLayout,
      faultGroups.map(({ buttonBox }) => buttonBox),
    );
  /**
   * Moves away from the faults' labels or stop signs until there is room, because a client's links start in a crowded
   * corner.
   */
  const bestButtonBoxNear = (faultBoxes: readonly Box[]) =>
    DISTANCES_FROM_FAULT.map((gap) => bestButtonBox(faultBoxes.flatMap((box) => positionsAround(box, size, gap)))).find(
      Boolean,
    );
  const add = (kind: FaultGroup['kind'], affectedLinks: readonly LinkEnds[], buttonBox: Box | undefined) => {
    if (buttonBox)
      faultGroups.push({
        links: affectedLinks,
        kind,
        isOnlyFault: affectedLinks.length === cutLinks.length + linkFaults.length,
        buttonBox,
      });
  };
  if (partitionLinks.length > 0) {
    const { bandHealButton } = clusterLayout;
    const buttonBox = bandHealButton
      ? boxAround(boxCenter(bandHealButton), size)
      : bestButtonBox(partitionLinks.flatMap((pair) => positionsAtLink(pair, clusterLayout, size)));
    add('partition', partitionLinks, buttonBox);
  }
  if (otherCutLinks.length <= MAX_LINK_BUTTONS)
    for (const pair of otherCutLinks) add('link', [pair], bestButtonBox(positionsAtLink(pair, clusterLayout, size)));
  const degradedLinks = linkFaults.filter(({ from }) => from !== CLIENT_ENDPOINT);
  for (const { from, to, box } of degradedLinks.slice(0, MAX_LINK_BUTTONS))
    add('degraded', [[from, to]], bestButtonBoxNear([box]));
  const cutsByClient = groups(
    linkFaults.filter(({ from }) => from === CLIENT_ENDPOINT),
    ({ client }) => client,
  );
  for (const [client, links] of cutsByClient.slice(0, MAX_LINK_BUTTONS)) {
    add(
      'client',
      links.map(({ to }) => [client, to]),
      bestButtonBoxNear(links.map(({ box }) => box)),
    );
  }
  return faultGroups;
}

/** Returns candidate positions next to a link's stop sign that don't cover it. */
function positionsAtLink([a, b]: LinkEnds, { links }: ClusterViewLayout, size: Size): Point[] {
  const stop = links.find(({ from, to }) => (from === a && to === b) || (from === b && to === a))?.stopSign;
  if (!stop) return [];
  const { x, y } = stop;
  return positionsAround(
    {
      left: x - STOP_SIGN_RADIUS,
      right: x + STOP_SIGN_RADIUS,
      top: y - STOP_SIGN_RADIUS,
      bottom: y + STOP_SIGN_RADIUS,
    },
    size,
  );
}

function positionsAround(box: Box, { width, height }: Size, gap = GAP): Point[] {
  const { x, y } = boxCenter(box);
  const [offsetX, offsetY] = [width / 2 + box.right - x + gap, height / 2 + box.bottom - y + gap];
  return [
    { x: x + offsetX, y },
    { x: x - offsetX, y },
    { x, y: y + offsetY },
    { x, y: y - offsetY },
  ];
}

/** Picks the position that is farthest from servers and crosses the fewest links, without covering text or stop signs. */
function bestPosition(
  centers: readonly Point[],
  size: Size,
  clusterLayout: ClusterViewLayout,
  otherButtons: readonly Box[],
) {
  const { frame, positions, ring, occupiedBoxes, links } = clusterLayout;
  // `positions` is indexed by server id, so its first item is unused.
  const serverCenters = positions.slice(1);
  const boxes = centers.map((center) => boxAround(center, size));
  const freeBoxes = boxes.filter(
    (box) =>
      boxContains(frame, box) &&
      [...occupiedBoxes, ...otherButtons].every((other) => !boxesOverlap(box, other)) &&
      links.every(({ stopSign }) => !stopSign || distanceToBox(stopSign, box) > STOP_SIGN_RADIUS) &&
      serverCenters.every((p) => distanceToBox(p, box) > ring.serverRadius * SERVER_CLEARANCE_RADII * 0.9),
  );
  return greatest(freeBoxes, (box) => {
    const clearance = Math.min(AMPLE_CLEARANCE, ...serverCenters.map((p) => distanceToBox(p, box)));
    return clearance - CROSSED_LINK_COST * links.filter(({ a, b }) => segmentIntersectsBox(a, b, box, GAP)).length;
  });
}
