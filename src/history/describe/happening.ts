/** What an event can mean: the sentences of a run, before they are words. */
import type { Facts } from '../../raft/core/reports.ts';
import type { RuleId } from '../../raft/catalog/index.ts';
import type { Configuration, Index, RoleName, ServerId, Term } from '../../raft/core/types.ts';
import type { ChangeBlocker, ConfigurationStep } from '../../raft/membership/changes.ts';
import type { CommandArgs } from '../../sim/commands/params.ts';
import type { CommandRejection } from '../../sim/commands/rejections.ts';
import type { CommandName } from '../../sim/index.ts';
import type { ClientHappening, ServingHappening } from './client-happening.ts';
import type { LossReason, MessageKind, MessageSummary, Micros, Violation } from '../../sim/state/types.ts';

/** JC-1: while old and new members must both agree, whose majority is meant; absent at all other times. */
export interface CountedGroup {
  readonly group?: 'old' | 'new';
}
/** `without`: the leader does not count itself, since it is no voter any more (MC-9). */
export interface QuorumCheck extends CountedGroup {
  readonly heard: number;
  readonly needed: number;
  readonly without?: true;
}

/** What an event meant, as plain data; words are made from it elsewhere. An event has one or more, most telling first. */
export type Happening =
  | { readonly what: 'boots' }
  /** Waited so long without a heartbeat, then started `term` and voted for itself. `again`: it was a candidate already. */
  | {
      readonly what: 'startsElection';
      readonly term: Term;
      readonly waited: Micros;
      readonly again: boolean;
      /** LT-3: the leader that has asked for it. */
      readonly asked?: ServerId;
      /** PV-4: a majority has said that it would vote for it. */
      readonly preVoted?: true;
    }
  /** `alone`: it is the only server. */
  | { readonly what: 'sendsHeartbeats'; readonly term: Term; readonly entries: number; readonly alone?: true }
  | { readonly what: 'votes'; readonly candidate: ServerId; readonly term: Term; readonly again: boolean }
  | {
      readonly what: 'refusesVote';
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
  /** `both`: majorities of the old and of the new members have voted for it. */
  | {
      readonly what: 'becomesLeader';
      readonly term: Term;
      readonly votes: number;
      readonly of: number;
      readonly both?: true;
    }
  /** A higher term was seen: adopted, vote cleared; `was` is the role it gave up (TM-1). */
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
      /** LN-1: it stands for no election, so no timer runs that could start anew. */
      readonly untimed?: true;
    }
  | { readonly what: 'stores'; readonly leader: ServerId; readonly first: Index; readonly last: Index }
  /** Re-delivery or overlap: nothing was missing (AE-8). */
  | { readonly what: 'hasAlready'; readonly leader: ServerId; readonly last: Index }
  | { readonly what: 'refusesEntries'; readonly leader: ServerId; readonly rule: RuleId; readonly facts: Facts }
  | { readonly what: 'removes'; readonly first: Index; readonly last: Index; readonly terms: readonly Term[] }
  | ({
      readonly what: 'countsCopy';
      readonly from: ServerId;
      readonly index: Index;
      readonly copies: number;
      readonly needed: number;
      /** Why this copy does not count: its server is a learner (LN-1), or no member. */
      readonly as?: 'learner' | 'none';
    } & CountedGroup)
  | { readonly what: 'stepsBack'; readonly follower: ServerId; readonly nextIndex: Index; readonly was: Index }
  | {
      readonly what: 'commits';
      readonly first: Index;
      readonly last: Index;
      readonly copies: number;
      readonly of: number;
      /** Of entry `last`: the leader's own, unless the rule that asks for it is off. */
      readonly term: Term;
      /** Majorities of the old and of the new members hold it. */
      readonly both?: true;
    }
  | { readonly what: 'learnsCommit'; readonly first: Index; readonly last: Index; readonly leader: ServerId }
  /** On a majority but of an older term (Figure 8): CM-1 refuses. */
  | { readonly what: 'mustNotCommit'; readonly index: Index; readonly term: Term; readonly copies: number }
  /** `members`: the entry says who they are, and no command. */
  | { readonly what: 'applies'; readonly index: Index; readonly command: string; readonly members?: Configuration }
  /** PV-1: its timer ended after so long, and it asks whether it would be elected in `term`. `was`: until then. */
  | {
      readonly what: 'asksFirst';
      readonly term: Term;
      readonly waited: Micros;
      readonly was: Exclude<RoleName, 'leader'>;
    }
  | { readonly what: 'wouldVote'; readonly candidate: ServerId; readonly term: Term }
  | {
      readonly what: 'refusesPreVote';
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
  /** CQ-3: it hears a leader, so it does not answer `candidate`, and does not take over its term. `leader` 0: LL-2. */
  | { readonly what: 'staysLoyal'; readonly candidate: ServerId; readonly term: Term; readonly leader: ServerId }
  /** It has not heard its leader for so long, which is the shortest election timeout unless the reader has cut it short. */
  | { readonly what: 'missesLeader'; readonly leader: ServerId; readonly waited: Micros; readonly rule: RuleId }
  /** CQ-1: so many have answered since the last check, itself included. */
  | ({ readonly what: 'checksQuorum' } & QuorumCheck)
  | ({ readonly what: 'resigns'; readonly term: Term } & QuorumCheck)
  /** LT-1 to LT-4: a leader begins to hand over; tells its successor to go ahead; is not relieved in time. */
  | { readonly what: 'handsOver'; readonly to: ServerId }
  | { readonly what: 'letsLead'; readonly to: ServerId }
  | { readonly what: 'leadsOn'; readonly to: ServerId }
  /** MC-4, MC-5, LT-1: a leader that was asked to change the members does not begin yet. `index`: the last change. */
  | { readonly what: 'waitsToChange'; readonly rule: ChangeBlocker; readonly index: Index }
  /** MC-7: future voters are to get all up to entry `upTo`; they have got it in time; they never did. */
  | {
      readonly what: 'beginsRound' | 'endsRounds';
      readonly servers: readonly ServerId[];
      readonly round: number;
      readonly upTo: Index;
    }
  /** `silent`: nothing was heard of them; else they were too slow. */
  | {
      readonly what: 'givesUpChange';
      readonly servers: readonly ServerId[];
      readonly round: number;
      readonly silent: boolean;
    }
  /** A leader changes the members with entry `index`. `step`: at once; with old and new deciding together; the new alone. */
  | {
      readonly what: 'changesMembers';
      readonly index: Index;
      readonly configuration: Configuration;
      readonly step: ConfigurationStep;
    }
  /** MC-2: who the members are by the log of another server than the leader; `index` 0: as before an entry that has gone. */
  | { readonly what: 'learnsMembers'; readonly index: Index; readonly configuration: Configuration }
  /** MC-9: a leader that is no voter any more steps down, since entry `index` says so and is committed. */
  | { readonly what: 'leavesOffice'; readonly index: Index }
  /** LN-1: its election timer was made to end, and it starts no election. */
  | { readonly what: 'doesNotStand'; readonly because: 'learner' | 'removed' | 'newcomer' }
  /** SN-1: a snapshot has taken the place of all entries up to `last`. */
  | { readonly what: 'compacts'; readonly last: Index }
  /** SN-5: one of the parts has arrived, counted from 1, and more are to come. */
  | { readonly what: 'takesPart'; readonly leader: ServerId; readonly last: Index; readonly part: number }
  /** SN-8: it begins anew behind entry `last`; so many entries of its own went. */
  | { readonly what: 'installs'; readonly leader: ServerId; readonly last: Index; readonly removed: number }
  /** SN-6, SN-7: it has all that the snapshot covers. */
  | { readonly what: 'needsNoSnapshot'; readonly leader: ServerId; readonly last: Index; readonly rule: RuleId }
  /** SN-3, SN-5: the leader sends a part, because it has dropped entry `next`, which the follower needs. */
  | {
      readonly what: 'sendsPart';
      readonly to: ServerId;
      readonly next: Index;
      readonly last: Index;
      readonly part: number;
      readonly of: number;
      /** The same part as before: nobody has confirmed it. */
      readonly again: boolean;
    }
  | {
      readonly what: 'takesCommand';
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
  /** It reached a server that is paused, which will handle it on resume. */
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
      /** What it was done to, where that is a message. */
      readonly message?: MessageSummary;
    }
  | { readonly what: 'violates'; readonly violation: Violation };

export type HappeningOf<What extends Happening['what']> = Extract<Happening, { what: What }>;
