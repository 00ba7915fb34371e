/** The route that a message takes across the stage. */
import { boxCenter, type Point } from '../../../geometry/plane.ts';
import type { ClientPlacement } from '../../../geometry/stage/client-placement.ts';
import { detour, reverseDetour } from '../../../geometry/stage/detour.ts';
import { createRoute, type MessageRoute, ROUTE_MIDPOINT, shortenRoute } from '../../../geometry/stage/routes.ts';
import type { MessageInFlight } from '../../../store/index.ts';
import { type Arrangement, serverClearance } from './arrangement.ts';

/** Half the height of a message glyph. */
export const MESSAGE_GLYPH_HALF_HEIGHT = 11;
/** Each direction of a link keeps this many pixels to the right, so that opposite messages never overlap. */
const LANE = 6;
/** The gap between a client and its messages. */
const CLIENT_GAP = 14;
/** A duplicate travels this many pixels beside its original. */
const ASIDE = 10;

type Ends = Pick<MessageInFlight, 'from' | 'to' | 'fate' | 'duplicate'> & { readonly client?: number | undefined };

/** From token to token, or to a client; null when one of the two is not there. */
export function routeBetween(
  { from, to, fate, duplicate, client: number = 1 }: Ends,
  arrangement: Arrangement,
): MessageRoute | null {
  const client = arrangement.clients.find(({ id }) => id === number);
  const [a, b] = [placeOf(from, to, arrangement, client), placeOf(to, from, arrangement, client)];
  if (!a || !b) return null;
  const aside = duplicate ? ASIDE : 0;
  const [there, here] = [serverClearance(arrangement, from), serverClearance(arrangement, to)];
  const whole = !isClientMessage({ from, to })
    ? shortenRoute(createRoute(a, b, 0, LANE + aside), there, here)
    : client
      ? (bowOf(client, from, to, arrangement) ??
        shortenRoute(
          createRoute(a, b, 0, aside),
          from === 0 ? edgeOfClient(client, a, b) : there,
          to === 0 ? edgeOfClient(client, b, a) : here,
        ))
      : shortenRoute(
          createRoute(a, b, 0),
          from === 0 ? 0 : there + MESSAGE_GLYPH_HALF_HEIGHT,
          to === 0 ? 0 : here + MESSAGE_GLYPH_HALF_HEIGHT,
        );
  return fate === 'lose' ? { ...whole, length: whole.length * ROUTE_MIDPOINT } : whole;
}

/** Routes are needed on every frame, and finding a detour is expensive. */
const bows = new WeakMap<Arrangement, Map<string, MessageRoute | null>>();

/** Between a client and a server, around the servers that stand between them; null where none does. */
function bowOf(client: ClientPlacement, from: number, to: number, arrangement: Arrangement): MessageRoute | null {
  const known = bows.get(arrangement) ?? new Map<string, MessageRoute | null>();
  bows.set(arrangement, known);
  const key = `${client.id} ${from || to}`;
  if (!known.has(key)) known.set(key, bowTo(from || to, client, arrangement));
  const way = known.get(key) ?? null;
  return way && to === 0 ? reverseDetour(way) : way;
}

function bowTo(server: number, client: ClientPlacement, arrangement: Arrangement): MessageRoute | null {
  const { positions, ring, slots, clients, foot, frame } = arrangement;
  // A grid has no way between its servers.
  if (ring.mode === 'grid') return null;
  const [middle, to] = [client.port ?? boxCenter(client.token), positions[server]!];
  return detour({
    from: createRoute(middle, to, edgeOfClient(client, middle, to)).from,
    to,
    edge: serverClearance(arrangement, server),
    tokens: positions.filter((_, id) => id > 0 && id !== server),
    radius: ring.radius,
    boxes: [
      ...(foot ? [{ ...foot, left: 0 }] : []),
      ...slots.filter(({ lines }) => lines > 0),
      ...clients.filter((other) => other !== client).map(({ token }) => token),
    ],
    frame,
  });
}

/** How far the client reaches towards a server: below its token stands what it knows. */
function edgeOfClient({ token, ...whole }: ClientPlacement, middle: Point, to: Point): number {
  if (whole.port) return 0;
  const [dx, dy] = [to.x - middle.x, to.y - middle.y];
  const { left, right, top, bottom } = dy > 0.15 * Math.abs(dx) ? whole : token;
  const along = ((dx > 0 ? right - middle.x : middle.x - left) + CLIENT_GAP) / Math.abs(dx);
  const across = ((dy > 0 ? bottom - middle.y : middle.y - top) + CLIENT_GAP) / Math.abs(dy);
  return Math.min(along, across) * Math.hypot(dx, dy);
}

/** Where there is no room for a client its messages come from beside their server, from outside the ring where it can be. */
function placeOf(
  id: number,
  other: number,
  { positions, ring, frame }: Arrangement,
  client?: ClientPlacement,
): Point | undefined {
  if (id !== 0) return positions[id];
  if (client) return client.port ?? boxCenter(client.token);
  const p = positions[other] ?? ring.centre;
  const away = Math.atan2(p.y - ring.centre.y, p.x - ring.centre.x);
  const reach = ring.radius * 3;
  const inFrame = ({ x, y }: Point) =>
    x > frame.left + 8 && x < frame.right - 8 && y > frame.top + 8 && y < frame.bottom - 8;
  const spots = [0, -0.7, 0.7, -1.2, 1.2].map((turn) => ({
    x: p.x + Math.cos(away + turn) * reach,
    y: p.y + Math.sin(away + turn) * reach,
  }));
  return spots.find(inFrame) ?? { x: p.x, y: p.y + reach };
}

export const isClientMessage = ({ from, to }: Pick<Ends, 'from' | 'to'>): boolean => from === 0 || to === 0;
