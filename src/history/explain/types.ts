/** What can be asked about a history, and the answers as data. Words are made from them elsewhere. */
import type { Configuration, Index, ServerId, Term } from '../../raft/core/types.ts';
import type { CatchUpBlocker } from '../../raft/membership/catch-up.ts';
import type { ChangeBlocker, ChangeCommitRule } from '../../raft/membership/changes.ts';
import type { ElectionDeadlock } from '../../sim/analysis/election-deadlock.ts';
import type { QuorumDecision } from '../../sim/analysis/quorum-decisions.ts';
import type { IsolationReason } from '../../sim/analysis/reachability.ts';
import type { EventId, MessageId, MessageKind, Micros, Violation } from '../../sim/state/types.ts';
import type { EventRow } from '../describe/types.ts';
import type { PendingOperationDiagnosis, StaleReadDiagnosis } from './client-types.ts';
import type { Candidacy, MissingCopy } from './quorum-types.ts';

export type * from './client-types.ts';
export type * from './quorum-types.ts';

export type ExplanationQuery =
  | { readonly about: 'event'; readonly event: EventId }
  /** Why this entry is in this log. */
  | { readonly about: 'entry'; readonly server: ServerId; readonly index: Index; readonly term: Term }
  /** Why this leader cannot send the entry to whoever lacks it. */
  | { readonly about: 'unsent'; readonly server: ServerId; readonly index: Index }
  /** Why this server has the role, or the status, that it has now. */
  | { readonly about: 'role'; readonly server: ServerId }
  /** Why this message is on its way: the event that sent it. */
  | { readonly about: 'message'; readonly message: MessageId }
  /** Why a client's operation has this outcome, or none yet. */
  | { readonly about: 'operation'; readonly operation: number }
  /** The same for the last operation of a client. */
  | { readonly about: 'client'; readonly client: number }
  /** Why there is no leader, or who leads. */
  | { readonly about: 'leader' }
  /** Why the votes and copies of this server do not count. */
  | { readonly about: 'voter'; readonly server: ServerId }
  /** Why this server goes by other members than the leader (MC-2). */
  | { readonly about: 'members'; readonly server: ServerId }
  /** Why the members have not changed as they are to, or the event that changed them last, or gave that up. */
  | { readonly about: 'change' };

/** One step of a causal chain. */
export interface CausalLink {
  readonly row: EventRow;
  /** How this step led to the next one towards the event in question. */
  readonly by: CausalLinkKind;
  /** With `behind`: who was left behind, and where its log ended then. */
  readonly left?: { readonly server: ServerId; readonly last: Index };
}
export type CausalLinkKind =
  /** It sent the message that arrived, or was lost. */
  | 'message'
  /** It set the timer that ran out. */
  | 'timer'
  /** It issued the disk write. */
  | 'write'
  /** It is an act of the user's, or what the user set off. */
  | 'act'
  /** Nothing came because of it: a cut, a crash, a loss. */
  | 'silence'
  /** It kept entries from a server, which is sent a snapshot now. */
  | 'behind'
  /** It set the pace of a clock, or made a link flaky or slow. */
  | 'setting'
  /** It belongs to what a client asked for, or was told. */
  | 'client'
  /** Earlier at the same server: it made the state that decided. */
  | 'state'
  /** The event in question itself. */
  | 'self';

export interface Explanation {
  readonly query: ExplanationQuery;
  /** The moment that it is true of. */
  readonly now: Micros;
  /** The event that answers the question: it appended the entry, made the leader. Null when nothing did. */
  readonly event: EventRow | null;
  /** Oldest first; the last is the event itself. It begins at a timer, a client, a fault or an act. */
  readonly causes: readonly CausalLink[];
  /** What it led to so far, in the order of time. */
  readonly effects: readonly EventRow[];
  /** Messages it sent that are still on their way. */
  readonly inFlight: readonly {
    readonly message: MessageId;
    readonly kind: MessageKind;
    readonly to: ServerId;
    readonly deliverAt: Micros;
  }[];
  /** About an entry, a role: what is missing. Null when nothing is. */
  readonly diagnosis: Diagnosis | null;
  /** What the event decided, and who agreed: an election, a commit. Null where it decided nothing. */
  readonly decision: QuorumDecision | null;
  /** Of the properties that the event broke, those that stand on decisions: which, and whose majorities should have met. */
  readonly quorumConflicts: readonly QuorumConflict[];
}

