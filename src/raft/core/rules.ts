/**
 * Every decision of the protocol, one function each, in one table. The rest of the module asks the table in
 * `options.rules` and decides nothing itself, so that a lesson or a mutant breaks Raft by replacing exactly one of
 * these. They are pure, see only numbers and logs, and are named by what they answer.
 */
import { nextIndexAfterRejection } from './backtracking.ts';
import { countDifferences, quorumGroupsIn, isVoterIn, majorityOf } from './configuration.ts';
import { firstOfTerm, lastIndex, type Log, termAt } from './log.ts';
import { agreedIndex, type ServerSlots } from './quorum.ts';
import type { AppendEntriesRequest, AppendEntriesResponse, Message } from './messages.ts';
import {
  NOBODY,
  type Command,
  type Configuration,
  type Index,
  type Persistent,
  type RoleName,
  type ServerId,
  type Term,
  type WriteId,
  type Writes,
} from './types.ts';

export interface Rules {
  // State: what lasts, and what may be said before it does

  /** PS-1, PS-2, PS-4: what a restarted server finds of its durable copy. All of it, and nothing else. */
  readonly recovered: (durable: Persistent) => Persistent;
  /** PS-1, RV-4: the write that a message must wait for because it shows currentTerm or a vote; 0 for none. */
  readonly waitsForTerm: (writes: Writes) => WriteId;
  /** PS-3: the write that an acknowledgement must wait for because it promises the log; 0 for none. */
  readonly waitsForLog: (writes: Writes) => WriteId;
  /** PS-3: how far a leader counts its own copy: as far as its disk holds it. */
  readonly ownCopy: (durableIndex: Index, lastIndex: Index) => Index;
  /** PS-2: whether a candidate's vote for itself counts yet: when its disk holds it. */
  readonly ownVote: (writes: Writes) => boolean;

  // Rules for servers: terms and roles

  /** TM-1: whether a message makes this server adopt its term: any message, in any role, if the term is higher. */
  readonly adoptsTerm: (message: Message, currentTerm: Term, role: RoleName) => boolean;
  /** PS-2: whether following `term` clears the vote: only if it is a new term. */
  readonly clearsVote: (term: Term, currentTerm: Term) => boolean;
  /** EL-8: who is taken for the leader of a term that has just begun: nobody. */
  readonly leaderOfNewTerm: (formerLeader: ServerId) => ServerId;
  /** TM-3: whether a vote comes too late: its term is over. */
  readonly staleVote: (term: Term, currentTerm: Term) => boolean;
  /** TM-3: whether an answer to AppendEntries comes too late: its term is over. */
  readonly staleReply: (term: Term, currentTerm: Term) => boolean;
  /** RO-2, PV-5: whether AppendEntries of the current term ends this role: a candidacy, never a leadership. */
  readonly yieldsToLeader: (role: RoleName) => boolean;

  // RequestVote and elections

  /** EL-1, EL-4: whether an election timeout starts an election: at followers and candidates. */
  readonly campaigns: (role: RoleName) => boolean;
  /** EL-1: the term a candidate campaigns in. */
  readonly campaignTerm: (currentTerm: Term) => Term;
  /** EL-2: how long an election timer runs, given a fresh uniform draw from [min, max). The simulator asks. */
  readonly electionTimeout: (drawn: number, min: number) => number;
  /** RV-1: whether a request for votes is refused because its term is over. */
  readonly refusesOldCandidate: (term: Term, currentTerm: Term) => boolean;
  /** RV-2: whether this server may still give this candidate its vote of the term. */
  readonly mayVote: (votedFor: ServerId, candidateId: ServerId) => boolean;
  /** RV-3: whether the candidate's log is at least as up-to-date as the voter's: term first, then index (§5.4.1). */
  readonly upToDate: (lastLogTerm: Term, lastLogIndex: Index, ownLastTerm: Term, ownLastIndex: Index) => boolean;
  /** RV-5: whether answering a request for votes restarts the voter's election timer. */
  readonly restartsTimerOnVote: (granted: boolean) => boolean;
  /** EL-3: what a voter's answer leaves in its slot: 0 none, 1 yes, 2 no. A yes is for the whole term. */
  readonly ballot: (before: number, granted: boolean) => number;
  /** EL-3: votes (and CM-1: copies) needed to decide: a majority of the whole configuration. */
  readonly quorum: (voters: readonly ServerId[]) => number;
  /** EL-5: a new leader's nextIndex for every server. */
  readonly initialNextIndex: (lastIndex: Index) => Index;
  /** EL-5: a new leader's matchIndex for every other server: it knows nothing of them. */
  readonly initialMatchIndex: (lastIndex: Index) => Index;

