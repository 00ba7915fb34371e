/** Turns a film's frames into tracks, each of which follows one drawing for as long as it is shown. */
import type { FilmFrame } from '../drawing/film-figure.ts';
import type { Sprite } from '../drawing/film/sprite.ts';
import { mix, shareBetween } from '../film/playhead.ts';
import type { Seconds } from '../film/types.ts';

export interface Pose extends Required<Pick<Sprite, 'x' | 'y' | 'scale' | 'opacity'>> {
  readonly time: Seconds;
}

export interface Track {
  readonly drawing: string;
  /** The track starts with the first one. The drawing moves steadily from each to the next. */
  readonly poses: Pose[];
  end: Seconds;
}

/** The tracks are ordered from back to front. `drawingOf` returns the same text for equal shapes. */
export function tracksOf(
  frames: readonly FilmFrame[],
  drawingOf: (shapes: Sprite['shapes']) => string,
): readonly Track[] {
  const tracks: Track[] = [];
  const step = frames.reduce((least, { duration }) => Math.min(least, duration), Infinity);
  let earlier = new Map<string, { readonly track: Track; readonly depth: number }>();
  let time: Seconds = 0;
  for (const { sprites, duration } of frames) {
    const current: typeof earlier = new Map();
    let behind: Track | undefined;
    let lastDepth = -1;
    for (const { name, shapes, x, y, scale = 1, opacity = 1 } of sprites) {
      if (shapes.length === 0) continue;
      const drawing = drawingOf(shapes);
      const known = earlier.get(name);
      // The order of tracks is fixed, so a sprite that passes in front of another needs a new one.
      const continues = known?.track.drawing === drawing && known.depth > lastDepth;
      const track: Track = continues ? known.track : { drawing, poses: [], end: time };
      if (continues) lastDepth = known.depth;
      else tracks.splice(behind ? tracks.indexOf(behind) + 1 : 0, 0, track);
      const last = track.poses.at(-1);
      if (last?.x !== x || last.y !== y || last.scale !== scale || last.opacity !== opacity) {
        // A drawing that was at rest starts to move only now.
        if (last && time - last.time > 1.5 * step) track.poses.push({ ...last, time: time - step });
        track.poses.push({ time, x, y, scale, opacity });
      }
      track.end = time + duration;
      current.set(name, { track, depth: current.size });
      behind = track;
    }
    earlier = current;
    time += duration;
  }
  return tracks;
}

/** Leaves out the poses whose `properties` follow from the others, within the tolerance (Ramer–Douglas–Peucker). */
export function keyPoses(
  poses: readonly Pose[],
  properties: readonly (keyof Pose)[],
  tolerance: number,
): readonly Pose[] {
  if (poses.length < 3) return poses;
  const first = poses[0]!;
  const last = poses.at(-1)!;
  const errors = poses.map((pose) => {
    const share = shareBetween(first.time, last.time, pose.time);
    return Math.max(...properties.map((name) => Math.abs(pose[name] - mix(first[name], last[name], share))));
  });
  const worst = errors.indexOf(Math.max(...errors));
  if (errors[worst]! <= tolerance) return [first, last];
  return [
    ...keyPoses(poses.slice(0, worst + 1), properties, tolerance),
    ...keyPoses(poses.slice(worst), properties, tolerance).slice(1),
  ];
}
