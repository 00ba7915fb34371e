import { BreadthFirstSearch } from '../breadth-first-search.ts';
import { StateSpace } from '../state-space.ts';
import type { ModelCluster, RaftModel } from '../types.ts';

/** Runs a full search and returns the text of every state that it sees. */
export function statesOf(model: RaftModel<unknown>, textOf: (cluster: ModelCluster) => string): readonly string[] {
  const texts: string[] = [];
  const matchesState = (cluster: ModelCluster) => (texts.push(textOf(cluster)), false);
  new BreadthFirstSearch(new StateSpace(model), { matchesState }, model.bounds.steps).advance(Infinity);
  return texts;
}

/** Returns up to three items that are in only one of the two lists. */
export function sampleSymmetricDifference(a: readonly string[], b: readonly string[]): readonly string[] {
  const [inA, inB] = [new Set(a), new Set(b)];
  return [...a.filter((text) => !inB.has(text)), ...b.filter((text) => !inA.has(text))].slice(0, 3);
}