  // Staying available: PreVote, CheckQuorum, loyalty, transfer

  /** PV-3: the term that a yes to a pre-vote names: the one asked about, which the voter has not begun either. */
  readonly termOfPreVote: (asked: Term, currentTerm: Term) => Term;
  /** PV-4: whether answering a pre-vote restarts the voter's election timer: never. */
  readonly restartsTimerOnPreVote: (granted: boolean) => boolean;
  /** CQ-1: whether a leader that so many have answered, itself included, leads on. */
  readonly mayLeadOn: (heard: number, needed: number) => boolean;
  /** CQ-3: whether a server that hears a leader ignores a candidate; `forced`: one that this leader has sent (LT-3). */
  readonly staysLoyal: (forced: boolean) => boolean;
  /** LT-1: whether a leader takes commands while it hands over to `transferee`; NOBODY while it does not. */
  readonly takesCommandDuring: (transferee: ServerId) => boolean;
  /** LT-2: whether a successor with a copy up to `matchIndex` may be told to lead: when it has the whole log. */
  readonly isLevel: (matchIndex: Index, lastIndex: Index) => boolean;
  /** LT-3: whether a server in this role starts an election because its leader asks: a follower does. */
  readonly leadsOnRequest: (role: RoleName) => boolean;

  // Changing the members

  /** JC-1: the groups that must agree, each by its majority: the members; while they change, the new and the old ones. */
  readonly groups: (configuration: Configuration) => readonly (readonly ServerId[])[];
  /** MC-9: whose agreement counts in a group when server `self` counts: that of its members, and of nobody else. */
  readonly counted: (group: readonly ServerId[], self: ServerId) => readonly ServerId[];
  /** MC-1: whether old and new members must both agree on the way from one to the other: unless one server changes. */
  readonly needsBoth: (before: readonly ServerId[], after: readonly ServerId[]) => boolean;
  /** MC-4, JC-4: whether another change may follow the last one: once that is committed. */
  readonly mayChangeAfter: (changeIndex: Index, commitIndex: Index) => boolean;
  /** MC-5: whether a leader may change the members: once it has committed an entry of its own term. */
  readonly mayChangeIn: (currentTerm: Term, committedTerm: Term) => boolean;
  /** MC-7: whether future voters must first catch up with the log. */
  readonly mustCatchUp: () => boolean;
  /** MC-7: whether a new server's progress keeps a round going. It does only if that server had not finished the round. */
  readonly extendsRound: (wasLagging: boolean) => boolean;
  /** MC-9: whether a leader that is no member any more leads on: until the change that removes it is committed. */
  readonly leadsOnRemoved: (changeIndex: Index, commitIndex: Index) => boolean;
  /**
   * LN-1, MC-10: whether a server stands for election: one that votes now, or did before the change that its log ends
   * with. `before` is the same as `now` once that change is committed.
   */
  readonly mayCampaign: (id: ServerId, now: Configuration, before: Configuration) => boolean;

  // Snapshots

  /** SN-1: whether the entries up to `index` may give way to a snapshot: once they are applied. */
  readonly mayCompact: (index: Index, lastApplied: Index) => boolean;
  /** SN-3: whether the entry at nextIndex is gone, so that the follower is sent the snapshot that ends at `baseIndex`. */
  readonly needsSnapshot: (nextIndex: Index, baseIndex: Index) => boolean;
  /** SN-6: whether a snapshot tells a follower anything that it has not committed. */
  readonly installs: (lastIncludedIndex: Index, commitIndex: Index) => boolean;
  /** SN-7: whether the log holds the snapshot's last entry, and with it all that follows there. */
  readonly keepsLog: (log: Log, lastIncludedIndex: Index, lastIncludedTerm: Term) => boolean;
  /** SN-5: whether the part that begins at `offset` is taken when so much is here: if it comes next. */
  readonly takesPart: (offset: number, received: number) => boolean;

  // AppendEntries at a follower

