/**
 * Builds the model that a query is checked against. Every thread of a search builds its own copy. An expander computes
 * the successors of a batch of states.
 */
import { createWorld, processNextEvent, type World } from '../sim/index.ts';
import type { Batch, ExpandedBatch } from './engine/search/batch.ts';
import { Expander, type SearchRoot } from './engine/search/expander.ts';
import { followScript, type ScriptResult } from './engine/scripted-steps.ts';
import { StateSpace } from './engine/state-space.ts';
import type { SearchGoal } from './engine/types.ts';
import { targetForQuery } from './goals/index.ts';
import { modelFromWorld } from './model.ts';
import { UnsupportedQueryError } from './search-target.ts';
import type { SearchDefinition } from './types.ts';

export interface SearchModel extends ScriptResult<unknown> {
  readonly space: StateSpace<unknown>;
  readonly goal: SearchGoal<unknown>;
  readonly assumptions: readonly string[];
}

/** `world` must be the simulator's state at the definition's starting event. Throws `UnsupportedQueryError`. */
export function buildSearchModel(world: World, { query, bounds, takenSteps }: SearchDefinition): SearchModel {
  const target = targetForQuery(world, query, bounds);
  const space = new StateSpace(modelFromWorld(world, bounds, target));
  const { playedSteps, state } = followScript(space, takenSteps);
  if (playedSteps.length < takenSteps.length)
    throw new UnsupportedQueryError(`Step ${playedSteps.length + 1} is not possible within these bounds.`);
  return { space, goal: target.goal, assumptions: target.assumptions ?? [], playedSteps, state };
}

export interface BoundedExpander {
  readonly root: SearchRoot;
  /** The size of all caches so far, including discarded ones. */
  readonly cumulativeCacheBytes: number;
  expand(batch: Batch): ExpandedBatch;
}

/** Returns an expander that starts over with empty caches whenever they outgrow `maxCacheBytes`. */
export function createBoundedExpander(
  definition: SearchDefinition,
  maxCacheBytes: number,
  world: World = replayStart(definition),
): BoundedExpander {
  function createExpander(): Expander<unknown> {
    const { space, goal, state } = buildSearchModel(world, definition);
    return new Expander(space, goal, state);
  }
  let expander = createExpander();
  let discardedBytes = 0;
  return {
    root: expander.root,
    get cumulativeCacheBytes() {
      return discardedBytes + expander.estimatedBytes;
    },
    expand(batch) {
      if (expander.estimatedBytes > maxCacheBytes) {
        discardedBytes += expander.estimatedBytes;
        expander = createExpander();
      }
      return expander.expand(batch);
    },
  };
}

/** Simulates the run up to the event at which the search starts. */
function replayStart({ run, eventCount }: SearchDefinition): World {
  const world = createWorld(run);
  while (world.events < eventCount && processNextEvent(world) !== null);
  return world;
}
