/** A query translated for the engine: the goal, and what the model must track to recognize it. */
import { NO_GHOST } from './engine/commit-ghost.ts';
import type { ModelBounds, SearchGoal, RaftModel } from './engine/types.ts';
import type { ServerId } from '../raft/index.ts';
import type { World } from '../sim/index.ts';

type ModelFields = 'observer' | 'named' | 'seesCrashes' | 'seesMessages' | 'seesClients' | 'readMode' | 'avoids';

/** What to look for, and what the model must keep for that. */
export interface SearchTarget<Ghost = unknown> extends Pick<RaftModel<Ghost>, ModelFields> {
  readonly goal: SearchGoal<Ghost>;
  /** Bounds that are a part of the question. */
  readonly extraBounds?: Pick<ModelBounds, 'entries' | 'among'>;
  /** What a "no" must say of them. */
  readonly assumptions?: readonly string[];
}

/** For a question that the start already answers. */
export const ALREADY_TRUE: SearchTarget<null> = { observer: NO_GHOST, goal: { matchesState: () => true } };

/** The question cannot be put to this world. The message is a sentence for whoever asked. */
export class UnsupportedQueryError extends Error {}

export function requireServer({ nodes }: World, server: ServerId, newServers = 0): void {
  if (Number.isInteger(server) && server >= 1 && server <= nodes.length + newServers) return;
  throw new UnsupportedQueryError(`There is no S${server}. The highest-numbered server is S${nodes.length}.`);
}
