/** The interface between the monitor and the code of one check. */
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
  /** Reports a violation. */
  readonly report: (check: CheckId, found: Found) => void;
}
type Found = Omit<Violation, 'check' | 'event'>;

/** The monitor calls each hook before it records the change in the ghost state. */
export interface CheckHooks {
  /** The server has become leader. */
  readonly elected?: (change: ServerChange) => void;
  /** Its log differs from index `from` on, or ends before it. */
  readonly logChanged?: (change: ServerChange, from: Index) => void;
  /** It has taken or installed a snapshot. */
  readonly snapshotChanged?: (change: ServerChange, snapshot: Snapshot) => void;
  /** An entry has become committed. */
  readonly rowWritten?: (change: ServerChange, index: Index, row: CommittedRecord) => void;
  /** Its commitIndex has grown. */
  readonly commitAdvanced?: (change: ServerChange) => void;
  /** It has applied an entry; `expected` was the next index in order. */
  readonly applied?: (change: ServerChange, entry: Entry, expected: Index) => void;
}
