/**
 * The event that is being taken: a `SimEvent` while whatever happens in it fills it in. Every event is an object of
 * its own that mostly dies at once, which is cheaper than to write into one that has grown old.
 */
import type { Options } from '../../raft/core/types.ts';
import type { SimNode } from './node.ts';
import { CLIENT, NO_EVENT, type SimEvent } from './types.ts';
import type { World } from './world.ts';

export type EventDraft = { -readonly [Field in keyof SimEvent]: SimEvent[Field] };

const NONE: readonly never[] = [];

/** Starts the next event. What its end alone can know is filled in then: `finishEvent`. */
export function beginEvent(world: World): EventDraft {
  if (world.results.length > 0) world.results = [];
  return (world.draft = createEventDraft(world.events, world.now, world.nextMessage, world.options));
}

export function createEventDraft(id: number, at: number, firstSent: number, options: Options): EventDraft {
  return {
    id,
    at,
    kind: 'boot',
    server: CLIENT,
    cause: NO_EVENT,
    since: at,
    previous: NO_EVENT,
    envelope: null,
    timer: null,
    command: null,
    refusal: null,
    lost: null,
    operation: null,
    served: NONE,
    written: 0,
    before: null,
    uncompacted: null,
    after: null,
    fired: NONE,
    options,
    firstSent,
    sent: 0,
    marks: 0,
  };
}

/** Says where it happens; to be called before anything changes there. */
export function setEventServer(world: World, node: SimNode): void {
  world.draft.server = node.id;
  world.draft.before = node.server;
}
