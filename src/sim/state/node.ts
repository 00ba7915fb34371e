/** A simulated server: its Raft state, plus the process, disk, clock and timers that the protocol doesn't see. */
import type { Message } from '../../raft/core/messages.ts';
import type { Index, Persistent, Server, ServerId, WriteId } from '../../raft/core/types.ts';
import type { ClientResponse, ClientRequest, Envelope } from './envelope.ts';
import { EMPTY_STATE_MACHINE, type StateMachine } from './state-machine.ts';
import { type EventId, type Micros, NO_EVENT } from './types.ts';

export type ServerStatus = 'up' | 'paused' | 'down';

export interface SimNode {
  readonly id: ServerId;
  /** The Raft state. While the server is down, this is its state at the time of the crash. */
  server: Server;
  status: ServerStatus;
  /** The time of the last change of status. */
  statusChangedAt: Micros;
  /** The contents of the disk, from which the server restarts. */
  durable: Persistent;
  /** The id of the last durable write. */
  durableWrite: WriteId;
  /** The pending disk writes, oldest first. */
  writes: DiskWrite[];
  /** The sequence number of the queue entry that completes the oldest write; -1 if there is none. */
  writeSeq: number;
  /** Messages and client responses that are waiting for a disk write (PS-1, PS-3, RV-4). */
  held: HeldSend[];
  /** The messages and finished writes that arrived while the server was paused, in order of arrival. */
  inbox: InboxItem[];
  /** Writes that finished during a pause, whose notifications were requeued on resume. */
  writeNotifications: WriteNotification[];
  /** The client requests that have no response yet, oldest first. */
  requests: ClientRequest[];
  clock: ServerClock;
  /** Whether the current pause is a stall, which stops the process but not its clock. */
  stalled: boolean;
  readonly election: ServerTimer;
  readonly heartbeat: ServerTimer;
  /** Measures the minimum election timeout, for example since the server last heard from a leader. */
  readonly silence: ServerTimer;
  /** The counters of each timer's random stream. */
  electionDraws: number;
  heartbeatDraws: number;
  silenceDraws: number;
  machine: StateMachine;
  /** False until the server's first start, which is an event of its own. */
  booted: boolean;
  /** The last event at this server. */
  lastEventId: EventId;
}

/** A server's clock. It showed `reading` at the simulated time `at`, and runs at `rate` percent of normal speed. */
export interface ServerClock {
  readonly rate: number;
  readonly at: Micros;
  readonly reading: Micros;
}
export const ACCURATE_CLOCK: ServerClock = { rate: 100, at: 0, reading: 0 };

export interface ServerTimer {
  /** Infinity while the timer is not running. */
  deadline: Micros;
  /** The sequence number that orders it among events due at the same time. */
  seq: number;
  setAt: Micros;
  setBy: EventId;
  /** The remaining time while the server is paused; otherwise Infinity. */
  remaining: Micros;
  /**
   * The sequence number of the timer's queue entry, which may be due before a postponed deadline; -1 if there is none.
   */
  queuedSeq: number;
  queuedTime: Micros;
}

export interface DiskWrite {
  readonly write: WriteId;
  readonly persistent: Persistent;
  readonly lastIndex: Index;
  readonly dueAt: Micros;
  readonly issuedAt: Micros;
  readonly issuedBy: EventId;
}

/** Exactly one of `message` and `answer` is set. */
interface HeldSend {
  // The write that must be durable before this is sent.
  readonly after: WriteId;
  readonly to: ServerId;
  readonly message: Message | null;
  readonly answer: ClientResponse | null;
}

/** A message or a finished write: exactly one is set. */
export interface InboxItem {
  readonly envelope: Envelope | null;
  readonly write: DiskWrite | null;
}

interface WriteNotification {
  readonly seq: number;
  readonly write: DiskWrite;
}

export function createNode(server: Server): SimNode {
  return {
    id: server.id,
    server,
    status: 'up',
    statusChangedAt: 0,
    durable: server.persistent,
    durableWrite: 0,
    writes: [],
    writeSeq: -1,
    held: [],
    inbox: [],
    writeNotifications: [],
    requests: [],
    clock: ACCURATE_CLOCK,
    stalled: false,
    election: createTimer(),
    heartbeat: createTimer(),
    silence: createTimer(),
    electionDraws: 0,
    heartbeatDraws: 0,
    silenceDraws: 0,
    machine: EMPTY_STATE_MACHINE,
    booted: false,
    lastEventId: NO_EVENT,
  };
}

function createTimer(): ServerTimer {
  return {
    deadline: Infinity,
    seq: -1,
    setAt: 0,
    setBy: NO_EVENT,
    remaining: Infinity,
    queuedSeq: -1,
    queuedTime: Infinity,
  };
}

export function forkNode(node: SimNode): SimNode {
  return {
    ...node,
    writes: node.writes.slice(),
    held: node.held.slice(),
    inbox: node.inbox.slice(),
    writeNotifications: node.writeNotifications.slice(),
    requests: node.requests.slice(),
    election: { ...node.election },
    heartbeat: { ...node.heartbeat },
    silence: { ...node.silence },
  };
}
