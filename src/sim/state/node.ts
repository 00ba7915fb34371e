/** A simulated server: its Raft state, plus the process, disk, clock and timers that the protocol doesn't see. */
import type { Message } from '#raft/core/messages.ts';
import type { Index, Persistent, Server, ServerId, WriteId } from '#raft/core/types.ts';
import type { ClientResponse, ClientRequest, Envelope } from './envelope.ts';
import { EMPTY_STATE_MACHINE, type StateMachine } from './state-machine.ts';
import { type EventId, type Micros, NO_EVENT } from './types.ts';
import { NOT_QUEUED } from './event-queue.ts';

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
  lastDurableWriteId: WriteId;
  /** The pending disk writes, oldest first. */
  pendingWrites: DiskWrite[];
  /** The sequence number of the event queue entry that completes the oldest write, or `NOT_QUEUED`. */
  oldestWriteSeq: number;
  /** Messages and client responses that are waiting for a disk write. */
  sendsAwaitingDisk: HeldSend[];
  /** The messages and finished writes that arrived while the server was paused, in order of arrival. */
  inbox: InboxItem[];
  /** Writes that finished during a pause, whose notifications were requeued on resume. */
  writeNotifications: WriteNotification[];
  /** The client requests that have no response yet, oldest first. */
  requests: ClientRequest[];
  clock: ServerClock;
  /** Whether the current pause is a stall, which stops the process but not its clock. */
  isPausedWithClockRunning: boolean;
  readonly electionTimer: ServerTimer;
  readonly heartbeatTimer: ServerTimer;
  /** Measures the minimum election timeout, for example since the server last heard from a leader. */
  readonly minElectionTimer: ServerTimer;
  /** How many random numbers each timer has drawn so far. */
  electionDrawCount: number;
  heartbeatDrawCount: number;
  minElectionDrawCount: number;
  stateMachine: StateMachine;
  /** The servers that have received a RequestVote of its current term. */
  askedVoters: readonly ServerId[];
  /** False until the server's first start, which is an event of its own. */
  hasBooted: boolean;
  /** The last event at this server. */
  lastEventId: EventId;
}

/** A server's clock. It showed `readingAtAnchor` at the simulated time `anchorTime`. */
export interface ServerClock {
  readonly ratePercent: number;
  readonly anchorTime: Micros;
  readonly readingAtAnchor: Micros;
}
export const ACCURATE_CLOCK: ServerClock = { ratePercent: 100, anchorTime: 0, readingAtAnchor: 0 };

export interface ServerTimer {
  /** Infinity while the timer is not running. */
  deadline: Micros;
  /** The sequence number that orders it among events due at the same time. */
  seq: number;
  setAt: Micros;
  setEventId: EventId;
  /** Whether its duration is a random election timeout. */
  isRandom: boolean;
  /** The remaining time while the server is paused; otherwise Infinity. */
  remaining: Micros;
  /**
   * The sequence number of the timer's entry in the event queue, or `NOT_QUEUED`. Postponing the deadline doesn't move
   * the entry, so `queuedTime` can be earlier than `deadline`.
   */
  queuedSeq: number;
  queuedTime: Micros;
}

export interface DiskWrite {
  readonly write: WriteId;
  /** The state that is being written, and the last index of its log. */
  readonly persistent: Persistent;
  readonly lastIndex: Index;
  readonly dueAt: Micros;
  readonly issuedAt: Micros;
  readonly issueEventId: EventId;
}

/** Exactly one of `message` and `response` is set. */
interface HeldSend {
  readonly requiredWriteId: WriteId;
  readonly to: ServerId;
  readonly message: Message | null;
  readonly response: ClientResponse | null;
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
    lastDurableWriteId: 0,
    pendingWrites: [],
    oldestWriteSeq: NOT_QUEUED,
    sendsAwaitingDisk: [],
    inbox: [],
    writeNotifications: [],
    requests: [],
    clock: ACCURATE_CLOCK,
    isPausedWithClockRunning: false,
    electionTimer: createTimer(),
    heartbeatTimer: createTimer(),
    minElectionTimer: createTimer(),
    electionDrawCount: 0,
    heartbeatDrawCount: 0,
    minElectionDrawCount: 0,
    stateMachine: EMPTY_STATE_MACHINE,
    askedVoters: [],
    hasBooted: false,
    lastEventId: NO_EVENT,
  };
}

function createTimer(): ServerTimer {
  return {
    deadline: Infinity,
    seq: NOT_QUEUED,
    setAt: 0,
    setEventId: NO_EVENT,
    isRandom: false,
    remaining: Infinity,
    queuedSeq: NOT_QUEUED,
    queuedTime: Infinity,
  };
}

/** Returns a copy that can be simulated further without changing the original. */
export function forkNode(node: SimNode): SimNode {
  return {
    ...node,
    pendingWrites: node.pendingWrites.slice(),
    sendsAwaitingDisk: node.sendsAwaitingDisk.slice(),
    inbox: node.inbox.slice(),
    writeNotifications: node.writeNotifications.slice(),
    requests: node.requests.slice(),
    electionTimer: { ...node.electionTimer },
    heartbeatTimer: { ...node.heartbeatTimer },
    minElectionTimer: { ...node.minElectionTimer },
  };
}

/** A server that is down has only what is on its disk. */
export const persistentStateOf = ({ status, durable, server }: SimNode): Persistent =>
  status === 'down' ? durable : server.persistent;
