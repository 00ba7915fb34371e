/**
 * Computes the layout of the cluster view. It runs when the servers, the cuts or the size change, never on every frame.
 */
import { isOnSide, placeCaptions } from '../../../geometry/stage/captions.ts';
import { type ClientPlacement, isFreeForClient, placeClient } from '../../../geometry/stage/client-placement.ts';
import { type ClientListLayout, layOutClientList } from '../../../geometry/stage/client-list.ts';
import { outlineCenterline } from '../../../geometry/stage/hulls.ts';
import { placeServerLabels, type LabelSlot } from '../../../geometry/stage/server-labels.ts';
import { PARTITION_BAND_WIDTH, separatingBand, type PartitionBand } from '../../../geometry/stage/partition.ts';
import { boxesOverlap, distanceToBox, type Box, type Point } from '../../../geometry/plane.ts';
import { layOutRing, SERVER_CLEARANCE_RADII, type RingLayout } from '../../../geometry/stage/ring.ts';
import { linkShapes } from './link-shapes.ts';

export interface StageLayoutInput {
  readonly width: number;
  readonly height: number;
  /** The number of servers. */
  readonly size: number;
  readonly cuts: readonly (readonly [number, number])[];
  readonly sides: readonly (readonly number[])[];
  /** The positions of servers that the user has dragged, by id. */
  readonly draggedPositions: ReadonlyMap<number, Point>;
  /** The servers that get a label in a cluster of 10 or more. In smaller clusters, all of them do. */
  readonly labeledServers: readonly number[];
  /** The server groups to outline. `hasGroupCaptions` is whether each gets a caption with its count. */
  readonly groups?: readonly (readonly number[])[];
  readonly hasGroupCaptions?: boolean;
  /** The number of chips for disabled rules and options, which take up space at the top left. */
  readonly chipCount?: number;
  /** The number of clients to place. */
  readonly clientCount?: number;
  /** Whether clients are shown as C1, C2 and so on, with room for their status, even if there is only one. */
  readonly showsClientNumbers?: boolean;
  /** Whether this is the projector view, which has no toolbar or run caption. */
  readonly isPresentation?: boolean;
  /** Whether to leave room for the Partition button on a phone. */
  readonly hasPartitionButton?: boolean;
  /** Whether a drawing tool is active. On a phone, its instructions replace the labels and captions. */
  readonly isDrawing?: boolean;
  /** Whether to leave room for the membership card above the toolbar. */
  readonly hasMembershipCard?: boolean;
}

export interface LinkShape {
  readonly from: number;
  readonly to: number;
  readonly a: Point;
  readonly b: Point;
  /**
   * 'crossing' is a link cut by the partition band. 'oneWay' means that only the direction from `from` to `to` is cut.
   */
  readonly state: 'open' | 'crossing' | 'cut' | 'oneWay';
  /** The position of the stop sign, or null if the link works or crosses the partition band. */
  readonly stopSign: Point | null;
}

export interface StageLayout {
  readonly frame: Box;
  readonly compact: boolean;
  readonly ring: RingLayout;
  readonly positions: readonly Point[];
  /** The servers that need a wider timer ring: candidates, and leaders that have a timer. */
  readonly wideRingServers: readonly number[];
  /** The space for each server's label, indexed by id. */
  readonly labelSlots: readonly LabelSlot[];
  /** A single unnumbered client is omitted if there is no room for it. */
  readonly clients: readonly ClientPlacement[];
  /** The areas that labels, captions, the toolbar and clients occupy. */
  readonly occupiedBoxes: readonly Box[];
  /** The unused part of the toolbar row, or null if there is no toolbar. */
  readonly toolbarSpace: Box | null;
  /** The position of the Partition button on a phone. */
  readonly partitionButton: Box | null;
  /** The strip that is drawn between the two sides of a partition, or null if there is none. */
  readonly partitionBand: PartitionBand | null;
  readonly sideCaptions: readonly (Box | null)[];
  /** The caption of each outlined group, or null if it has no room. */
  readonly groupCaptions: readonly (Box | null)[];
  /** For each partition side, whether its caption had to be placed away from that side. */
  readonly captionIsOffSide: readonly boolean[];
  readonly links: readonly LinkShape[];
  /**
   * The letter of each server's partition side, indexed by id. It is '' without a partition, or if there is a band.
   */
  readonly sideLetters: readonly string[];
  /** The font scale of the labels. */
  readonly fontScale: number;
}

