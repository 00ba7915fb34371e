/** The six ways in which a client can read, with their words (§8, diss. §6.4). */
import type { ReadWay } from '../../raft/types.ts';

/** A read through the log is a command like any other, so Raft needs no name for it. */
export type WayId = ReadWay | 'log';

export interface Way {
  readonly id: WayId;
  readonly label: string;
  /** Goes on from "C1 reads x". */
  readonly how: string;
  /** What it gives and what it costs, in a few words. */
  readonly words: string;
  /** Whether every answer is linearizable. For a lease that rests on the clocks. */
  readonly isSafe: boolean;
}

/** In the order in which they are shown. */
export const WAYS: readonly Way[] = [
  { id: 'any', label: 'Any server', how: 'from any server’s store', words: 'fastest, but can be stale', isSafe: false },
  {
    id: 'leader',
    label: 'Leader’s store',
    how: 'from a leader’s store',
    words: 'fast, but can be stale',
    isSafe: false,
  },
  {
    id: 'log',
    label: 'Through the log',
    how: 'through the log',
    words: 'right, one entry for each read',
    isSafe: true,
  },
  { id: 'readIndex', label: 'ReadIndex', how: 'by ReadIndex', words: 'right, asks a majority first', isSafe: true },
  { id: 'lease', label: 'Lease', how: 'by lease', words: 'right while clocks keep pace', isSafe: true },
  {
    id: 'follower',
    label: 'At a follower',
    how: 'by follower read',
    words: 'right, asks the leader first',
    isSafe: true,
  },
];

/** What is switched on with a way. A lease needs loyal voters (LL-2), who can block the cluster without CheckQuorum (CQ-4). */
export const switchesFor = (way: WayId): Partial<Record<'leases' | 'stickiness' | 'checkQuorum', true>> =>
  way === 'lease' ? { leases: true, stickiness: true, checkQuorum: true } : {};

export const DEFAULT_WAY: WayId = 'readIndex';
export const WAY_IDS: readonly WayId[] = WAYS.map(({ id }) => id);
export const isWayId = (id: unknown): id is WayId => WAY_IDS.some((way) => way === id);
export const wayOf = (id: WayId): Way => WAYS.find((way) => way.id === id)!;