  /** AE-1: whether AppendEntries is refused because its term is over. */
  readonly refusesOldLeader: (term: Term, currentTerm: Term) => boolean;
  /** AE-1, AE-2: whether AppendEntries restarts the election timer: not if its term is over, but if it does not fit. */
  readonly restartsTimerOnAppend: (outcome: AppendOutcome) => boolean;
  /**
   * AE-2, SN-9: whether this log holds prevLogTerm at prevLogIndex. Heartbeats are checked like all others. What a
   * snapshot covers is committed, so it matches.
   */
  readonly consistent: (log: Log, request: AppendEntriesRequest) => boolean;
  /** AE-3: the lowest index where the log holds another term than the request: deleted from there on; 0 for none. */
  readonly conflict: (log: Log, request: AppendEntriesRequest) => Index;
  /** AE-4: how many of the request's entries the log holds already. The rest is appended. */
  readonly heldAlready: (log: Log, request: AppendEntriesRequest) => number;
  /** AE-5, CM-3: commitIndex after a request that verified the log up to `verified`; never lower than before. */
  readonly followerCommitIndex: (commitIndex: Index, leaderCommit: Index, verified: Index, lastIndex: Index) => Index;
  /** LR-6: the term that a refusal names: the follower's own at prevLogIndex, 0 when its log is too short. */
  readonly conflictTerm: (log: Log, prevLogIndex: Index) => Term;
  /** LR-6: the index that a refusal names: where that term begins, or last index + 1 when the log is too short. */
  readonly conflictIndex: (log: Log, prevLogIndex: Index) => Index;

  // Rules for leaders: replication and commitment

  /** LR-1, CL-1: whether a client's command is taken here. */
  readonly takesCommand: (role: RoleName) => boolean;
  /** LR-4: matchIndex after a success that verified the follower's log up to `verified`; never lower than before. */
  readonly matchAfterSuccess: (matchIndex: Index, verified: Index, lastIndex: Index) => Index;
  /** LR-5: whether a refusal answers an earlier request than the one that nextIndex stands for now. */
  readonly staleRefusal: (prevLogIndex: Index, nextIndex: Index) => boolean;
  /** LR-5, LR-6: nextIndex after a refusal: lower than before, never below matchIndex + 1. */
  readonly nextAfterRefusal: (log: Log, nextIndex: Index, matchIndex: Index, refusal: AppendEntriesResponse) => Index;
  /** CM-1, counting: the highest index that `needed` voters hold, if above `commitIndex`; else `commitIndex`. */
  readonly agreedIndex: (
    matchIndex: ServerSlots,
    voters: readonly ServerId[],
    needed: number,
    commitIndex: Index,
  ) => Index;
  /** CM-1, current term: whether a leader may commit the entry at `index` because a majority holds it (§5.4.2). */
  readonly mayCommit: (log: Log, index: Index, currentTerm: Term, commitIndex: Index) => boolean;
  /** LR-2: whether the client that waits for `index` is answered now: once the entry is applied. */
  readonly mayAnswer: (index: Index, lastApplied: Index) => boolean;

  // Clients and reads

  /** CL-3: what the log keeps of a command: all of it, its session and its number too. */
  readonly logged: (command: Command) => Command;
  /** RI-1, LL-3: whether a leader's commitIndex will do for reads: once it has committed an entry of its own term. */
  readonly mayReadIn: (currentTerm: Term, committedTerm: Term) => boolean;
  /** RI-3: whether a leader can be sure of leading when so many have answered since a read came, itself included. */
  readonly stillLeads: (heard: number, needed: number) => boolean;
  /** LL-2: whether a leader may rely on a lease: only where voters are loyal. */
  readonly mayLease: (stickiness: boolean) => boolean;
  /** LL-2: whether, where there are leases, a restarted server lets a minimum election timeout pass before it votes. */
  readonly waitsAfterRestart: () => boolean;
}

/** How AppendEntries fared: its term is over, or its prevLogIndex does not fit, or it was taken. */
export type AppendOutcome = 'old' | 'mismatch' | 'taken';

