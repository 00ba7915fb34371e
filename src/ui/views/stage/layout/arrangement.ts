/** Everything about the stage that has a place: computed anew when servers, cuts or the size change, never per frame. */
import { isOnSide, placeCaptions } from '../../../geometry/stage/captions.ts';
import { type ClientPlacement, isFreeForClient, placeClient } from '../../../geometry/stage/client-placement.ts';
import { type ClientListLayout, layOutClientList } from '../../../geometry/stage/client-list.ts';
import { hullSpine } from '../../../geometry/stage/hulls.ts';
import { placeServerLabels, type LabelSlot } from '../../../geometry/stage/server-labels.ts';
import { BAND_WIDTH, separatingBand, type PartitionBand } from '../../../geometry/stage/partition.ts';
import { boxesOverlap, distanceToBox, type Box, type Point } from '../../../geometry/plane.ts';
import { layOutRing, TOKEN_CLEARANCE_RADII, type RingLayout } from '../../../geometry/stage/ring.ts';
import { linkShapes } from './link-shapes.ts';

export interface ArrangementInput {
  readonly width: number;
  readonly height: number;
  readonly size: number;
  readonly cuts: readonly (readonly [number, number])[];
  readonly sides: readonly (readonly number[])[];
  /** Servers that the user has dragged elsewhere, by id. */
  readonly moved: ReadonlyMap<number, Point>;
  /** From 10 servers on only some have words. */
  readonly labelled: readonly number[];
  /** Groups that are outlined, and whether each has a caption with its count. */
  readonly groups?: readonly (readonly number[])[];
  readonly counted?: boolean;
  /** In the corner of the stage so many chips say which rules and options servers follow. */
  readonly chips?: number;
  /** So many clients take their places. */
  readonly clients?: number;
  /** Even a single one goes by its number, and needs room for what it is told. */
  readonly numbered?: boolean;
  /** In front of a class: neither tools nor what runs stand on it. */
  readonly presentation?: boolean;
  /** On a phone the tool Partition has a button of its own on the stage. */
  readonly hasButton?: boolean;
  /** A tool is in hand: on a phone words give way to how it works. */
  readonly drawing?: boolean;
  /** The card of the tool Members stands above the other tools. */
  readonly hasCard?: boolean;
}

export interface LinkShape {
  readonly from: number;
  readonly to: number;
  readonly a: Point;
  readonly b: Point;
  /** crossing: cut by the band; oneWay: `from` cannot reach `to`, but the other way works. */
  readonly state: 'open' | 'crossing' | 'cut' | 'oneWay';
  /** Of a cut link without a band. */
  readonly stop: Point | null;
}

export interface Arrangement {
  readonly frame: Box;
  readonly compact: boolean;
  readonly ring: RingLayout;
  readonly positions: readonly Point[];
  /** Servers with a wide timer ring: around a diamond, and around the crown of a leader that has a timer. */
  readonly wide: readonly number[];
  readonly slots: readonly LabelSlot[];
  /** A lone writer is left out where nothing is free for it. */
  readonly clients: readonly ClientPlacement[];
  /** Where words stand: of servers, of sides, of the run, of the tools, and the clients. */
  readonly texts: readonly Box[];
  /** What is free of the row of the tools; null where they do not stand on the stage. */
  readonly foot: Box | null;
  /** The button of the tool Partition on a phone. */
  readonly button: Box | null;
  readonly band: PartitionBand | null;
  readonly captions: readonly (Box | null)[];
  /** The same for groups of members. */
  readonly groupCaptions: readonly (Box | null)[];
  /** By side: its caption found no corner on that side. */
  readonly astray: readonly boolean[];
  readonly links: readonly LinkShape[];
  /** By server id: the letter of its side, '' when there are no sides or the band tells them apart. */
  readonly letters: readonly string[];
  /** Font scale of labels. */
  readonly scale: number;
}

const NO_GROUPS: readonly never[] = [];
/** A narrower stage is a phone's. */
const COMPACT = 600;
const TOOLS_HEIGHT = 58;
const CARD_HEIGHT = 46;
/** Its buttons are as high as a finger wants them. */
const TOUCHED_CARD = 54;
const CARD_WIDTH = 760;
/** Where the last of them ends; the figures behind them give way. */
const TOOLS_END = 436;
const TOOL = 38;
const MARGIN = 14;
/** On a phone roles stand above and below the tokens. */
const LABELS_BELOW = 26;
const BUTTON = { width: 92, height: 44 };
/** A chip below what runs. */
const CHIP = 38;
/** A title and two lines; on a phone a short title. */
const CAPTION = { width: 236, height: 60 };
const SHORT_CAPTION = { width: 116, height: 20 };
/** With more servers a line for each pair would be a grey disc. */
const MOST_LINKED = 9;

