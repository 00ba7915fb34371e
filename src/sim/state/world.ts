/**
 * The world as a value that its own steps change in place: what a run has become at one instant. `forkWorld` makes an
 * independent copy cheaply, because servers, logs, machines and ghost lists are immutable and shared.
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
  /** The run so far; its commands from `nextCommand` on are still to come. */
  run: Run;
  nextCommand: number;
  options: Options & Partial<OptionValues>;
  /** The rules that are off, in the order of their registry; `options.rules` follows from them. */
  unsafe: readonly MutantId[];
  /** Set forever once a rule has been off or a disk has lost data, because Raft's guarantees then no longer apply. */
  guaranteesVoid: boolean;
  /** Nothing happens unless chosen; see `engine/manual-clock.ts`. */
  manual: boolean;
  dials: Settings;
  now: Micros;
  /** Events taken at exactly `now`. */
  takenNow: number;
  /** Events taken so far: the id of the next one. */
  events: number;
  /** Messages between servers that have arrived. */
  deliveries: number;
  nextMessage: MessageId;
  /** The next sequence number: orders what is due at the same time. */
  seq: number;
  readonly queue: EventQueue;
  /** Server i at position i - 1. */
  readonly nodes: SimNode[];
  /** By directed link (`linkIndex`): 1 where it is cut. */
  cut: Uint8Array;
  /** Links that lose or delay more than the dials say. */
  poorLinks: readonly DegradedLink[];
  /** By directed link: messages sent so far, the counter of its random streams. */
  sentOn: Int32Array;
  /** Messages that wait for the user. */
  held: Envelope[];
  readonly clients: ClientPool;
  readonly memo: ApplyCache;
  /** What the checks know and no server does; null when the world is not watched. */
  readonly ghost: Ghost | null;
  /** Broken safety properties, oldest first. */
  violations: AppendOnlyList<Violation>;
  /** Every event leaves its trace in this 32-bit number: two worlds with the same history have the same trail. */
  trail: number;
  /** The event that is being taken. */
  draft: EventDraft;
  /** Results of the entries applied in it, from index `firstResult` on. */
  firstResult: number;
  results: ApplyResult[];
}

export function nodeOf(world: World, server: ServerId): SimNode {
  return world.nodes[server - 1]!;
}

/** The place of a directed link in the world's tables; end 0 is the clients. */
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
    sentOn: world.sentOn.slice(),
    held: world.held.slice(),
    clients: forkClients(world.clients),
    memo: { ...world.memo },
    ghost: world.ghost === null ? null : forkGhost(world.ghost),
    draft: createEventDraft(world.events, world.now, world.nextMessage, world.options),
    results: [],
  };
}