/** Raft as published. */
export const rules: Rules = {
  recovered: (durable) => durable,
  waitsForTerm: (writes) => (writes.term > writes.written ? writes.term : 0),
  waitsForLog: (writes) => (writes.log > writes.written ? writes.log : 0),
  ownCopy: (durableIndex) => durableIndex,
  ownVote: (writes) => writes.term <= writes.written,

  adoptsTerm: (message, currentTerm) => message.term > currentTerm,
  clearsVote: (term, currentTerm) => term > currentTerm,
  leaderOfNewTerm: () => NOBODY,
  staleVote: (term, currentTerm) => term < currentTerm,
  staleReply: (term, currentTerm) => term < currentTerm,
  yieldsToLeader: (role) => role !== 'leader',

  campaigns: (role) => role !== 'leader',
  campaignTerm: (currentTerm) => currentTerm + 1,
  electionTimeout: (drawn) => drawn,
  refusesOldCandidate: (term, currentTerm) => term < currentTerm,
  mayVote: (votedFor, candidateId) => votedFor === NOBODY || votedFor === candidateId,
  upToDate: (lastLogTerm, lastLogIndex, ownLastTerm, ownLastIndex) =>
    lastLogTerm > ownLastTerm || (lastLogTerm === ownLastTerm && lastLogIndex >= ownLastIndex),
  restartsTimerOnVote: (granted) => granted,
  ballot: (before, granted) => (before === 1 || granted ? 1 : 2),
  quorum: majorityOf,
  initialNextIndex: (last) => last + 1,
  initialMatchIndex: () => 0,

  termOfPreVote: (asked) => asked,
  restartsTimerOnPreVote: () => false,
  mayLeadOn: (heard, needed) => heard >= needed,
  staysLoyal: (forced) => !forced,
  takesCommandDuring: (transferee) => transferee === NOBODY,
  isLevel: (matchIndex, last) => matchIndex === last,
  leadsOnRequest: (role) => role === 'follower',

  groups: quorumGroupsIn,
  counted: (group) => group,
  needsBoth: (before, after) => countDifferences(before, after) > 1,
  mayChangeAfter: (changeIndex, commitIndex) => changeIndex <= commitIndex,
  mayChangeIn: (currentTerm, committedTerm) => committedTerm === currentTerm,
  mustCatchUp: () => true,
  extendsRound: (wasLagging) => wasLagging,
  leadsOnRemoved: (changeIndex, commitIndex) => changeIndex > commitIndex,
  mayCampaign: (id, now, before) => isVoterIn(now, id) || isVoterIn(before, id),

  mayCompact: (index, lastApplied) => index <= lastApplied,
  needsSnapshot: (nextIndex, baseIndex) => nextIndex <= baseIndex,
  installs: (lastIncludedIndex, commitIndex) => lastIncludedIndex > commitIndex,
  keepsLog: (log, lastIncludedIndex, lastIncludedTerm) => termAt(log, lastIncludedIndex) === lastIncludedTerm,
  takesPart: (offset, received) => offset === received,

  refusesOldLeader: (term, currentTerm) => term < currentTerm,
  restartsTimerOnAppend: (outcome) => outcome !== 'old',
  consistent: (log, { prevLogIndex, prevLogTerm }) =>
    prevLogIndex < log.base.index || termAt(log, prevLogIndex) === prevLogTerm,
  conflict: (log, { prevLogIndex, entries }) => {
    const overlap = Math.min(entries.length, lastIndex(log) - prevLogIndex);
    for (let i = Math.max(0, log.base.index - prevLogIndex); i < overlap; i++) {
      const index = prevLogIndex + 1 + i;
      if (termAt(log, index) !== entries[i]!.term) return index;
    }
    return 0;
  },
  heldAlready: (log, { prevLogIndex, entries }) => Math.min(entries.length, lastIndex(log) - prevLogIndex),
  followerCommitIndex: (commitIndex, leaderCommit, verified) => Math.max(commitIndex, Math.min(leaderCommit, verified)),
  conflictTerm: (log, prevLogIndex) => termAt(log, prevLogIndex),
  conflictIndex: (log, prevLogIndex) =>
    prevLogIndex > lastIndex(log) ? lastIndex(log) + 1 : firstOfTerm(log, prevLogIndex),

  takesCommand: (role) => role === 'leader',
  matchAfterSuccess: (matchIndex, verified) => Math.max(matchIndex, verified),
  staleRefusal: (prevLogIndex, nextIndex) => prevLogIndex !== nextIndex - 1,
  nextAfterRefusal: nextIndexAfterRejection,
  agreedIndex,
  mayCommit: (log, index, currentTerm) => termAt(log, index) === currentTerm,
  mayAnswer: (index, lastApplied) => index <= lastApplied,

  logged: (command) => command,
  mayReadIn: (currentTerm, committedTerm) => committedTerm === currentTerm,
  stillLeads: (heard, needed) => heard >= needed,
  mayLease: (stickiness) => stickiness,
  waitsAfterRestart: () => true,
};