/** Radii of timer rings, in those of the token. */
export const timerRingRadius = (isWide: boolean): number => (isWide ? 1.62 : 1.3);
/** From there to where messages begin and end. */
const EDGE = 0.2;

/** How far a server keeps messages off, in pixels. */
export const serverClearance = ({ ring, wide }: Pick<Arrangement, 'ring' | 'wide'>, id: number): number =>
  ring.radius * (timerRingRadius(wide.includes(id)) + EDGE);

/** How far the outline of a group is from the middle of its servers, in radii of a token. */
export const MAX_HULL_RADIUS = 1.65;

export const sideLetter = (side: number): string => String.fromCharCode(65 + side);

/** A lone writer takes a free place beside the ring. Numbered clients stand in a list, beyond the end of any partition. */
export function arrangeStage(input: ArrangementInput): Arrangement {
  const { width, height, clients = 0, numbered = false, hasCard = false } = input;
  if (clients === 0 || (clients === 1 && !numbered)) return arrangeAround(input, clientAtRest(input));
  const compact = width < COMPACT;
  const frame: Box = { left: 0, top: 0, right: width, bottom: height };
  // On a phone the card of the tool Members lies where the list would.
  if (compact && hasCard) return arrangeAround({ ...input, clients: 0 }, null);
  return arrangeAround(input, null, layOutClientList(clients, frame, compact));
}

/** The ring and all around it. `home`: the place that is kept for a lone writer. */
function arrangeAround(input: ArrangementInput, home: ClientPlacement | null, list?: ClientListLayout): Arrangement {
  const {
    width,
    height,
    size,
    sides,
    moved,
    groups = NO_GROUPS,
    counted = false,
    chips = 0,
    presentation = false,
    hasButton = false,
    drawing = false,
    hasCard = false,
  } = input;
  const frame: Box = { left: 0, top: 0, right: width, bottom: height };
  const compact = width < COMPACT;
  const { places: listed = [], rest = frame } = list ?? {};
  const isBare = compact || presentation;
  const cardHeight = compact && !presentation ? TOUCHED_CARD : CARD_HEIGHT;
  const toolsHeight = (isBare ? 0 : TOOLS_HEIGHT) + (hasCard ? cardHeight : 0);
  const ring = layOutRing(size, { ...rest, bottom: rest.bottom - toolsHeight - (compact ? LABELS_BELOW : 0) });
  const positions = ring.positions.map((p, id) => moved.get(id) ?? p);
  const tokens = positions.slice(1);
  const { radius } = ring;
  const pointsOf = (side: readonly number[]) => side.flatMap((id) => positions[id] ?? []);

  const band =
    sides.length === 2 && ring.mode === 'ring'
      ? separatingBand(pointsOf(sides[0]!), pointsOf(sides[1]!), radius * 1.4 + BAND_WIDTH / 2, rest)
      : null;

  const button = compact && hasButton && !hasCard ? placeButton(ring, tokens, rest) : null;
  const tools = { left: 20, top: height - toolsHeight, right: hasCard ? CARD_WIDTH : 600, bottom: height - MARGIN };
  const fixed: Box[] = [
    ...listed,
    ...(button ? [button] : []),
    ...(isBare ? [] : [{ left: 20, top: 14, right: 260, bottom: 60 + chips * CHIP }]),
    ...(toolsHeight > 0 ? [{ ...tools, right: Math.min(width - 20, tools.right) }] : []),
  ];
  const kept = home ? [...fixed, home] : fixed;
  const captioned = counted ? [...sides, ...groups] : sides;
  const captionsClearOf = (obstacles: readonly Box[]) =>
    placeCaptions({
      sides: sides.map(pointsOf),
      groups: counted ? groups.map(pointsOf) : [],
      tokens,
      reach: radius * TOKEN_CLEARANCE_RADII,
      // A list that reaches into the corners moves them inwards.
      frame: compact || listed.some(({ top }) => top < MARGIN + CAPTION.height) ? rest : frame,
      obstacles,
      band,
      compact,
      ...(compact ? SHORT_CAPTION : CAPTION),
    });
  const silent = compact && drawing;
  const clear = silent ? captioned.map(() => null) : captionsClearOf(kept);
  // What a side can do is worth more than that a client stays where it is.
  const captions = home && !silent && clear.includes(null) ? captionsClearOf(fixed) : clear;
  const obstacles = [...fixed, ...captions.filter((box) => box !== null)];
  const scale = compact ? 0.82 : 1;
  const everyone = ring.mode === 'ring' ? tokens.map((_, i) => i + 1) : ring.mode === 'tokens' ? input.labelled : [];
  const ids = silent ? [] : everyone;
  const stays = home !== null && isFreeForClient({ ring, tokens, frame, texts: obstacles, band, compact }, home);
  const reserved = stays ? [...obstacles, home] : obstacles;
  const fences = groups.map((ids) => spineOf(positions, ids, ring.centre)).flat();
  // Letters do not fill their line.
  const fenceReach = MAX_HULL_RADIUS * radius - 4;
  const offLinks = compact;
  const slots = placeServerLabels({
    ...ring,
    positions,
    ids,
    frame,
    obstacles: reserved,
    fences,
    fenceReach,
    band,
    scale,
    offLinks,
  });
  const said = [...slots.filter(({ lines }) => lines > 0), ...obstacles];
  const free = () => placeClient({ ring, tokens, frame, texts: said, band, compact });
  const client = input.clients === 1 && !list ? (stays ? home : free()) : null;
  const clients = client ? [client] : listed;
  const texts = client ? [...said, client] : said;
  const foot = !compact && !presentation ? freeOfFoot(frame, texts) : null;
  const links = size > MOST_LINKED ? [] : linkShapes(input, positions, texts, band, radius);
  const letters = positions.map((_, id) => {
    const side = band ? -1 : sides.findIndex((members) => members.includes(id));
    return side < 0 ? '' : sideLetter(side);
  });
  const astray = sides.map(pointsOf).map((own, i) => {
    const others = tokens.filter((p) => !own.includes(p));
    return captions[i] !== null && !isOnSide(captions[i]!, own, others, band);
  });
  return {
    frame,
    compact,
    ring,
    positions,
    wide: [],
    slots,
    clients,
    texts,
    foot,
    button,
    band,
    captions: captions.slice(0, sides.length),
    groupCaptions: captions.slice(sides.length),
    astray,
    links,
    letters,
    scale,
  };
}

