/** Words that belong to a link: beside it, off its messages, and on nothing that says something. */
import { boxesOverlap, boxContains, distanceToBox, segmentMeetsBox, type Box, type Point } from '../plane.ts';

interface LinkProblem {
  readonly a: Point;
  readonly b: Point;
  readonly width: number;
  readonly height: number;
  readonly frame: Box;
  /** The ring's: beyond the link is better than within the ring, where the others fly. */
  readonly centre: Point;
  readonly tokens: readonly Point[];
  /** How far a token extends. */
  readonly reach: number;
  /** Where other words stand. */
  readonly texts: readonly Box[];
  /** All of them, this one too. */
  readonly links: readonly { readonly a: Point; readonly b: Point }[];
}

/** From the link to the words: half a message on its lane. */
const LANE = 24;
/** To any other link, and to the edge of the stage. */
const GAP = 6;
const EDGE = 10;
/** The middle first: the words shall be seen to belong to neither end. */
const SHARES = [0.5, 0.42, 0.58, 0.34, 0.66, 0.26, 0.74];

/** Null where nothing is free. */
export function placeLinkLabel(problem: LinkProblem): Box | null {
  const { a, b, width, height, centre, frame, tokens, reach, texts, links } = problem;
  const length = Math.hypot(b.x - a.x, b.y - a.y) || 1;
  const [nx, ny] = [(b.y - a.y) / length, (a.x - b.x) / length];
  const outward = nx * (a.x - centre.x) + ny * (a.y - centre.y) < 0 ? -1 : 1;
  // How far the box reaches from its middle towards the link.
  const half = (Math.abs(nx) * width + Math.abs(ny) * height) / 2;
  const inner = {
    left: frame.left + EDGE,
    right: frame.right - EDGE,
    top: frame.top + EDGE,
    bottom: frame.bottom - EDGE,
  };
  const isFree = (box: Box) =>
    boxContains(inner, box) &&
    texts.every((text) => !boxesOverlap(text, box)) &&
    tokens.every((token) => distanceToBox(token, box) >= reach) &&
    links.every((link) => !segmentMeetsBox(link.a, link.b, box, GAP));
  for (const side of [outward, -outward]) {
    for (const share of SHARES) {
      const x = a.x + (b.x - a.x) * share + side * nx * (half + LANE);
      const y = a.y + (b.y - a.y) * share + side * ny * (half + LANE);
      const box = { left: x - width / 2, right: x + width / 2, top: y - height / 2, bottom: y + height / 2 };
      if (isFree(box)) return box;
    }
  }
  return null;
}
