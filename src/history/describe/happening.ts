/** Happenings: structured descriptions of what an event did. `narration` turns them into sentences. */
import type { Facts } from '../../raft/core/reports.ts';
import type { RuleId } from '../../raft/catalog/index.ts';
import type { Configuration, Index, RoleName, ServerId, Term } from '../../raft/core/types.ts';
import type { ChangeBlocker, ConfigurationStep } from '../../raft/membership/changes.ts';
import type { CommandArgs } from '../../sim/commands/params.ts';
import type { CommandRejection } from '../../sim/commands/rejections.ts';
import type { CommandName } from '../../sim/index.ts';
import type { ClientHappening, ServingHappening } from './client-happening.ts';
import type { LossReason, MessageKind, MessageSummary, Micros, Violation } from '../../sim/state/types.ts';

/**
 * During joint consensus, `group` says whether a count refers to C_old or C_new (JC-1). It is absent at other times.
 */
export interface CountedGroup {
  readonly group?: 'old' | 'new';
}
/** `without` is set if the leader does not count itself, because it is no longer a voter (MC-9). */
export interface QuorumCheck extends CountedGroup {
  readonly heard: number;
  readonly needed: number;
  readonly without?: true;
}

/**
 * One thing that happened in an event, as plain data. Every event has one or more, most important first. `first` and
 * `last` are log indexes, `needed` is the size of a majority, and `of` is the total number of voters or chunks.
 */
