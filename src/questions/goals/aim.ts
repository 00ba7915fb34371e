/** A question in the terms of the explorer. */
import { NO_GHOST } from '../../explorer/known.ts';
import type { Bounds, Goal, Model } from '../../explorer/types.ts';
import type { ServerId } from '../../raft/index.ts';
import type { World } from '../../sim/index.ts';

type Needs = 'observer' | 'named' | 'seesCrashes' | 'seesMessages' | 'seesClients' | 'way' | 'avoids';

/** What to look for, and what the model must keep for that. */
export interface Aim<Ghost = unknown> extends Pick<Model<Ghost>, Needs> {
  readonly goal: Goal<Ghost>;
  /** Bounds that are a part of the question. */
  readonly narrows?: Pick<Bounds, 'entries' | 'among'>;
  /** What a "no" must say of them. */
  readonly assumes?: readonly string[];
}

/** For a question that the start already answers. */
export const ALREADY_TRUE: Aim<null> = { observer: NO_GHOST, goal: { reached: () => true } };

/** The question cannot be put to this world. The message is a sentence for whoever asked. */
export class Unaskable extends Error {}

export function demandServer({ nodes }: World, server: ServerId, newcomers = 0): void {
  if (Number.isInteger(server) && server >= 1 && server <= nodes.length + newcomers) return;
  throw new Unaskable(`There is no S${server}: the last server is S${nodes.length}.`);
}
