import { Exploration } from '../exploration.ts';
import { Space } from '../space.ts';
import type { Cluster, Model } from '../types.ts';

/** Every state that a search sees, as a text each. */
export function statesOf(model: Model<unknown>, textOf: (cluster: Cluster) => string): readonly string[] {
  const texts: string[] = [];
  const reached = (cluster: Cluster) => (texts.push(textOf(cluster)), false);
  new Exploration(new Space(model), { reached }, model.bounds.steps).advance(Infinity);
  return texts;
}

/** A few of those that only one of the two has. */
export function inOneOnly(a: readonly string[], b: readonly string[]): readonly string[] {
  const [inA, inB] = [new Set(a), new Set(b)];
  return [...a.filter((text) => !inB.has(text)), ...b.filter((text) => !inA.has(text))].slice(0, 3);
}