const NO_GROUPS: readonly never[] = [];
/** Below this width in pixels, the view uses the phone layout. */
const COMPACT_MAX_WIDTH = 600;
const TOOLS_HEIGHT = 58;
const CARD_HEIGHT = 46;
/** Taller on a phone, so that the card's buttons are large enough to tap. */
const TOUCH_CARD_HEIGHT = 54;
const CARD_WIDTH = 760;
/** The right edge of the last tool button. The network summary after it may be replaced. */
const TOOLS_END = 436;
const TOOL_HEIGHT = 38;
const MARGIN = 14;
/** Extra room on a phone, where labels are above and below the servers. */
const LABELS_BELOW = 26;
const BUTTON = { width: 92, height: 44 };
/** The height of one chip below the run caption. */
const CHIP_HEIGHT = 38;
/** Room for a title and two lines. On a phone, a caption has only a short title. */
const CAPTION = { width: 236, height: 60 };
const SHORT_CAPTION = { width: 116, height: 20 };
/** With more servers than this, links aren't drawn, because they would merge into a gray disc. */
const MAX_LINKED_SERVERS = 9;

/** Returns the radius of a timer ring, as a multiple of the server's radius. */
export const timerRingRadius = (isWide: boolean): number => (isWide ? 1.62 : 1.3);
/** The gap between the timer ring and the ends of message routes, as a multiple of the server's radius. */
const ROUTE_GAP = 0.2;

/** Returns the distance in pixels from a server's center to the ends of its message routes. */
export const serverClearance = (
  { ring, wideRingServers }: Pick<StageLayout, 'ring' | 'wideRingServers'>,
  id: number,
): number => ring.serverRadius * (timerRingRadius(wideRingServers.includes(id)) + ROUTE_GAP);

/** The largest distance from a server's center to its group's outline, as a multiple of the server's radius. */
export const MAX_OUTLINE_RADIUS = 1.65;

export const sideLetter = (side: number): string => String.fromCharCode(65 + side);

/**
 * Lays out the cluster view. A single unnumbered client goes in a free spot next to the ring. Numbered clients go in a
 * list that partition bands don't reach.
 */
export function layOutStage(input: StageLayoutInput): StageLayout {
  const { width, height, clientCount = 0, showsClientNumbers = false, hasMembershipCard = false } = input;
  if (clientCount === 0 || (clientCount === 1 && !showsClientNumbers))
    return layOutAroundClients(input, defaultClientPlacement(input));
  const compact = width < COMPACT_MAX_WIDTH;
  const frame: Box = { left: 0, top: 0, right: width, bottom: height };
  // On a phone, the membership card takes the place of the client list.
  if (compact && hasMembershipCard) return layOutAroundClients({ ...input, clientCount: 0 }, null);
  return layOutAroundClients(input, null, layOutClientList(clientCount, frame, compact));
}

