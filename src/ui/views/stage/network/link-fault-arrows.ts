/** Faulty links beside the cuts between servers: directions that are flaky or slow, and cut links of clients. */
import { isDirectionCut, describeDegradation } from '../../../components/commands/available-commands.ts';
import { type Box, boxesOverlap, distanceToBox } from '../../../geometry/plane.ts';
import { TOKEN_CLEARANCE_RADII } from '../../../geometry/stage/ring.ts';
import { pointOnRoute, type MessageRoute } from '../../../geometry/stage/routes.ts';
import { textWidth } from '../../../geometry/text-width.ts';
import type { NetworkState } from '../../../store/index.ts';
import type { Arrangement } from '../layout/arrangement.ts';
import { routeBetween } from '../layout/message-routes.ts';

export interface LinkFaultArrow {
  readonly from: number;
  readonly to: number;
  /** Whose link is cut; 0 between servers. */
  readonly client: number;
  readonly way: MessageRoute;
  /** What is wrong with it; '' for a cut, which has a stop disc. */
  readonly text: string;
  /** Of these words or that disc. */
  readonly box: Box;
}

export const LINK_FAULT_FONT_SIZE = 13;
const HALF = 10;
/** Where on its way a sign may stand, the best first. */
const SHARES = [0.35, 0.5, 0.2, 0.65, 0.8];

export function linkFaultArrows(
  { degradedLinks: poor, clients, cuts }: NetworkState,
  arrangement: Arrangement,
): readonly LinkFaultArrow[] {
  const { texts, positions, ring } = arrangement;
  const faulty = [
    ...poor
      .filter(({ from, to }) => !isDirectionCut(cuts, from, to))
      .map((link) => ({ from: link.from, to: link.to, client: 0, text: describeDegradation(link) })),
    ...clients.flatMap(({ cutFrom = [] }, i) => cutFrom.map((to) => ({ from: 0, to, client: i + 1, text: '' }))),
  ];
  const flaws: LinkFaultArrow[] = [];
  const isFree = (box: Box) =>
    ![...texts, ...flaws.map((flaw) => flaw.box)].some((other) => boxesOverlap(box, other)) &&
    positions.slice(1).every((p) => distanceToBox(p, box) > ring.radius * TOKEN_CLEARANCE_RADII);
  for (const link of faulty) {
    const way = routeBetween({ ...link, fate: 'arrive', duplicate: false }, arrangement);
    if (!way) continue;
    const half = Math.max(HALF, textWidth(link.text, LINK_FAULT_FONT_SIZE, true) / 2 + 4);
    // Words stand on the outer side of their lane, so that those of both directions can be told apart.
    const [dx, dy] = [-Math.sin(way.angle), Math.cos(way.angle)];
    const aside = link.text === '' ? 0 : half * Math.abs(dx) + HALF * Math.abs(dy);
    const boxes = SHARES.map((share) => {
      const on = pointOnRoute(way, way.length * share);
      const [x, y] = [on.x + dx * aside, on.y + dy * aside];
      return { left: x - half, right: x + half, top: y - HALF, bottom: y + HALF };
    });
    flaws.push({ ...link, way, box: boxes.find(isFree) ?? boxes[0]! });
  }
  return flaws;
}
