/** The text for a rule that delays a membership change. */
import type { MembershipChangeWait } from '../../history/index.ts';
import type { Index, ServerId } from '../../raft/core/types.ts';
import type { RichText } from './parts.ts';

export interface ChangeWaitText {
  /** The answer to "Why?". `index` is the entry that must be committed, or that new servers must reach. */
  readonly explanation: (wait: MembershipChangeWait) => readonly RichText[];
  /** The change has started: its configuration entry is already in the log. */
  readonly hasStarted?: true;
}

/** A rule that keeps a change from starting. */
export interface ChangeBlockerText extends ChangeWaitText {
  /** The status line of the pending change; `newServers` are those that are catching up. */
  readonly status: (leader: ServerId, newServers: readonly ServerId[]) => string;
}

/** A rule that already blocks a change when the leader is asked for it. */
export interface ChangeDelayText extends ChangeBlockerText {
  /** The reason in the Events list; `index` is the latest configuration entry. */
  readonly reason: (index: Index) => RichText;
}