/** Lays out the ring of servers and everything around it. `clientSpot` is reserved for a single client. */
function layOutAroundClients(
  input: StageLayoutInput,
  clientSpot: ClientPlacement | null,
  list?: ClientListLayout,
): StageLayout {
  const {
    width,
    height,
    size,
    sides,
    draggedPositions,
    groups = NO_GROUPS,
    hasGroupCaptions = false,
    chipCount = 0,
    isPresentation = false,
    hasPartitionButton = false,
    isDrawing = false,
    hasMembershipCard = false,
  } = input;
  const frame: Box = { left: 0, top: 0, right: width, bottom: height };
  const compact = width < COMPACT_MAX_WIDTH;
  const { placements: listedClients = [], serverArea: ringArea = frame } = list ?? {};
  const hidesToolbar = compact || isPresentation;
  const cardHeight = compact && !isPresentation ? TOUCH_CARD_HEIGHT : CARD_HEIGHT;
  const toolsHeight = (hidesToolbar ? 0 : TOOLS_HEIGHT) + (hasMembershipCard ? cardHeight : 0);
  const ring = layOutRing(size, { ...ringArea, bottom: ringArea.bottom - toolsHeight - (compact ? LABELS_BELOW : 0) });
  const positions = ring.positions.map((p, id) => draggedPositions.get(id) ?? p);
  const serverPositions = positions.slice(1);
  const { serverRadius } = ring;
  const pointsOf = (side: readonly number[]) => side.flatMap((id) => positions[id] ?? []);

  const partitionBand =
    sides.length === 2 && ring.mode === 'ring'
      ? separatingBand(
          pointsOf(sides[0]!),
          pointsOf(sides[1]!),
          serverRadius * 1.4 + PARTITION_BAND_WIDTH / 2,
          ringArea,
        )
      : null;

  const partitionButton =
    compact && hasPartitionButton && !hasMembershipCard ? placeButton(ring, serverPositions, ringArea) : null;
  const tools = {
    left: 20,
    top: height - toolsHeight,
    right: hasMembershipCard ? CARD_WIDTH : 600,
    bottom: height - MARGIN,
  };
  const fixedBoxes: Box[] = [
    ...listedClients,
    ...(partitionButton ? [partitionButton] : []),
    ...(hidesToolbar ? [] : [{ left: 20, top: 14, right: 260, bottom: 60 + chipCount * CHIP_HEIGHT }]),
    ...(toolsHeight > 0 ? [{ ...tools, right: Math.min(width - 20, tools.right) }] : []),
  ];
  const boxesWithClient = clientSpot ? [...fixedBoxes, clientSpot] : fixedBoxes;
  const captionedGroups = hasGroupCaptions ? [...sides, ...groups] : sides;
  const captionsClearOf = (obstacles: readonly Box[]) =>
    placeCaptions({
      sides: sides.map(pointsOf),
      groups: hasGroupCaptions ? groups.map(pointsOf) : [],
      serverPositions,
      serverClearanceRadius: serverRadius * SERVER_CLEARANCE_RADII,
      // If the client list reaches the corners, move the captions inward.
      frame: compact || listedClients.some(({ top }) => top < MARGIN + CAPTION.height) ? ringArea : frame,
      obstacles,
      partitionBand,
      compact,
      ...(compact ? SHORT_CAPTION : CAPTION),
    });
  const hidesText = compact && isDrawing;
  const captionsAroundClient = hidesText ? captionedGroups.map(() => null) : captionsClearOf(boxesWithClient);
  // The partition captions matter more than keeping the client in place.
  const captions =
    clientSpot && !hidesText && captionsAroundClient.includes(null)
      ? captionsClearOf(fixedBoxes)
      : captionsAroundClient;
  const obstacles = [...fixedBoxes, ...captions.filter((box) => box !== null)];
  const fontScale = compact ? 0.82 : 1;
  const labelCandidates =
    ring.mode === 'ring' ? serverPositions.map((_, i) => i + 1) : ring.mode === 'denseRing' ? input.labeledServers : [];
  const ids = hidesText ? [] : labelCandidates;
  const keepsClientSpot =
    clientSpot !== null &&
    isFreeForClient({ ring, serverPositions, frame, occupiedBoxes: obstacles, partitionBand, compact }, clientSpot);
  const reservedBoxes = keepsClientSpot ? [...obstacles, clientSpot] : obstacles;
  // The segments that the group outlines follow, which labels avoid.
  const outlineCenterlines = groups.map((ids) => centerlineOf(positions, ids, ring.center)).flat();
  // A label may overlap an outline slightly, because text doesn't fill its line box.
  const outlineRadius = MAX_OUTLINE_RADIUS * serverRadius - 4;
  // In a small view, messages would cover labels that are close to a link.
  const avoidsLinks = compact;
  const labelSlots = placeServerLabels({
    ...ring,
    positions,
    ids,
    frame,
    obstacles: reservedBoxes,
    outlineCenterlines,
    outlineRadius,
    partitionBand,
    fontScale,
    avoidsLinks,
  });
  const occupiedBoxes = [...labelSlots.filter(({ lineCount }) => lineCount > 0), ...obstacles];
  const findClientSpot = () => placeClient({ ring, serverPositions, frame, occupiedBoxes, partitionBand, compact });
  const client = input.clientCount === 1 && !list ? (keepsClientSpot ? clientSpot : findClientSpot()) : null;
  const clients = client ? [client] : listedClients;
  const allOccupiedBoxes = client ? [...occupiedBoxes, client] : occupiedBoxes;
  const toolbarSpace = !compact && !isPresentation ? freeToolbarSpace(frame, allOccupiedBoxes) : null;
  const links =
    size > MAX_LINKED_SERVERS ? [] : linkShapes(input, positions, allOccupiedBoxes, partitionBand, serverRadius);
  const sideLetters = positions.map((_, id) => {
    const side = partitionBand ? -1 : sides.findIndex((members) => members.includes(id));
    return side < 0 ? '' : sideLetter(side);
  });
  const captionIsOffSide = sides.map(pointsOf).map((sidePoints, i) => {
    const others = serverPositions.filter((p) => !sidePoints.includes(p));
    return captions[i] !== null && !isOnSide(captions[i]!, sidePoints, others, partitionBand);
  });
  return {
    frame,
    compact,
    ring,
    positions,
    wideRingServers: [],
    labelSlots,
    clients,
    occupiedBoxes: allOccupiedBoxes,
    toolbarSpace,
    partitionButton,
    partitionBand,
    sideCaptions: captions.slice(0, sides.length),
    groupCaptions: captions.slice(sides.length),
    captionIsOffSide,
    links,
    sideLetters,
    fontScale,
  };
}

