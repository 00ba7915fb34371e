/** What a check declares: its words, and the moments at which it looks. */
import type { Entry, Snapshot } from '../../raft/core/log.ts';
import type { Index, Server, ServerId } from '../../raft/core/types.ts';
import type { CheckId, EventId, Violation } from '../state/types.ts';
import type { Ghost, CommittedRecord } from '../state/ghost.ts';

/** What an event changed at one server. */
export interface ServerChange {
  readonly ghost: Ghost;
  readonly server: ServerId;
  readonly before: Server;
  readonly after: Server;
  readonly event: EventId;
  /** Says that the property is broken here. */
  readonly report: (check: CheckId, found: Found) => void;
}
type Found = Omit<Violation, 'check' | 'event'>;

/** A safety property or an early check: its text, and how it is checked. */
export interface CheckDefinition<Id extends string = string> {
  readonly id: Id;
  readonly label: string;
  readonly section: string;
  /** What must hold. */
  readonly statement: string;
  /** What is wrong, in a few words. */
  readonly headline: (violation: Violation) => string;
  /** The same as a sentence, with who and where. */
  readonly sentence: (violation: Violation) => string;
  readonly watch: CheckHooks;
}

/** When a check looks, and what at. Each moment comes before the ghost has taken note of it. */
export interface CheckHooks {
  /** The server has become leader. */
  readonly elected?: (change: ServerChange) => void;
  /** Its log differs from index `from` on, or ends before it. */
  readonly logChanged?: (change: ServerChange, from: Index) => void;
  /** It has taken or installed a snapshot. */
  readonly snapshotChanged?: (change: ServerChange, snapshot: Snapshot) => void;
  /** An entry is truly committed that was not before. */
  readonly rowWritten?: (change: ServerChange, index: Index, row: CommittedRecord) => void;
  /** Its commitIndex has grown. */
  readonly commitAdvanced?: (change: ServerChange) => void;
  /** It has applied an entry; `expected` was the next index in order. */
  readonly applied?: (change: ServerChange, entry: Entry, expected: Index) => void;
}
