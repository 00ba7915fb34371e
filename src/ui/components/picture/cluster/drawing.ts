/** Computes everything that the cluster picture draws: symbols, arrows, network faults and labels. */
import { greatest, groups } from 'd3';
import type { ServerId } from '../../../../raft/core/types.ts';
import type { SceneMessage } from '../../../../workers/simulation/scene/messages.ts';
import { type LabelRequest, type PlacedLabel, placeLabels } from '../../../geometry/picture/cluster/labels.ts';
import {
  CLIENT_SIZE,
  clientPosition,
  type ClusterLayout,
  layOutCluster,
} from '../../../geometry/picture/cluster/layout.ts';
import {
  type Disc,
  findRoute,
  pointOnRoute,
  pointsAlong,
  type Route,
  routeUpTo,
} from '../../../geometry/picture/cluster/routes.ts';
import { serverBox, TERM_BULLET_RADIUS, termBulletOffset } from '../../../geometry/picture/server.ts';
import { type Box, boxAround, distance, distanceToSegment, type Point, pointBetween } from '../../../geometry/plane.ts';
import type { PartitionBand } from '../../../geometry/stage/partition.ts';
import { colorTermOfMessage } from '../../../kit/term-colors.ts';
import { isServerInFocus } from '../parts/focus.ts';
import { MESSAGE_STATUS_LABELS, messageLines } from '../parts/message-text.ts';
import type { PictureViewProps } from '../types.ts';
import { type LinkFault, networkFaults } from './faults.ts';
import { clientLines, type ClusterLabelLine, roleLine, serverDetailLines } from './label-lines.ts';

export interface DrawnMessage {
  readonly message: SceneMessage;
  /** The way to the recipient, or to the place where the message was lost. */
  readonly route: Route;
}

export interface DrawnLinkFault extends LinkFault {
  readonly route: Route;
  /** Where the cross of a cut goes. */
  readonly mark: Point;
}

export interface ClusterDrawing {
  readonly layout: ClusterLayout;
  readonly clients: ReadonlyMap<number, Point>;
  readonly messages: readonly DrawnMessage[];
  readonly bands: readonly PartitionBand[];
  readonly linkFaults: readonly DrawnLinkFault[];
  /** `term` is the term whose color the label's lines may use. */
  readonly labels: readonly (PlacedLabel<ClusterLabelLine> & { readonly term: number })[];
}

type Request = LabelRequest<ClusterLabelLine> & { readonly term?: number };

/** A server or a client. */
interface Endpoint {
  readonly center: Point;
  readonly box: Box;
  readonly discs: readonly Disc[];
}

const CORNER_COUNT = 4;
/** The distance between arrows that connect the same two symbols. */
const LANE_WIDTH = 26;
/** Below this height, followers are labeled only if there is more to say about them. */
const MIN_HEIGHT_FOR_ALL_LABELS = 340;

