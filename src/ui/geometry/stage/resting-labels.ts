/** Words of messages that stand still: each beside its glyph where it meets nothing, else it stays silent (design §13). */
import { boxesOverlap, distanceToBox, segmentMeetsBox, type Box, type Point } from '../plane.ts';
import { routeSegments, pointOnRoute, type MessageRoute } from './routes.ts';
import { messageLabelBox, messageLabelCandidates, type MessageLabelPlacement } from './message-labels.ts';

/** A message with its words, most telling first. */
export interface RestingMessage {
  readonly id: number;
  /** Of messages of one group a single word says it for all. */
  readonly group: string;
  readonly way: MessageRoute;
  /** Where on its way the glyph stands, in pixels. */
  readonly along: number;
  readonly width: number;
}
interface Around {
  readonly tokens: readonly Point[];
  /** How far a token extends. */
  readonly reach: number;
  readonly boxes: readonly Box[];
}

const MOST = 6;
/** Half a glyph with its rim. */
const GLYPH = 15;

export function placeRestingLabels(
  messages: readonly RestingMessage[],
  around: Around,
): ReadonlyMap<number, MessageLabelPlacement> {
  const { tokens, reach } = around;
  const at = messages.map(({ way, along }) => pointOnRoute(way, along));
  const glyphs = at.map(({ x, y }) => ({ left: x - GLYPH, right: x + GLYPH, top: y - GLYPH, bottom: y + GLYPH }));
  const taken: Box[] = [...around.boxes, ...glyphs];
  const lines = messages.flatMap(({ way }) => routeSegments(way));
  const isFree = (box: Box) =>
    !taken.some((other) => boxesOverlap(box, other)) &&
    tokens.every((token) => distanceToBox(token, box) >= reach) &&
    !lines.some(({ a, b }) => segmentMeetsBox(a, b, box, 1));

  const said = new Map<number, MessageLabelPlacement>();
  const groups = new Set<string>();
  for (const [i, { id, group, along, width }] of messages.entries()) {
    if (said.size >= MOST || groups.has(group)) continue;
    const spot = Object.values(messageLabelCandidates).find((spot) => isFree(messageLabelBox(at[i]!, spot, width)));
    if (!spot) continue;
    groups.add(group);
    taken.push(messageLabelBox(at[i]!, spot, width));
    said.set(id, { ...spot, first: along, last: along });
  }
  return said;
}
