/** A server's place in the world: Raft's own state plus everything around it that the protocol cannot see. */
import type { Message } from '../../raft/core/messages.ts';
import type { Index, Persistent, Server, ServerId, WriteId } from '../../raft/core/types.ts';
import type { ClientResponse, ClientRequest, Envelope } from './envelope.ts';
import { EMPTY_STATE_MACHINE, type StateMachine } from './state-machine.ts';
import { type EventId, type Micros, NO_EVENT } from './types.ts';

export type ServerStatus = 'up' | 'paused' | 'down';

export interface SimNode {
  readonly id: ServerId;
  /** While down: what it knew when it crashed. */
  server: Server;
  status: ServerStatus;
  /** Time of the last change of status. */
  since: Micros;
  /** What the disk holds: a restart begins from here. */
  durable: Persistent;
  /** Last write that is durable; writes are numbered anew after each restart. */
  durableWrite: WriteId;
  /** Writes under way, oldest first. */
  writes: DiskWrite[];
  /** Sequence number of the completion that is scheduled for the oldest write, -1 when none is. */
  writeSeq: number;
  /** Messages and answers that wait for a write (PS-1, PS-3, RV-4). */
  held: HeldSend[];
  /** What arrived while it was paused, in order of arrival. */
  inbox: InboxItem[];
  /** Finished writes that a resume has put back into the queue. */
  reports: Report[];
  /** What clients have asked and not been answered, oldest first: its open connections. */
  requests: ClientRequest[];
  clock: ServerClock;
  /** While paused: only the process stands still, and its clock runs on. */
  stalled: boolean;
  readonly election: ServerTimer;
  readonly heartbeat: ServerTimer;
  readonly silence: ServerTimer;
  /** Draws made so far from the streams of each timer. */
  electionDraws: number;
  heartbeatDraws: number;
  silenceDraws: number;
  machine: StateMachine;
  /** False until its first boot, which is an event at time 0. */
  booted: boolean;
  /** Last event here. */
  previous: EventId;
}

/** A server's own clock: it showed `showed` at the time `at`, and runs at `rate` per cent of the right speed. */
export interface ServerClock {
  readonly rate: number;
  readonly at: Micros;
  readonly showed: Micros;
}
export const ACCURATE_CLOCK: ServerClock = { rate: 100, at: 0, showed: 0 };

export interface ServerTimer {
  /** Infinity while it does not run. */
  deadline: Micros;
  /** Its place among what is due at the same time. */
  seq: number;
  setAt: Micros;
  setBy: EventId;
  /** While paused: what is left of it. */
  remaining: Micros;
  /** Its entry in the queue, which may come up before a deadline that was put off since; -1 when there is none. */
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

interface Report {
  readonly seq: number;
  readonly write: DiskWrite;
}

export function createNode(server: Server): SimNode {
  return {
    id: server.id,
    server,
    status: 'up',
    since: 0,
    durable: server.persistent,
    durableWrite: 0,
    writes: [],
    writeSeq: -1,
    held: [],
    inbox: [],
    reports: [],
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
    previous: NO_EVENT,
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
    reports: node.reports.slice(),
    requests: node.requests.slice(),
    election: { ...node.election },
    heartbeat: { ...node.heartbeat },
    silence: { ...node.silence },
  };
}