export function drawCluster({ scene, width, height, hidesVerdicts }: PictureViewProps): ClusterDrawing {
  const clientIds = [
    ...new Set([...(scene.focus.clients ?? []), ...scene.messages.flatMap(({ client }) => client ?? [])]),
  ];
  const layout = layOutCluster(scene.servers.length, width, height, clientIds.length > 0);
  const clients = clientPositions(clientIds.slice(0, CORNER_COUNT), layout);
  const endpoints = endpointsOf(layout, clients);
  const route = (fromName: string, toName: string, offset: number): Route => {
    const [from, to] = [endpoints.get(fromName)!, endpoints.get(toName)!];
    const obstacles = [...endpoints.values()]
      .filter((other) => other !== from && other !== to)
      .flatMap(({ discs }) => discs);
    return findRoute({
      from: from.center,
      to: to.center,
      offset,
      ends: [...from.discs, ...to.discs],
      obstacles,
      frame: layout.frame,
    });
  };
  const { bands, links, notes } = networkFaults(scene.network, layout);
  const messages = routeMessages(scene.messages, endpoints, route, bands);
  // The arrow of a message that was lost on a cut link already marks the cut.
  const isShownByMessage = ({ from, to, kind }: LinkFault): boolean =>
    messages.some(
      ({ message }) =>
        message.lossReason === 'cut' &&
        ((message.from === from && message.to === to) ||
          (kind === 'cut' && message.from === to && message.to === from)),
    );
  const linkFaults = markLinkFaults(
    links.filter((link) => !isShownByMessage(link)),
    route,
    messages,
  );

  const symbolRequest = (name: string, lines: readonly ClusterLabelLine[], direction: Point): Request => ({
    subject: { kind: 'symbol', box: endpoints.get(name)!.box, preferredDirection: direction },
    lines,
  });
  const serverRequests = scene.servers.flatMap((server) => {
    if (!isServerInFocus(scene.focus, server.id)) return [];
    const details = serverDetailLines(scene, server);
    const role = roleLine(server);
    const isCrowded =
      layout.shape === 'grid' || (height < MIN_HEIGHT_FOR_ALL_LABELS && scene.focus.servers === undefined);
    const lines = role.isOptional && isCrowded ? details : [role, ...details];
    return symbolRequest(`S${server.id}`, lines, outwardDirection(layout, server.id));
  });
  const hasDetails = ({ lines }: Request): boolean => lines.some(({ isOptional }) => !isOptional);
  const requests: readonly Request[] = [
    ...notes.map((lines) => noteRequest(lines, layout)),
    ...serverRequests.filter(hasDetails),
    ...[...clients].map(([id, { y }]) =>
      symbolRequest(`C${id}`, clientLines(scene, id, hidesVerdicts), { x: 0, y: y < layout.center.y ? 1 : -1 }),
    ),
    ...messageRequests(messages),
    ...faultRequests(bands, linkFaults),
    ...serverRequests.filter((request) => !hasDetails(request)),
  ];
  const symbols = [
    ...[...endpoints.values()].map(({ box }) => box),
    ...linkFaults.map(({ mark }) => boxAround(mark, { width: 28, height: 28 })),
  ];
  const routes = messages.map((drawn) => drawn.route);
  const barriers = bands.map(({ a, b }) => pointsAlong(a, b));
  const labels = placeLabels(requests, {
    frame: layout.frame,
    symbols,
    routes,
    barriers,
    textSize: layout.textSize,
  }).flatMap((label, i) => (label === null ? [] : { ...label, term: requests[i]!.term ?? 0 }));
  return { layout, clients, messages, bands, linkFaults, labels };
}

/** Each client keeps its corner if it can. */
function clientPositions(ids: readonly number[], layout: ClusterLayout): ReadonlyMap<number, Point> {
  if (layout.shape === 'grid') return new Map();
  const hasOwnCorners = ids.every((id) => id <= CORNER_COUNT);
  return new Map(ids.map((id, i) => [id, clientPosition(layout, hasOwnCorners ? id - 1 : i)]));
}

/** Returns the servers and clients by their names, such as S1 and C1. */
function endpointsOf(
  { positions, radius }: ClusterLayout,
  clients: ReadonlyMap<number, Point>,
): ReadonlyMap<string, Endpoint> {
  const bullet = termBulletOffset(radius);
  const endpoints = new Map<string, Endpoint>();
  positions.forEach((center, i) => {
    const bulletDisc = { x: center.x + bullet.x, y: center.y + bullet.y, radius: TERM_BULLET_RADIUS + 8 };
    endpoints.set(`S${i + 1}`, {
      center,
      box: serverBox(center, radius),
      discs: [{ ...center, radius: 1.42 * radius }, bulletDisc],
    });
  });
  for (const [id, center] of clients)
    endpoints.set(`C${id}`, {
      center,
      box: boxAround(center, CLIENT_SIZE),
      discs: [{ ...center, radius: 0.68 * CLIENT_SIZE.width }],
    });
  return endpoints;
}

/** Labels go outside the ring, preferably beside their servers. */
function outwardDirection({ positions, center, shape }: ClusterLayout, id: ServerId): Point {
  if (shape !== 'ring') return { x: 0, y: 1 };
  return { x: positions[id - 1]!.x < center.x - 1 ? -1 : 1, y: id === 1 ? -0.2 : 0 };
}

/** The id 0 stands for a client. */
const endpointNames = ({ from, to, client }: SceneMessage): readonly string[] =>
  [from, to].map((id) => (id === 0 ? `C${client}` : `S${id}`));

type Router = (from: string, to: string, offset: number) => Route;

function routeMessages(
  messages: readonly SceneMessage[],
  endpoints: ReadonlyMap<string, Endpoint>,
  route: Router,
  bands: readonly PartitionBand[],
): readonly DrawnMessage[] {
  const drawableMessages = messages.filter((message) => endpointNames(message).every((name) => endpoints.has(name)));
  return groups(drawableMessages, (message) => String(endpointNames(message).toSorted())).flatMap(([, sameLink]) =>
    sameLink.map((message, lane) => {
      const [from, to] = endpointNames(message) as [string, string];
      const offset = (lane - (sameLink.length - 1) / 2) * LANE_WIDTH * (from < to ? 1 : -1);
      const fullRoute = route(from, to, offset);
      return { message, route: message.status === 'lost' ? routeToLoss(fullRoute, message, bands) : fullRoute };
    }),
  );
}

