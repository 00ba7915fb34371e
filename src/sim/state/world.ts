/**
 * The complete state of a run at one instant. Events mutate it in place. `forkWorld` makes an independent copy cheaply,
 * because servers, logs, state machines and ghost lists are immutable and shared.
 */
import type { MutantId } from '../../raft/mutants/index.ts';
import type { Options, ServerId } from '../../raft/core/types.ts';
import type { OptionValues } from '../settings/options.ts';
import type { Settings } from '../settings/settings.ts';
import { forkGhost, type Ghost } from './ghost.ts';
import { type ClientPool, forkClients } from './clients.ts';
import { createEventDraft, type EventDraft } from './event-draft.ts';
import type { Envelope } from './envelope.ts';
import type { ApplyCache, ApplyResult } from './state-machine.ts';
import { forkNode, type SimNode } from './node.ts';
import { forkQueue, type EventQueue } from './event-queue.ts';
import type { AppendOnlyList } from '../util/append-only-list.ts';
import type { MessageId, Micros, DegradedLink, Run, Violation } from './types.ts';

export interface World {
  /** The run being simulated. Its commands from `nextCommand` on have not been executed yet. */
  run: Run;
  nextCommand: number;
  options: Options & Partial<OptionValues>;
  /** The rules that are off, in registry order. `options.rules` is derived from them. */
  unsafe: readonly MutantId[];
  /** Set forever once a rule has been off or a disk has lost data, because Raft's guarantees then no longer apply. */
  guaranteesVoid: boolean;
  /** Whether the clock is manual; see `engine/manual-clock.ts`. */
  manual: boolean;
  /** The current settings. The name matches the stored field `RunOptions.dials`. */
  dials: Settings;
  now: Micros;
  /** The number of events that have happened at exactly `now`. */
  eventsAtNow: number;
  /** The number of events so far, which is also the id of the next event. */
  events: number;
  /** The number of messages delivered between servers. */
  deliveries: number;
  nextMessage: MessageId;
  /** The next sequence number. Sequence numbers order the events that are due at the same time. */
  seq: number;
  readonly queue: EventQueue;
  /** Server i is at position i - 1. */
  readonly nodes: SimNode[];
  /** 1 for each directed link that is cut, indexed by `linkIndex`. */
  cut: Uint8Array;
  /** The links that are flaky or slow. */
  degradedLinks: readonly DegradedLink[];
  /** The number of messages sent on each directed link, which is also the counter of the link's random streams. */
  sentCountByLink: Int32Array;
  /** Messages that are held until the user delivers or releases them. */
  held: Envelope[];
  readonly clients: ClientPool;
  readonly applyCache: ApplyCache;
  /** The global state that the safety checks use; null if the checks are off. */
  readonly ghost: Ghost | null;
  /** The failed safety checks, oldest first. */
  violations: AppendOnlyList<Violation>;
  /** A running 32-bit hash of all events. Worlds with the same history have the same hash. */
  eventHash: number;
  /** The event in progress, or the last event between events. */
  draft: EventDraft;
  /**
   * `results` has the results of the entries applied in the current event, starting at `firstResultIndex`.
   */
  firstResultIndex: number;
  results: ApplyResult[];
}

export function nodeOf(world: World, server: ServerId): SimNode {
  return world.nodes[server - 1]!;
}

/** Returns the index of a directed link in `cut` and `sentCountByLink`. Server 0 means the clients. */
export function linkIndex(world: World, from: ServerId, to: ServerId): number {
  return from * (world.nodes.length + 1) + to;
}

export const isCut = (world: World, from: ServerId, to: ServerId): boolean =>
  world.cut[linkIndex(world, from, to)] === 1;

export function forkWorld(world: World): World {
  return {
    ...world,
    queue: forkQueue(world.queue),
    nodes: world.nodes.map(forkNode),
    cut: world.cut.slice(),
    sentCountByLink: world.sentCountByLink.slice(),
    held: world.held.slice(),
    clients: forkClients(world.clients),
    applyCache: { ...world.applyCache },
    ghost: world.ghost === null ? null : forkGhost(world.ghost),
    draft: createEventDraft(world.events, world.now, world.nextMessage, world.options),
    results: [],
  };
}