export type Happening =
  | { readonly what: 'boots' }
  /**
   * After `waited` without a heartbeat, the server started `term` and voted for itself. `again` means that it was
   * already a candidate.
   */
  | {
      readonly what: 'startsElection';
      readonly term: Term;
      readonly waited: Micros;
      readonly again: boolean;
      /** The leader whose TimeoutNow started the election (LT-3). */
      readonly asked?: ServerId;
      /** Set if the election follows a majority of pre-votes (PV-4). */
      readonly preVoted?: true;
    }
  /** `alone` is set if the leader has no other servers to send to. */
  | { readonly what: 'sendsHeartbeats'; readonly term: Term; readonly entries: number; readonly alone?: true }
  | { readonly what: 'votes'; readonly candidate: ServerId; readonly term: Term; readonly again: boolean }
  | {
      readonly what: 'deniesVote';
      readonly candidate: ServerId;
      readonly term: Term;
      readonly rule: RuleId;
      readonly facts: Facts;
    }
  | ({
      readonly what: 'countsVote';
      readonly from: ServerId;
      readonly granted: boolean;
      readonly votes: number;
      readonly needed: number;
      readonly of: number;
      readonly term: Term;
    } & CountedGroup)
  /** `both` is set if the winner has majorities in both C_old and C_new. */
  | {
      readonly what: 'becomesLeader';
      readonly term: Term;
      readonly votes: number;
      readonly of: number;
      readonly both?: true;
    }
  /** The server saw a higher term, adopted it and cleared its vote (TM-1). `was` is its previous role. */
  | {
      readonly what: 'adoptsTerm';
      readonly term: Term;
      readonly from: ServerId;
      readonly was: RoleName;
    }
  | {
      readonly what: 'followsLeader';
      readonly leader: ServerId;
      readonly term: Term;
      readonly was: Exclude<RoleName, 'leader'>;
    }
  | {
      readonly what: 'hearsHeartbeat';
      readonly leader: ServerId;
      readonly term: Term;
      /** Set if the server never starts elections, and so has no election timer to reset (LN-1). */
      readonly untimed?: true;
    }
  | { readonly what: 'stores'; readonly leader: ServerId; readonly first: Index; readonly last: Index }
  /** The follower already had every entry in the request, because of a duplicate or an overlap (AE-8). */
  | { readonly what: 'alreadyHasEntries'; readonly leader: ServerId; readonly last: Index }
  | { readonly what: 'rejectsEntries'; readonly leader: ServerId; readonly rule: RuleId; readonly facts: Facts }
  | { readonly what: 'removes'; readonly first: Index; readonly last: Index; readonly terms: readonly Term[] }
  | ({
      readonly what: 'countsCopy';
      readonly from: ServerId;
      readonly index: Index;
      readonly copies: number;
      readonly needed: number;
      /** Set if this replica does not count, because its server is a learner (LN-1) or is not a member. */
      readonly as?: 'learner' | 'none';
    } & CountedGroup)
  | { readonly what: 'lowersNextIndex'; readonly follower: ServerId; readonly nextIndex: Index; readonly was: Index }
  | {
      readonly what: 'commits';
      readonly first: Index;
      readonly last: Index;
      readonly copies: number;
      readonly of: number;
      /** The term of entry `last`. It is the leader's current term unless that commit rule is off. */
      readonly term: Term;
      /** Set if majorities of both C_old and C_new store the entry. */
      readonly both?: true;
    }
  | { readonly what: 'learnsCommit'; readonly first: Index; readonly last: Index; readonly leader: ServerId }
  /**
   * The entry is on a majority but is from an earlier term, so the leader cannot commit it by counting (Figure 8,
   * CM-1).
   */
  | { readonly what: 'mustNotCommit'; readonly index: Index; readonly term: Term; readonly copies: number }
  /** `members` is set for a configuration entry, which has no command. */
  | { readonly what: 'applies'; readonly index: Index; readonly command: string; readonly members?: Configuration }
  /**
   * The election timer expired after `waited`, and the server starts a pre-vote for `term` (PV-1). `was` is its
   * previous role.
   */
  | {
      readonly what: 'startsPreVote';
      readonly term: Term;
      readonly waited: Micros;
      readonly was: Exclude<RoleName, 'leader'>;
    }
  | { readonly what: 'wouldVote'; readonly candidate: ServerId; readonly term: Term }
  | {
      readonly what: 'deniesPreVote';
      readonly candidate: ServerId;
      readonly term: Term;
      readonly rule: RuleId;
      readonly facts: Facts;
    }
  | ({
      readonly what: 'countsPreVote';
      readonly from: ServerId;
      readonly granted: boolean;
      readonly votes: number;
      readonly needed: number;
      readonly of: number;
      readonly term: Term;
    } & CountedGroup)
  /**
   * Leader stickiness (CQ-3): the server ignores `candidate` and its term. `leader` is 0 if the reason is a lease that
   * may still be valid (LL-2).
   */
  | { readonly what: 'ignoresCandidate'; readonly candidate: ServerId; readonly term: Term; readonly leader: ServerId }
  /**
   * The server has not heard from its leader for `waited`. That is the minimum election timeout, unless the user
   * expired the timer early.
   */
  | { readonly what: 'losesLeaderContact'; readonly leader: ServerId; readonly waited: Micros; readonly rule: RuleId }
  /**
   * The result of CheckQuorum (CQ-1). `heard` counts the servers that responded since the last check, including the
   * leader.
   */
  | ({ readonly what: 'checksQuorum' } & QuorumCheck)
  | ({ readonly what: 'resigns'; readonly term: Term } & QuorumCheck)
  /**
   * The steps of a leadership transfer: it starts, the leader sends TimeoutNow, or it times out (LT-1
   * to LT-4).
   */
  | { readonly what: 'transfersLeadership'; readonly to: ServerId }
  | { readonly what: 'sendsTimeoutNow'; readonly to: ServerId }
  | { readonly what: 'abortsTransfer'; readonly to: ServerId }
  /** The leader delays a membership change (MC-4, MC-5, LT-1). `index` is the latest configuration entry. */
  | { readonly what: 'waitsToChange'; readonly rule: ChangeBlocker; readonly index: Index }
  /** New servers start a round of catching up to entry `upTo`, or finish the last round in time (MC-7). */
  | {
      readonly what: 'beginsRound' | 'endsRounds';
      readonly servers: readonly ServerId[];
      readonly round: number;
      readonly upTo: Index;
    }
  /**
   * The leader aborts the change. `silent` is true if the new servers stopped responding, and false if they were too
   * slow.
   */
  | {
      readonly what: 'abortsChange';
      readonly servers: readonly ServerId[];
      readonly round: number;
      readonly silent: boolean;
    }
  /**
   * The leader appends configuration entry `index`. `step` says whether it is a single-server change, C_old,new or
   * C_new.
   */
  | {
      readonly what: 'appendsConfiguration';
      readonly index: Index;
      readonly configuration: Configuration;
      readonly step: ConfigurationStep;
    }
  /**
   * The latest configuration in a follower's log changed (MC-2). `index` is 0 if it reverted because an entry was
   * deleted.
   */
  | { readonly what: 'learnsConfiguration'; readonly index: Index; readonly configuration: Configuration }
  /** The leader steps down because entry `index`, which removes it from the voters, is committed (MC-9). */
  | { readonly what: 'stepsDownAfterRemoval'; readonly index: Index }
  /**
   * The election timer was forced to expire, but the server is not a voter and starts no election (LN-1). `newcomer` is
   * a new server that has no configuration yet.
   */
  | { readonly what: 'doesNotCampaign'; readonly because: 'learner' | 'removed' | 'newcomer' }
  /** A snapshot replaced all entries up to `last` (SN-1). */
  | { readonly what: 'compacts'; readonly last: Index }
  /** The follower received a snapshot chunk that is not the last (SN-5). `part` counts from 1. */
  | { readonly what: 'receivesChunk'; readonly leader: ServerId; readonly last: Index; readonly part: number }
  /** The follower installed a snapshot that ends at `last` and discarded `removed` entries from its log (SN-8). */
  | { readonly what: 'installs'; readonly leader: ServerId; readonly last: Index; readonly removed: number }
  /** The follower already has every entry that the snapshot covers (SN-6, SN-7). */
  | { readonly what: 'needsNoSnapshot'; readonly leader: ServerId; readonly last: Index; readonly rule: RuleId }
  /**
   * The leader sends a snapshot chunk because it has compacted entry `next`, which the follower needs (SN-3, SN-5).
   */
  | {
      readonly what: 'sendsChunk';
      readonly to: ServerId;
      readonly next: Index;
      readonly last: Index;
      readonly part: number;
      readonly of: number;
      /** Whether the leader is resending a chunk that was not acknowledged. */
      readonly again: boolean;
    }
  | {
      readonly what: 'appendsCommand';
      readonly index: Index;
      readonly command: string;
      readonly term: Term;
      readonly client: number;
    }
  | { readonly what: 'ignores'; readonly from: ServerId; readonly rule: RuleId; readonly facts: Facts }
  | { readonly what: 'writesDisk'; readonly last: Index }
  | ClientHappening
  | ServingHappening
  | {
      readonly what: 'lost';
      readonly from: ServerId;
      readonly to: ServerId;
      readonly message: MessageKind;
      readonly why: LossReason;
      readonly client?: number;
    }
  /** A message or a completed disk write reached a paused server, which will handle it when it resumes. */
  | {
      readonly what: 'waits';
      readonly from: ServerId;
      readonly message: MessageKind | 'write';
      readonly client?: number;
    }
  | {
      readonly what: 'commanded';
      readonly name: CommandName;
      readonly args: CommandArgs;
      readonly refusal: CommandRejection | null;
      /** The message that the command acted on, if any. */
      readonly message?: MessageSummary;
    }
  | { readonly what: 'violates'; readonly violation: Violation };

export type HappeningOf<What extends Happening['what']> = Extract<Happening, { what: What }>;