/** A lost message stops at the partition, in front of a crashed recipient, or else halfway. */
function routeToLoss(route: Route, { lossReason }: SceneMessage, bands: readonly PartitionBand[]): Route {
  const atBand = route.findIndex((point) => bands.some(({ a, b }) => distanceToSegment(point, a, b) < 24));
  if (lossReason === 'cut' && atBand >= 0) return route.slice(0, Math.max(2, atBand + 1));
  return routeUpTo(route, lossReason === 'down' ? 0.88 : 0.6);
}

/** Puts each cross where it is farthest from arrows and from other cut links, so that it clearly belongs to its link. */
function markLinkFaults(
  links: readonly LinkFault[],
  route: Router,
  messages: readonly DrawnMessage[],
): readonly DrawnLinkFault[] {
  const routes = links.map(({ from, to }) => {
    const hasMessage = messages.some(
      ({ message }) => [from, to].includes(message.from) && [from, to].includes(message.to),
    );
    return route(`S${from}`, `S${to}`, hasMessage ? LANE_WIDTH : 0);
  });
  return links.map((link, i) => {
    const otherPoints = [...routes.filter((_, j) => j !== i), ...messages.map((drawn) => drawn.route)].flat();
    const candidates = [0.5, 0.6, 0.4, 0.7, 0.3].map((fraction) => pointOnRoute(routes[i]!, fraction));
    const mark = greatest(candidates, (point) => Math.min(36, ...otherPoints.map((other) => distance(point, other))))!;
    return { ...link, route: routes[i]!, mark };
  });
}

/** Identical messages from one sender, such as a broadcast, share a label. So do identical replies to one recipient. */
function messageRequests(messages: readonly DrawnMessage[]): readonly Request[] {
  const hubOf = ({ type, from, to }: SceneMessage): ServerId => (type.endsWith('Response') ? to : from);
  return groups(messages, ({ message }) => String([hubOf(message), message.term, ...messageLines(message)])).map(
    ([, group]) => {
      const { message } = group[0]!;
      const [name, ...fields] = messageLines(message);
      const tone = message.client === undefined ? 'term' : 'ink';
      const statusLines = groups(group, (drawn) => drawn.message.status).flatMap(([status, { length }]) => {
        if (status === 'delivered' || (status === 'inFlight' && length < group.length)) return [];
        const text = `${length < group.length ? `${length} ` : ''}${MESSAGE_STATUS_LABELS[status]}`;
        return { text, tone: status === 'lost' ? ('danger' as const) : ('muted' as const) };
      });
      return {
        subject: { kind: 'routes', routes: group.map(({ route }) => route) },
        lines: [
          { text: group.length > 1 ? `${name} ×${group.length}` : name!, isBold: true, tone },
          ...fields.map((text) => ({ text, isBold: true, tone }) as const),
          ...statusLines,
        ],
        term: colorTermOfMessage(message.kind, message.term),
      };
    },
  );
}

const faultLine = (text: string): ClusterLabelLine => ({ text, isBold: true, tone: 'danger' });

/** A note about the whole network goes in a corner. */
function noteRequest(lines: readonly string[], { frame }: ClusterLayout): Request {
  const points = [frame.top, frame.bottom].flatMap((y) => [frame.left, frame.right].map((x) => ({ x, y })));
  return { subject: { kind: 'points', points }, lines: lines.map(faultLine) };
}

function faultRequests(bands: readonly PartitionBand[], links: readonly DrawnLinkFault[]): readonly Request[] {
  return [
    ...bands.map(({ a, b }): Request => {
      const points = [0, 1, 0.1, 0.9, 0.2, 0.8, 0.35, 0.65, 0.5].map((fraction) => pointBetween(a, b, fraction));
      return { subject: { kind: 'points', points }, lines: [faultLine('Partition')] };
    }),
    ...groups(links, ({ label }) => label).map(([label, group]): Request => {
      const routes = group.map(({ route, mark }) =>
        pointsAlong(pointBetween(mark, route[0]!, 0.3), pointBetween(mark, route.at(-1)!, 0.3)),
      );
      return { subject: { kind: 'routes', routes }, lines: [faultLine(label)] };
    }),
  ];
}
