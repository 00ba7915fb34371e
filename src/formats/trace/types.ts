/**
 * A run as lines of JSON, for programs that are not this one. The first line is the run itself; then one line for the
 * state before the first event (`n` = 0), then one an event. Round trip: the first line alone gives all others.
 */
import type { Serial, Sessions } from '../../raft/clients/sessions.ts';
import type { Configuration, Role, ServerId, WaitingRead } from '../../raft/core/types.ts';
import type { Moment } from '../../history/index.ts';
import type { EventKind, Micros, ReadModeId, Run, SimOperation } from '../../sim/index.ts';

export interface TraceHeader {
  readonly raftarium: 'trace';
  readonly version: 1;
  readonly run: Run;
  /** How far it is known: how many lines follow. */
  readonly end: Moment;
}

export interface TraceLine {
  /** Events from 1 on: after event `n` the servers in `changed` are as it says. */
  readonly n: number;
  /** Simulated microseconds. */
  readonly t: Micros;
  readonly kind: EventKind | 'start';
  /** Where it happened: "S3"; "client", or "" for none. */
  readonly server: string;
  /** The message that arrived or was lost: `id`, `from`, `to`, `sentAt`, then its fields by their names in Figure 2. */
  readonly message?: Readonly<Record<string, unknown>>;
  /** What was done: `name`, `args`, and `refused` with the reason where it could not be done. */
  readonly command?: Readonly<Record<string, unknown>>;
  /** A client's operation, where it begins, goes on or ends. */
  readonly operation?: TraceOperation;
  /** Of `server`, where any of it has changed. */
  readonly serving?: TraceServing;
  /** Rules that acted or refused, by their ids. */
  readonly rules: readonly string[];
  /** Whole states of every server that changed; all of them in line 0, and one that is added in the line that adds it. */
  readonly changed: Readonly<Record<string, TraceServer>>;
}

export interface TraceServer {
  readonly up: boolean;
  readonly paused: boolean;
  /** It is paused while its clock runs on. */
  readonly stalled?: true;
  /** In per cent of the right speed; absent for 100. */
  readonly clockRate?: number;
  readonly role: Role['name'];
  readonly currentTerm: number;
  readonly votedFor: ServerId;
  readonly commitIndex: number;
  readonly lastApplied: number;
  /** What the log begins behind, by the names of Figure 13; absent where it begins with entry 1. */
  readonly snapshot?: TraceSnapshot;
  readonly log: readonly TraceEntry[];
}

export interface TraceEntry extends TraceCommand {
  readonly index: number;
  readonly term: number;
  /** Who the members are from here on; absent where they do not change. */
  readonly members?: Configuration;
}

export interface TraceSnapshot {
  readonly lastIncludedIndex: number;
  readonly lastIncludedTerm: number;
  /** The voters as of that entry. */
  readonly lastConfig: readonly ServerId[];
  /** All members as of that entry. */
  readonly members: Configuration;
  /** The store as of that entry. */
  readonly data: string;
  /** The one that was used longest ago comes first; absent without any. */
  readonly sessions?: Sessions;
}

export interface TraceCommand {
  readonly command: string;
  /** Of a command that is sent within a session. */
  readonly session?: Serial;
  /** Of `register`: beyond so many sessions the least recently used expire. */
  readonly mostSessions?: number;
}

export interface TraceOperation
  extends
    Pick<SimOperation, 'id' | 'client' | 'attempts' | 'retries' | 'outcome'>,
    Partial<Pick<SimOperation, 'result' | 'index' | 'remark'>> {
  readonly command: string;
  /** Absent for a write. */
  readonly way?: ReadModeId;
}

export interface TraceServing {
  readonly reads: readonly WaitingRead[];
  /** A leader's last round of heartbeats, and the end of its lease in microseconds of its own clock; 0 for none. */
  readonly round: number;
  readonly leaseUntil: number;
}
