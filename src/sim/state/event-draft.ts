/**
 * The mutable form of the event in progress, which its handlers fill in. Each event gets a new object, because
 * allocating short-lived objects is cheaper for the garbage collector than writing to a long-lived one.
 */
import type { Options } from '../../raft/core/types.ts';
import type { SimNode } from './node.ts';
import { CLIENT, NO_EVENT, type SimEvent } from './types.ts';
import type { World } from './world.ts';

export type EventDraft = { -readonly [Field in keyof SimEvent]: SimEvent[Field] };

const NONE: readonly never[] = [];

/** Starts the next event. `finishEvent` fills in the fields that are known only at its end. */
export function beginEvent(world: World): EventDraft {
  // Discard the results of the entries that the previous event applied.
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
    // The time at which the wait for this event began. By default, there was no wait.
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

/** Records the server at which the event happens. Call this before changing the server's state. */
export function setEventServer(world: World, node: SimNode): void {
  world.draft.server = node.id;
  world.draft.before = node.server;
}
