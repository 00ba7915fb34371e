/** The clients of a world, and what each of them remembers. */
import type { Index, RequestId, ServerId } from '../../raft/core/types.ts';
import type { ClientSettingId, Settings } from '../settings/settings.ts';
import { emptyList, type AppendOnlyList } from '../util/append-only-list.ts';
import { type EventId, NO_EVENT } from './types.ts';
import type { SimOperation } from './operation.ts';
import { DEFAULT_READ_MODE, type ReadModeId } from '../settings/read-modes.ts';

export interface SimClient {
  readonly id: number;
  /** Who it believes to lead; 0 when nobody. */
  leader: ServerId;
  /** Draws made so far from its stream of choices. */
  draws: number;
  /** CL-2: its session, 0 without one; and the last number that it gave a command. */
  clientId: Index;
  sequenceNum: number;
  /** RI-6: the highest index that an answer has shown it. */
  seen: Index;
  /** Servers that it neither reaches nor hears. */
  cutFrom: readonly ServerId[];
  /** Where it does not go by the dials of all. */
  dials: Partial<Pick<Settings, ClientSettingId>>;
  /** Its entry in the queue for the next operation that it begins by itself; -1 for none. */
  nextWork: number;
  /** The event that set it to work. */
  worksSince: EventId;
  /** The operation whose end it waits for before it begins another by itself; 0 for none. */
  busyWith: number;
}

export interface ClientPool {
  /** Client i at position i - 1: all that have ever been there. */
  readonly all: SimClient[];
  /** How they read unless they are told another way. */
  reads: ReadModeId;
  /** Operations without an outcome, in the order of invocation. */
  open: SimOperation[];
  /** Those with one, in the order of their return. */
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

/** Where a dial stands for this client. */
export const clientSetting = (dials: Settings, client: SimClient, id: ClientSettingId): number =>
  client.dials[id] ?? dials[id];