function spineOf(positions: readonly Point[], ids: readonly number[], centre: Point) {
  const members = ids.flatMap((id) => positions[id] ?? []);
  const strangers = positions.slice(1).filter((p) => !members.includes(p));
  return hullSpine({ members, strangers, centre });
}

/** At the foot of a phone's stage, between two servers or beside the lowest one. */
function placeButton({ radius }: RingLayout, tokens: readonly Point[], { right, bottom }: Box): Box | null {
  const { width, height } = BUTTON;
  const lefts = [(right - width) / 2, right - width - 4, 4];
  const boxes = lefts.map((left) => ({ left, right: left + width, top: bottom - height - 4, bottom: bottom - 4 }));
  return boxes.find((box) => tokens.every((p) => distanceToBox(p, box) >= radius * TOKEN_CLEARANCE_RADII)) ?? null;
}

/** From the tools to the next words. */
function freeOfFoot({ right, bottom }: Box, texts: readonly Box[]): Box {
  const row = { left: TOOLS_END, top: bottom - MARGIN - TOOL, right: right - MARGIN, bottom: bottom - MARGIN };
  const next = texts.filter((text) => text.left > TOOLS_END && boxesOverlap(text, row)).map(({ left }) => left);
  return { ...row, right: Math.min(row.right, ...next) };
}

/** Of the stage that was arranged last: it is asked for again with every cut, and with every step of a drag. */
let atRest: { readonly stage: string; readonly client: ClientPlacement | null } = { stage: '', client: null };

/**
 * Where the client stands, or would, while nothing is cut, moved or said: words and captions keep clear of it, so that it
 * does not jump. Null when this is so now.
 */
function clientAtRest(input: ArrangementInput): ClientPlacement | null {
  const { width, height, size, cuts, moved, labelled, chips, presentation, hasButton } = input;
  if (cuts.length + moved.size + labelled.length === 0) return null;
  const stage = [width, height, size, chips, presentation, hasButton].join();
  if (atRest.stage !== stage) {
    const quiet = {
      ...input,
      cuts: [],
      sides: [],
      groups: [],
      moved: new Map(),
      labelled: [],
      clients: 1,
      drawing: false,
    };
    atRest = { stage, client: arrangeAround(quiet, null).clients[0] ?? null };
  }
  return atRest.client;
}
