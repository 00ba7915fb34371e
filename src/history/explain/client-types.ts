/** Why a client has no answer, or a stale one, as data. */
import type { Index, ServerId } from '../../raft/core/types.ts';
import type { NoLeaseReason } from '../describe/client-happening.ts';
import type { HappeningOf } from '../describe/happening.ts';
import type { Micros } from '../../sim/state/types.ts';
import type { MissingCopy } from './quorum-types.ts';

/** A client waits for `asked`. */
export interface PendingOperationDiagnosis {
  readonly kind: 'noAnswer';
  readonly client: number;
  readonly command: string;
  readonly asked: ServerId;
  /** CL-2: what it has asked for so far is a session. */
  readonly registers: boolean;
  readonly wait: OperationWait;
  /** For a lease read that waits for a round of heartbeats instead: why it could not use the lease. */
  readonly noLease?: NoLeaseReason;
  /** When it stops waiting for this request; Infinity where no timeout runs. */
  readonly until: Micros;
}
/** `server`: where it is held up. For a read at a follower that may be the leader. */
export type OperationWait = { readonly server: ServerId } & (
  | { readonly for: 'request' | 'answer' | 'question' | 'readIndex'; readonly at: Micros }
  /** `pause`: the client's own, after a refusal. `crashed`: since it was asked. `cut`: the client's link. */
  | { readonly for: 'session' | 'pause' | 'resume' | 'disk' | 'crashed' | 'cut' | 'lost' | 'questionLost' }
  /** `number`: of the round, or of the entry; 0 while the leader has no entry of its term. `leader` sends what is missing. */
  | {
      readonly for: 'entry' | 'commit' | 'round' | 'apply';
      readonly number: number;
      readonly leader: ServerId;
      readonly missing: readonly MissingCopy[];
    }
);

/** A read was answered from an older state than one that a client knew of before it began. */
export interface StaleReadDiagnosis {
  readonly kind: 'stale';
  readonly server: ServerId;
  readonly answer: HappeningOf<'answersRead'>;
  /** That client's operation; `index`: the entry that its answer rests on. */
  readonly newer: {
    readonly client: number;
    readonly isRead: boolean;
    readonly value: string | null;
    readonly index: Index;
  };
  /** Who had been elected in a later term than the server knew of; 0 for nobody. */
  readonly successor: ServerId;
}
