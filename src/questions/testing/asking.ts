import { createWorld, parseRun, type SimEvent, takeEvent, type World } from '../../sim/index.ts';
import { type Bounds, boundsFor, openSearch, type Played, type Progress, type Question } from '../index.ts';

/** Searches to the end, within the usual bounds unless said. Throws what is refused. */
export function answer(world: World, question: Question, bounds: Partial<Bounds> = {}): Progress {
  const opened = openSearch(world, question, { ...boundsFor(world, question), ...bounds });
  if (!opened.ok) throw new Error(opened.problem);
  return opened.search.advance(Infinity);
}

export function found(world: World, question: Question, bounds: Partial<Bounds> = {}): Played {
  const { ending } = answer(world, question, bounds);
  if (ending?.kind !== 'found') throw new Error(`No run was found: ${JSON.stringify(ending)}`);
  return ending.found;
}

/** Lives the run from its beginning, as whoever opens its link does. `watch` sees the events of the last step. */
export function relived({ run, start, steps }: Played, watch?: (world: World, event: SimEvent) => void): World {
  const parsed = parseRun(JSON.parse(JSON.stringify(run)));
  if (!parsed.ok) throw new Error(parsed.problem);
  const world = createWorld(parsed.run);
  while (world.events < (steps.at(-1)?.end ?? start).events) {
    const event = takeEvent(world)!;
    if (event.id >= (steps.at(-2)?.end ?? start).events) watch?.(world, event);
  }
  return world;
}