/** The decisions behind a broken property (Figure 10). */
export interface QuorumConflict {
  readonly violation: Violation;
  /** Two that exclude each other, the earlier one first; or one alone, which no majority has made. */
  readonly decisions: readonly QuorumDecision[];
  /** Who agreed to both, and why that did not help; nobody where the two quorums do not meet. */
  readonly overlap: readonly QuorumOverlap[];
}
export interface QuorumOverlap {
  readonly server: ServerId;
  readonly because: OverlapFailure;
}
export type OverlapFailure =
  /** Of two elections: it voted in both. */
  | 'votedTwice'
  /** It was counted for a vote that it did not give, or for an entry that it never had. */
  | 'notVoted'
  | 'neverHad'
  /** Of a commit and an election: it had the entry, and voted for a log that is newer and lacks it; or against RV-3. */
  | 'newerLog'
  | 'olderLog'
  /** It had the entry no more when it voted; or not yet. */
  | 'lostEntry'
  | 'votedBefore'
  /** Of two commits: it put one entry in the place of the other. */
  | 'replacedEntry';

/** `safe`: no future leader can overwrite the entry. `undecided`: the logs by themselves do not settle it. */
export type EntrySafety = 'safe' | 'unsafe' | 'undecided';

/** Why something has not happened. */
export type Diagnosis =
  | PendingOperationDiagnosis
  | StaleReadDiagnosis
  /** An entry has not been committed in this run. */
  | {
      readonly kind: 'notCommitted';
      readonly index: Index;
      readonly term: Term;
      /** How many of the members have stored it, and how many it takes; `group`: of whom, while old and new ones decide. */
      readonly copies: number;
      readonly needed: number;
      readonly group?: 'old' | 'new';
      /** Every server has it and keeps it: it cannot be lost all the same. */
      readonly everywhere: boolean;
      /** Only for an entry from the starting logs, which may have been committed before the run began. */
      readonly safety?: EntrySafety;
      /** Who would have to commit it; 0 when nobody leads. */
      readonly leader: ServerId;
      readonly leaderTerm: Term;
      /**
       * What stands in the way besides missing copies: nobody leads; the leader does not hold it; it is of an older term,
       * so it waits for an entry of the leader's own (CM-1), or would if that rule were on; the leader can commit nothing
       * new.
       */
      readonly blocked: 'noLeader' | 'leaderLacksIt' | 'olderTerm' | 'ruleOff' | LeaderStuckReason | '';
      /** With `olderTerm`: the leader's own entry that it waits for; 0 while there is none. */
      readonly own: Index;
      readonly missing: readonly MissingCopy[];
    }
  /** Another entry is committed in its place, or before it at `other`. */
  | {
      readonly kind: 'superseded';
      readonly index: Index;
      readonly term: Term;
      readonly other: Index;
      /** It may stay all the same, since Raft's promises do not hold. */
      readonly stays: boolean;
    }
  /** An entry is committed, but this server does not know yet. */
  | {
      readonly kind: 'commitUnknown';
      readonly server: ServerId;
      readonly index: Index;
      readonly term: Term;
      readonly leader: ServerId;
      readonly leaderTerm: Term;
      /**
       * Nobody tells it, or nobody who has it; the leader waits itself, for answers or for an entry of its own term
       * (CM-1); the leader knows, and does not reach it; '': it is told next.
       */
      readonly blocked: 'noLeader' | 'leaderLacksIt' | 'answers' | 'olderTerm' | 'unreached' | '';
      readonly own: Index;
      readonly missing: readonly MissingCopy[];
    }
  /** An entry lies in this server's snapshot, so it can be sent to nobody; `last`: the snapshot's last entry. */
  | {
      readonly kind: 'compacted';
      readonly server: ServerId;
      readonly index: Index;
      readonly last: Index;
      /** It leads, so others may need the entry of it. */
      readonly leads: boolean;
      /** Who lacks the entry; nobody where it does not lead. */
      readonly missing: readonly MissingCopy[];
    }
  /** LT-1: a leader takes no commands, because it is handing over to `to`; at `at` it gives that up. */
  | {
      readonly kind: 'handsOver';
      readonly leader: ServerId;
      readonly to: ServerId;
      readonly at: Micros;
      /** What its successor lacks of the log; null once it has been sent the call to lead. */
      readonly missing: MissingCopy | null;
    }
  /** The members are to change, and have not yet, or not for good. */
  | { readonly kind: 'changePending'; readonly wait: MembershipChangeWait }
  /** The votes and copies of a server do not count. */
  | {
      readonly kind: 'noVoter';
      readonly server: ServerId;
      readonly as: 'learner' | 'newcomer' | 'removed';
      /** It is to become a voter: what that waits for. */
      readonly wait: MembershipChangeWait | null;
      /** MC-12: it goes on standing for election, which may end the term of any leader, or is ignored (PV-2, CQ-3). */
      readonly disturbs: 'deposes' | 'ignored' | '';
    }
  /** A server goes by other members than the leader; `since`: by which entry, 0 for what the run began with. */
  | {
      readonly kind: 'configurationDiffers';
      readonly server: ServerId;
      readonly own: Configuration;
      readonly since: Index;
      readonly leader: ServerId;
      readonly now: Configuration;
      readonly leaderSince: Index;
      /**
       * It lacks the leader's entry; its own is not in the leader's log; it is sent nothing more; it has the entry, which
       * counts once applied.
       */
      readonly because: 'behind' | 'diverged' | 'removed' | 'notApplied';
      readonly missing: MissingCopy | null;
    }
  /** Nobody leads, or whoever leads can commit nothing new. */
  | {
      readonly kind: 'noLeader';
      readonly needed: number;
      /** Of whom so many are needed, while old and new members both decide. */
      readonly group?: 'old' | 'new';
      /** Who leads all the same; 0 for nobody. */
      readonly leader: ServerId;
      readonly leaderTerm: Term;
      /** How many members are up, and how many can talk with one of them at most, itself included. */
      readonly up: number;
      readonly most: number;
      readonly candidates: readonly Candidacy[];
      /** Who hears that leader, which can commit nothing, and so wants no other (PV-2, CQ-3). */
      readonly stickyVoters: readonly ServerId[];
      /** CQ-1: that leader will step down for want of answers, or before that for the term that somebody answers with. */
      readonly checksQuorum: 'on' | 'off' | 'ruleOff' | 'newerTerm';
      /** Timers and votes do not go together (EL-7): a round of votes may take longer than a timer; null when not. */
      readonly slow: { readonly round: Micros; readonly shortest: Micros; readonly longest: Micros } | null;
      /** Present when no server can ever be elected. */
      readonly deadlock?: ElectionDeadlock;
      /** Whose election timer ends first, and when; 0 when all hear a leader, or none ends by itself: see `manual`. */
      readonly next: ServerId;
      readonly at: Micros;
      readonly manual: boolean;
    };