function centerlineOf(positions: readonly Point[], ids: readonly number[], center: Point) {
  const members = ids.flatMap((id) => positions[id] ?? []);
  const nonMembers = positions.slice(1).filter((p) => !members.includes(p));
  return outlineCenterline({ members, nonMembers, center });
}

/**
 * Places the Partition button at the bottom of a phone's view, where it covers no server. Returns null if it can't.
 */
function placeButton(
  { serverRadius }: RingLayout,
  serverPositions: readonly Point[],
  { right, bottom }: Box,
): Box | null {
  const { width, height } = BUTTON;
  const lefts = [(right - width) / 2, right - width - 4, 4];
  const boxes = lefts.map((left) => ({ left, right: left + width, top: bottom - height - 4, bottom: bottom - 4 }));
  return (
    boxes.find((box) => serverPositions.every((p) => distanceToBox(p, box) >= serverRadius * SERVER_CLEARANCE_RADII)) ??
    null
  );
}

/** Returns the free part of the toolbar row, from the last tool to the next occupied box. */
function freeToolbarSpace({ right, bottom }: Box, allOccupiedBoxes: readonly Box[]): Box {
  const row = { left: TOOLS_END, top: bottom - MARGIN - TOOL_HEIGHT, right: right - MARGIN, bottom: bottom - MARGIN };
  const obstacleEdges = allOccupiedBoxes
    .filter((box) => box.left > TOOLS_END && boxesOverlap(box, row))
    .map(({ left }) => left);
  return { ...row, right: Math.min(row.right, ...obstacleEdges) };
}

/** Caches the result of `defaultClientPlacement`, which is needed again for every cut and every step of a drag. */
let defaultClientCache: { readonly key: string; readonly client: ClientPlacement | null } = {
  key: '',
  client: null,
};

/**
 * Returns the client's position in a view without cuts, dragged servers or extra labels. Reserving that spot keeps the
 * client from jumping. Returns null if the view is already in that state.
 */
function defaultClientPlacement(input: StageLayoutInput): ClientPlacement | null {
  const { width, height, size, cuts, draggedPositions, labeledServers, chipCount, isPresentation, hasPartitionButton } =
    input;
  if (cuts.length + draggedPositions.size + labeledServers.length === 0) return null;
  const key = [width, height, size, chipCount, isPresentation, hasPartitionButton].join();
  if (defaultClientCache.key !== key) {
    const undisturbedInput = {
      ...input,
      cuts: [],
      sides: [],
      groups: [],
      draggedPositions: new Map(),
      labeledServers: [],
      clientCount: 1,
      isDrawing: false,
    };
    defaultClientCache = { key, client: layOutAroundClients(undisturbedInput, null).clients[0] ?? null };
  }
  return defaultClientCache.client;
}
