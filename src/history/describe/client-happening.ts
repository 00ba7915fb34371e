/** What an event can mean to a client, and to the server that serves it. A `value` of null: the key has none. */
import type { SkipRule } from '../../raft/clients/sessions.ts';
import type { Index, ServerId, WaitingRead } from '../../raft/core/types.ts';
import type { ReadModeId } from '../../sim/settings/read-modes.ts';
import type { Micros } from '../../sim/state/types.ts';

export type ClientHappening = { readonly client: number } & (
  | { readonly what: 'clientSends'; readonly to: ServerId; readonly command: string; readonly attempt: number }
  | {
      readonly what: 'clientReads';
      readonly to: ServerId;
      readonly key: string;
      readonly way: ReadModeId;
      readonly attempt: number;
    }
  /** CL-2: it asks for a session, in which it will send `command`. */
  | { readonly what: 'clientRegisters'; readonly to: ServerId; readonly command: string }
  /** It keeps a write back until the session is there that it has asked for already. */
  | { readonly what: 'clientQueues'; readonly command: string }
  /** It cannot know what became of its last request. `waited` is 0 where a server has said so. */
  | {
      readonly what: 'clientRetries';
      readonly to: ServerId;
      readonly command: string;
      readonly waited: Micros;
      readonly as: 'read' | 'numbered' | 'unnumbered';
    }
  /** An answer that is not the result of its operation. */
  | {
      readonly what: 'clientHears';
      readonly from: ServerId;
      readonly command: string;
      readonly answer: 'notLeader' | 'tooLate' | 'unknown' | 'registered' | 'expired';
    }
  /** Its last word on a write. */
  | {
      readonly what: 'clientEnds';
      readonly command: string;
      readonly outcome: 'done' | 'unknown' | 'gaveUp';
      readonly result: string;
      readonly session?: 'repeated' | 'expired' | 'none';
    }
  /** Its last word on a read: `from` had applied the log up to `index`. */
  | {
      readonly what: 'clientSees';
      readonly from: ServerId;
      readonly key: string;
      readonly value: string | null;
      readonly index: Index;
    }
  | { readonly what: 'clientStopsReading'; readonly key: string; readonly attempts: number }
);

export type ServingHappening =
  | {
      readonly what: 'redirectsClient';
      readonly client: number;
      readonly leader: ServerId;
      readonly command: string;
      /** LT-1: it leads, and is handing over to this server. */
      readonly transferee?: ServerId;
    }
  | {
      readonly what: 'answersClient';
      readonly client: number;
      readonly command: string;
      readonly status: 'applied' | 'unknown' | 'registered' | 'repeated' | 'expired';
      readonly result: string;
    }
  /** `by`: what lets it answer now, which need not be the way that the client has asked for. */
  | {
      readonly what: 'answersRead';
      readonly client: number;
      readonly key: string;
      readonly value: string | null;
      readonly index: Index;
      readonly by: ReadModeId | 'applying';
    }
  | {
      readonly what: 'refusesRead';
      readonly client: number;
      readonly leader: ServerId;
      readonly because: 'notLeader' | 'noReadIndex' | 'tooMany';
    }
  /** A read begins to wait, or waits for the next thing. `client`: whose request has just brought it, else 0. */
  | ({
      readonly what: 'holdsRead';
      readonly client: number;
      readonly leader: ServerId;
      /** It was to go by lease. */
      readonly noLease: NoLeaseReason | null;
    } & Omit<WaitingRead, 'request'>)
  /** RI-3: an answer that does not suffice for the oldest read. `isOld`: it is of an earlier round. */
  | {
      readonly what: 'countsRound';
      readonly from: ServerId;
      readonly round: number;
      readonly lacking: number;
      readonly isOld: boolean;
    }
  /** RI-5; `readIndex` is null where it refuses. */
  | { readonly what: 'answersFollower'; readonly follower: ServerId; readonly readIndex: Index | null }
  /** LL-1: `until` goes by its own clock. */
  | { readonly what: 'renewsLease'; readonly round: number; readonly until: Micros }
  /** LL-2: it stays loyal, though it knows no leader. */
  | { readonly what: 'honoursLease' }
  /** CL-2, CL-5. A session has the number of the entry that opened it. */
  | { readonly what: 'opensSession'; readonly session: Index }
  | { readonly what: 'expiresSession'; readonly session: Index }
  /** It applies entry `index` without executing the command. */
  | {
      readonly what: 'skipsCommand';
      readonly index: Index;
      readonly command: string;
      readonly session: Index;
      readonly rule: SkipRule;
    };

/** Why a leader could not answer a read from its lease. */
export type NoLeaseReason =
  | 'leasesOff'
  | 'stickinessOff'
  | 'noCommitInTerm'
  | 'sentTimeoutNow'
  | 'notConfirmed'
  | 'expired';
