/**
 * The words of the simulated world: the run (the one object everything else is derived from), what happens in it,
 * and what is told about it. Times are integer microseconds of simulated time since the start of the run.
 */
import type { RunOptionValues } from '../settings/options.ts';
import type { NamedCommand } from '../commands/index.ts';
import type { CommandRejection } from '../commands/rejections.ts';
import type { RunSettings } from '../settings/settings.ts';
import type { SimOperation } from './operation.ts';
import type { ReadModeId } from '../settings/read-modes.ts';
import type { Envelope, ServedRequest } from './envelope.ts';
import type { Facts, Fired } from '../../raft/core/reports.ts';
import type { MutantId } from '../../raft/mutants/index.ts';
import type { Index, Options, Server, ServerId, Term, TimerKind } from '../../raft/core/types.ts';

export type Micros = number;
/** Events are numbered from 0 in the order in which they are taken; -1 (`NO_EVENT`) means "none". */
export type EventId = number;
export const NO_EVENT: EventId = -1;
/** Messages are numbered from 1 in the order of sending: "drop m7" means the same for ever. */
export type MessageId = number;
/** Clients stand outside the cluster: an envelope from or to a client has this end. */
export const CLIENT: ServerId = 0;

export const SIMULATOR_VERSION = 1;

/** The one object: what was set and what was done. Everything else follows from it deterministically. */
export interface Run {
  readonly simulatorVersion: number;
  /** 32-bit unsigned. */
  readonly seed: number;
  readonly options: RunOptions;
  /** Servers that start with a history (Figure 7); those not named start fresh. */
  readonly initial?: readonly InitialServer[];
  /** manual: nothing fires unless chosen, and each choice advances time by one millisecond. */
  readonly clock: 'auto' | 'manual';
  readonly commands: readonly RunCommand[];
}

export interface RunOptions extends RunOptionValues {
  /** 1 to 51 (the page offers 1 to 9). */
  readonly servers: number;
  readonly maxEntries: number;
  /** How clients read; absent for ReadIndex. */
  readonly reads?: ReadModeId;
  /** A snapshot travels in so many parts; absent for as many as Raft's own default. */
  readonly snapshotParts?: number;
  /** Where the dials stand at the start; later moves are commands. */
  readonly dials: RunSettings;
  /** The rules that are off from the start; absent for none, which is Raft as published. */
  readonly unsafe?: readonly MutantId[];
  /** Added to each disk write that takes time, drawn uniformly from [0, writeJitter]; absent for none. */
  readonly writeJitter?: Micros;
  /**
   * A candidate's requests leave so long after its timeout, drawn uniformly from [0, askWithin], while the write of its
   * term is under way, as in the measurements of §9.3; absent: when that write is durable (PS-1). The log that they
   * name must be durable all the same. Its own vote and all that it says as a leader wait as ever, so this makes it
   * faster and nothing else.
   */
  readonly askWithin?: Micros;
}

export interface InitialServer {
  readonly id: ServerId;
  readonly currentTerm: Term;
  readonly votedFor: ServerId;
  /** Terms of the entries from index 1 on; commands are `set x <index>`. */
  readonly log: readonly Term[];
}

/** A command and its position in the run: at time `at`, after `after` events (commands included) at that same time. */
export interface RunCommand extends NamedCommand {
  readonly at: Micros;
  readonly after: number;
}

export type EventKind = 'boot' | 'deliver' | 'timeout' | 'written' | 'client' | 'command' | 'lost';