/** What a change of the members waits for. */
export interface MembershipChangeWait {
  /** 0 for nobody. */
  readonly leader: ServerId;
  /**
   * The rule that lets it not begin; while it is under way, the one by which it is committed: by old and new members (JC-1),
   * or by the new ones (MC-3).
   */
  readonly rule: ChangeBlocker | CatchUpBlocker | ChangeCommitRule | 'noLeader';
  /** The entry that must be committed, or that future voters must reach; 0 where there is none yet. */
  readonly index: Index;
  /** MC-7: who catches up, and in which round. */
  readonly round: number;
  readonly servers: readonly ServerId[];
  readonly missing: readonly MissingCopy[];
}

/** Why a leader commits nothing, whatever it holds. */
export type LeaderStuckReason = Exclude<IsolationReason, ''> | 'paused';

/** What a server can know of another: the last it heard from it. */
export interface LastHeard {
  readonly server: ServerId;
  /** NO_EVENT when it has heard nothing since it started. */
  readonly event: EventId;
  readonly at: Micros;
  /** Its own; of a supporter the one about which it was asked. */
  readonly term: Term;
  /** What the message showed its sender to be; a supporter would vote for the server (PV-2). */
  readonly role: 'leader' | 'candidate' | 'preCandidate' | 'follower' | 'supporter' | 'unknown';
  /** Last index that it has shown to hold; 0 when none was shown. */
  readonly lastIndex: Index;
}
export interface ServerKnowledge {
  readonly server: ServerId;
  readonly others: readonly LastHeard[];
}
