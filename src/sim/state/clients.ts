/** The state of the simulated clients. */
import type { Index, RequestId, ServerId } from '../../raft/core/types.ts';
import type { ClientSettingId, Settings } from '../settings/settings.ts';
import { emptyList, type AppendOnlyList } from '../util/append-only-list.ts';
import { type EventId, NO_EVENT } from './types.ts';
import type { SimOperation } from './operation.ts';
import { DEFAULT_READ_MODE, type ReadModeId } from '../settings/read-modes.ts';

export interface SimClient {
  readonly id: number;
  /** The server that the client believes is the leader; 0 if it has no guess. */
  leader: ServerId;
  /** The counter of the client's random stream. */
  draws: number;
  /**
   * The client's session id, or 0 without a session (CL-2). `sequenceNum` is the last number that it gave a command.
   */
  clientId: Index;
  sequenceNum: number;
  /** The highest log index that the client has seen in a response, for monotonic reads (RI-6). */
  seen: Index;
  /** The servers that the client is disconnected from, in both directions. */
  cutFrom: readonly ServerId[];
  /** This client's overrides of the global settings. */
  dials: Partial<Pick<Settings, ClientSettingId>>;
  /** The sequence number of the queue entry for the client's next automatic operation; -1 if there is none. */
  nextWork: number;
  /** The event that started the client's automatic operations. */
  worksSince: EventId;
  /** The id of the operation that must finish before the client starts its next automatic one; 0 if there is none. */
  busyWith: number;
}

export interface ClientPool {
  /** Every client that has ever existed in the run. Client i is at position i - 1. */
  readonly all: SimClient[];
  /** The read mode for reads that don't specify one. */
  reads: ReadModeId;
  /** The pending operations, in order of invocation. */
  open: SimOperation[];
  /** The finished operations, in order of completion. */
  closed: AppendOnlyList<SimOperation>;
  nextOperation: number;
  nextRequest: RequestId;
}

export function createClients(reads: ReadModeId = DEFAULT_READ_MODE): ClientPool {
  return { all: [], reads, open: [], closed: emptyList(), nextOperation: 1, nextRequest: 1 };
}

export function createClient(id: number): SimClient {
  return {
    id,
    leader: 0,
    draws: 0,
    clientId: 0,
    sequenceNum: 0,
    seen: 0,
    cutFrom: [],
    dials: {},
    nextWork: -1,
    worksSince: NO_EVENT,
    busyWith: 0,
  };
}

export function forkClients(clients: ClientPool): ClientPool {
  return { ...clients, all: clients.all.map((client) => ({ ...client })), open: clients.open.slice() };
}

export const clientOf = ({ all }: ClientPool, id: number): SimClient => all[id - 1]!;

/** Returns the client's own value of a setting, or the global value if it has none. */
export const clientSetting = (settings: Settings, client: SimClient, id: ClientSettingId): number =>
  client.dials[id] ?? settings[id];
