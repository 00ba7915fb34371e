/** The six ways in which a client can read, with their words (§8, diss. §6.4). */
import type { ReadMode } from '../../raft/core/types.ts';

/** A read through the log is a command like any other, so Raft needs no name for it. */
export type ReadModeId = ReadMode | 'log';

export interface ReadModeDefinition {
  readonly id: ReadModeId;
  readonly label: string;
  /** Goes on from "C1 reads x". */
  readonly how: string;
  /** What it gives and what it costs, in a few words. */
  readonly words: string;
  /** Whether every answer is linearizable. For a lease that rests on the clocks. */
  readonly isSafe: boolean;
}

/** In the order in which they are shown. */
export const READ_MODES: readonly ReadModeDefinition[] = [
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
export const optionsRequiredBy = (way: ReadModeId): Partial<Record<'leases' | 'stickiness' | 'checkQuorum', true>> =>
  way === 'lease' ? { leases: true, stickiness: true, checkQuorum: true } : {};

export const DEFAULT_READ_MODE: ReadModeId = 'readIndex';
export const READ_MODE_IDS: readonly ReadModeId[] = READ_MODES.map(({ id }) => id);
export const isReadModeId = (id: unknown): id is ReadModeId => READ_MODE_IDS.some((way) => way === id);
export const readModeOf = (id: ReadModeId): ReadModeDefinition => READ_MODES.find((way) => way.id === id)!;
