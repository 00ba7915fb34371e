/**
 * Slides the glyphs (symbols) of paused messages along their routes, so that they cover neither text nor each other.
 */
import { range } from 'd3';
import { type Box, distance, distanceToBox, type Point } from '../plane.ts';
import { type MessageRoute, pointOnRoute } from './routes.ts';

export interface StationaryGlyph {
  readonly id: number;
  /** Names one direction of one link. The messages in a lane keep their order. */
  readonly lane: string;
  readonly route: MessageRoute;
  /** The true distance along the route, in pixels. */
  readonly routeDistance: number;
}

/** In pixels along the route, shortest first. */
const CANDIDATE_SHIFTS = [0, ...range(3, 73, 3).flatMap((shift) => [-shift, shift])];
/** A glyph never slides forward past this fraction of its route, or this close to its end, where it would seem to arrive. */
const MAX_FRACTION = 0.7;
const MIN_DISTANCE_LEFT = 24;
/** The space that a whole glyph needs around its center, and then that of the arrowhead that replaces it. */
const SIZES = [
  { radius: 13.4, isSmall: false },
  { radius: 6, isSmall: true },
];

/**
 * Returns each glyph's place by id. Pass the glyphs in order of priority. One that has no room even when it is small
 * keeps its true place.
 */
export function placeStationaryGlyphs(
  glyphs: readonly StationaryGlyph[],
  obstacles: readonly Box[],
): ReadonlyMap<number, { readonly routeDistance: number; readonly isSmall: boolean }> {
  const places = new Map(glyphs.map(({ id, routeDistance }) => [id, { routeDistance, isSmall: true }]));
  const placed = new Map<StationaryGlyph, { readonly to: number; readonly at: Point; readonly radius: number }>();
  for (const { radius, isSmall } of SIZES)
    for (const glyph of glyphs.filter((glyph) => !placed.has(glyph))) {
      const { id, lane, route, routeDistance } = glyph;
      const forwardLimit = Math.min(MAX_FRACTION * route.length, route.length - MIN_DISTANCE_LEFT);
      const others = [...placed];
      const to = CANDIDATE_SHIFTS.map((shift) => routeDistance + shift).find((to) => {
        if (to < 0 || to > Math.max(routeDistance, forwardLimit)) return false;
        const at = pointOnRoute(route, to);
        return (
          obstacles.every((box) => distanceToBox(at, box) >= radius) &&
          others.every(
            ([other, place]) =>
              distance(at, place.at) >= radius + place.radius &&
              (other.lane !== lane || (routeDistance - other.routeDistance) * (to - place.to) >= 0),
          )
        );
      });
      if (to === undefined) continue;
      placed.set(glyph, { to, at: pointOnRoute(route, to), radius });
      places.set(id, { routeDistance: to, isSmall });
    }
  return places;
}