/** One taken event. `before` and `after` share everything that did not change, so keeping them costs a pointer each. */
export interface SimEvent {
  readonly id: EventId;
  readonly at: Micros;
  readonly kind: EventKind;
  /** Where it happened; CLIENT when no server took part. */
  readonly server: ServerId;
  /** What brought it about: the sending, the setting of the timer, the issuing of the write, the command. */
  readonly cause: EventId;
  /** When that began: the timer was set, the write issued, the message sent; `at` where nothing was waited for. */
  readonly since: Micros;
  /** The event before it at the same server: together with `cause` this is happened-before. */
  readonly previous: EventId;
  readonly envelope: Envelope | null;
  readonly timer: TimerKind | null;
  readonly command: RunCommand | null;
  readonly refusal: CommandRejection | null;
  /** Why `envelope` was lost here; null when nothing was lost. */
  readonly lost: LossReason | null;
  /** The client's operation as it stands after what the client did or heard here; null when no client took part. */
  readonly operation: SimOperation | null;
  /** The clients' requests that the server has answered here. */
  readonly served: readonly ServedRequest[];
  /** Where a disk write was finished: the last index of the log on disk; else 0. */
  readonly written: Index;
  readonly before: Server | null;
  /** Where the server took a snapshot: as it was just before that, with the entries that then went; else null. */
  readonly uncompacted: Server | null;
  readonly after: Server | null;
  readonly fired: readonly Fired[];
  /** What servers followed when it was taken: a run may switch that on its way. */
  readonly options: Options;
  /** Messages sent here: ids from `firstSent` on, `sent` of them. */
  readonly firstSent: MessageId;
  readonly sent: number;
  /** Bit set of `EventMark`: what kind of interest it holds. */
  readonly marks: number;
}

/** What makes an event worth a look; a bit each. */
export const EventMark = {
  role: 1,
  term: 2,
  vote: 4,
  refusal: 8,
  commit: 16,
  apply: 32,
  append: 64,
  truncate: 128,
  /** The reader broke something; see `act` for everything that the reader did. */
  fault: 256,
  client: 512,
  violation: 1024,
  lost: 2048,
  /** It reached a server that is paused and waits there; it is handled, as an event of its own, on resume. */
  waits: 4096,
  /** The reader did it, or tried to: any command but a client's write or read. */
  act: 8192,
} as const;
/** Marks of a key event: what the Events list shows first and `next key event` stops at. */
export const KEY_EVENT_MARKS =
  EventMark.role |
  EventMark.vote |
  EventMark.refusal |
  EventMark.commit |
  EventMark.truncate |
  EventMark.act |
  EventMark.client |
  EventMark.violation;

/** The five safety properties of Figure 3, and two early checks. */
export type CheckId =
  | 'electionSafety'
  | 'leaderAppendOnly'
  | 'logMatching'
  | 'leaderCompleteness'
  | 'stateMachineSafety'
  | 'commitRule'
  | 'applyOrder';

/** A failed check: which, where, and the two events that exclude each other. */
export interface Violation {
  readonly check: CheckId;
  readonly event: EventId;
  /** The earlier of the two events, NO_EVENT when only one is needed (the violating event shows it alone). */
  readonly against: EventId;
  readonly servers: readonly ServerId[];
  readonly index: Index;
  readonly term: Term;
  readonly facts: Facts;
}

/** One direction of a link that is flaky, slow, or both. */
export interface DegradedLink {
  readonly from: ServerId;
  readonly to: ServerId;
  /** Per cent of its messages, on top of what the whole network loses. */
  readonly loss: number;
  readonly delay: Micros;
}

export type LossReason = 'loss' | 'cut' | 'down' | 'dropped';

/** What kind of message, and between whom. */
export interface MessageSummary {
  readonly kind: MessageKind;
  readonly from: ServerId;
  readonly to: ServerId;
  /** The client at one end; absent between servers. */
  readonly client?: number;
}

/** What a message is to the eye (design: one message, one glyph). */
export type MessageKind =
  | 'voteRequest'
  | 'voteGranted'
  | 'voteRefused'
  | 'heartbeat'
  | 'append'
  | 'stored'
  | 'mismatch'
  | 'oldTerm'
  /** A part of a snapshot, and "it has arrived". */
  | 'snapshot'
  | 'snapshotPart'
  | 'preVoteRequest'
  | 'preVoteGranted'
  | 'preVoteRefused'
  | 'timeoutNow'
  /** RI-5: a follower's question, and the leader's answer with or without a readIndex. */
  | 'readIndexRequest'
  | 'readIndexGranted'
  | 'readIndexRefused'
  | 'clientRequest'
  | 'clientAnswer';
