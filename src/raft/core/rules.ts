/**
 * Every decision of the protocol as a table of pure functions. The rest of the module always calls `options.rules`
 * instead of deciding for itself, so a rule can be disabled by replacing exactly one function. The function names are
 * released and some use former terms, so each comment gives the rule's id, its question and the correct answer.
 */
import { nextIndexAfterRejection } from './backtracking.ts';
import { countDifferences, quorumGroupsIn, isVoterIn, majorityOf } from './configuration.ts';
import { firstIndexOfTerm, lastIndex, type Log, termAt } from './log.ts';
import { highestMajorityIndex, type ValuesByServer } from './quorum.ts';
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
  // Persistence

  /** PS-1, PS-2, PS-4: the state that a restarted server recovers from its disk: all of it. */
  readonly recovered: (durable: Persistent) => Persistent;
  /** PS-1, RV-4: the write that a message containing currentTerm or a vote must wait for, or 0 for none. */
  readonly waitsForTerm: (writes: Writes) => WriteId;
  /** PS-3: the write that an acknowledgment of log entries must wait for, or 0 for none. */
  readonly waitsForLog: (writes: Writes) => WriteId;
  /** PS-3: the matchIndex that a leader uses for itself: the last index on its disk. */
  readonly ownCopy: (durableIndex: Index, lastIndex: Index) => Index;
  /** PS-2: whether a candidate may count its own vote: only once the vote is on disk. */
  readonly ownVote: (writes: Writes) => boolean;

  // Rules for servers: terms and roles

  /** TM-1: whether a server adopts a message's term: whenever that term is higher, for any message and role. */
  readonly adoptsTerm: (message: Message, currentTerm: Term, role: RoleName) => boolean;
  /** PS-2: whether becoming a follower in `term` clears votedFor: only if the term is new. */
  readonly clearsVote: (term: Term, currentTerm: Term) => boolean;
  /** EL-8: the value of leaderId at the start of a new term: `NOBODY`. */
  readonly leaderOfNewTerm: (formerLeader: ServerId) => ServerId;
  /** TM-3: whether a RequestVote reply is from an earlier term. */
  readonly staleVote: (term: Term, currentTerm: Term) => boolean;
  /** TM-3: whether an AppendEntries reply is from an earlier term. */
  readonly staleReply: (term: Term, currentTerm: Term) => boolean;
  /** RO-2, PV-5: whether AppendEntries from the current term makes a server a follower: unless it is the leader. */
  readonly yieldsToLeader: (role: RoleName) => boolean;

  // RequestVote and elections

  /** EL-1, EL-4: whether an election timeout starts an election: in every role but leader. */
  readonly campaigns: (role: RoleName) => boolean;
  /** EL-1: the term of a new election. */
  readonly campaignTerm: (currentTerm: Term) => Term;
  /** EL-2: the election timeout, given a fresh uniform sample from [min, max). The simulator calls this function. */
  readonly electionTimeout: (drawn: number, min: number) => number;
  /** RV-1: whether a server denies a RequestVote because it is from an earlier term. */
  readonly refusesOldCandidate: (term: Term, currentTerm: Term) => boolean;
  /** RV-2: whether a server may still vote for this candidate in the current term. */
  readonly mayVote: (votedFor: ServerId, candidateId: ServerId) => boolean;
  /** RV-3: whether the candidate's log is at least as up-to-date as the voter's: term first, then index (§5.4.1). */
  readonly upToDate: (lastLogTerm: Term, lastLogIndex: Index, ownLastTerm: Term, ownLastIndex: Index) => boolean;
  /** RV-5: whether replying to RequestVote resets the election timer: only if the vote is granted. */
  readonly restartsTimerOnVote: (granted: boolean) => boolean;
  /** EL-3: a voter's new ballot after a reply: 1 for granted, 2 for denied. A granted vote stays granted. */
  readonly ballot: (before: number, granted: boolean) => number;
  /** EL-3, CM-1: the number of votes or replicas needed: a majority of all voters. */
  readonly quorum: (voters: readonly ServerId[]) => number;
  /** EL-5: a new leader's nextIndex for every server. */
  readonly initialNextIndex: (lastIndex: Index) => Index;
  /** EL-5: a new leader's matchIndex for every other server. */
  readonly initialMatchIndex: (lastIndex: Index) => Index;

  // Availability: PreVote, CheckQuorum, leader stickiness and leadership transfer

  /** PV-3: the term in a granted pre-vote: the proposed term, not the voter's currentTerm. */
  readonly termOfPreVote: (proposedTerm: Term, currentTerm: Term) => Term;
  /** PV-4: whether replying to PreVote resets the election timer: never. */
  readonly restartsTimerOnPreVote: (granted: boolean) => boolean;
  /** CQ-1: whether a leader passes the quorum check, having heard from `heard` servers including itself. */
  readonly mayLeadOn: (heard: number, needed: number) => boolean;
  /** CQ-3: whether leader stickiness applies to a RequestVote. `forced` means that TimeoutNow caused it (LT-3). */
  readonly staysLoyal: (forced: boolean) => boolean;
  /** LT-1: whether a leader accepts commands. `transferee` is the transfer target, or `NOBODY` if there is none. */
  readonly takesCommandDuring: (transferee: ServerId) => boolean;
  /** LT-2: whether the transfer target is up to date, so that the leader may send TimeoutNow. */
  readonly isLevel: (matchIndex: Index, lastIndex: Index) => boolean;
  /** LT-3: whether a server in this role starts an election on TimeoutNow: only a follower does. */
  readonly leadsOnRequest: (role: RoleName) => boolean;

  // Membership changes

  /** JC-1: the groups that each need their own majority: the voters, plus C_old during joint consensus. */
  readonly groups: (configuration: Configuration) => readonly (readonly ServerId[])[];
  /** MC-9: the servers that `self` counts toward a group's majority: only the group's members. */
  readonly counted: (group: readonly ServerId[], self: ServerId) => readonly ServerId[];
  /** MC-1: whether a change needs joint consensus: if more than one voter is added or removed. */
  readonly needsBoth: (before: readonly ServerId[], after: readonly ServerId[]) => boolean;
  /** MC-4, JC-4: whether another change may start: once the last configuration entry is committed. */
  readonly mayChangeAfter: (changeIndex: Index, commitIndex: Index) => boolean;
  /** MC-5: whether a leader may change the configuration: once it has committed an entry from its current term. */
  readonly mayChangeIn: (currentTerm: Term, committedTerm: Term) => boolean;
  /** MC-7: whether a new server must catch up before it becomes a voter. */
  readonly mustCatchUp: () => boolean;
  /** MC-7: whether a new server's progress keeps a catch-up round alive: only if it had not finished the round. */
  readonly extendsRound: (wasLagging: boolean) => boolean;
  /** MC-9: whether a removed leader remains leader: until the entry that removes it is committed. */
  readonly leadsOnRemoved: (changeIndex: Index, commitIndex: Index) => boolean;
  /**
   * LN-1, MC-10: whether a server may start an election: if it is a voter in the latest configuration (`now`) or in the
   * previous one (`before`). Once the latest configuration is committed, `before` is the same as `now`.
   */
  readonly mayCampaign: (id: ServerId, now: Configuration, before: Configuration) => boolean;

  // Snapshots

  /** SN-1: whether a snapshot may replace the entries up to `index`: once they are applied. */
  readonly mayCompact: (index: Index, lastApplied: Index) => boolean;
  /**
   * SN-3: whether the entry at nextIndex is compacted, so that the follower needs the snapshot ending at `baseIndex`.
   */
  readonly needsSnapshot: (nextIndex: Index, baseIndex: Index) => boolean;
  /** SN-6: whether a follower installs a snapshot: only if it extends past the follower's commitIndex. */
  readonly installs: (lastIncludedIndex: Index, commitIndex: Index) => boolean;
  /** SN-7: whether a follower keeps the entries after a snapshot: if its log contains the snapshot's last entry. */
  readonly keepsLog: (log: Log, lastIncludedIndex: Index, lastIncludedTerm: Term) => boolean;
  /** SN-5: whether a follower accepts the chunk at `offset`: only if it directly follows the data received so far. */
  readonly takesPart: (offset: number, received: number) => boolean;

  // AppendEntries at a follower

  /** AE-1: whether a server rejects AppendEntries because it is from an earlier term. */
  readonly refusesOldLeader: (term: Term, currentTerm: Term) => boolean;
  /**
   * AE-1, AE-2: whether AppendEntries resets the election timer: even after a log mismatch, but not if it is stale.
   */
  readonly restartsTimerOnAppend: (outcome: AppendOutcome) => boolean;
  /**
   * AE-2, SN-9: the consistency check, which also applies to heartbeats: whether the log has prevLogTerm at
   * prevLogIndex. Entries covered by a snapshot are committed, so they always match.
   */
  readonly consistent: (log: Log, request: AppendEntriesRequest) => boolean;
  /** AE-3: the first index at which the log conflicts with the request, or 0. The follower truncates from there. */
  readonly conflict: (log: Log, request: AppendEntriesRequest) => Index;
  /** AE-4: how many of the request's entries are already in the log. The follower appends the rest. */
  readonly heldAlready: (log: Log, request: AppendEntriesRequest) => number;
  /** AE-5, CM-3: the new commitIndex after a request confirmed the log up to `verified`. It never decreases. */
  readonly followerCommitIndex: (commitIndex: Index, leaderCommit: Index, verified: Index, lastIndex: Index) => Index;
  /** LR-6: the conflictTerm of a rejection: the follower's term at prevLogIndex, or 0 if its log is too short. */
  readonly conflictTerm: (log: Log, prevLogIndex: Index) => Term;
  /**
   * LR-6: the conflictIndex of a rejection: the first index of that term, or last index + 1 if the log is too short.
   */
  readonly conflictIndex: (log: Log, prevLogIndex: Index) => Index;

  // Rules for leaders: replication and commitment

  /** LR-1, CL-1: whether a server in this role accepts client commands. */
  readonly takesCommand: (role: RoleName) => boolean;
  /** LR-4: the new matchIndex after a follower confirmed its log up to `verified`. It never decreases. */
  readonly matchAfterSuccess: (matchIndex: Index, verified: Index, lastIndex: Index) => Index;
  /** LR-5: whether a rejection is for an earlier request, sent before nextIndex last changed. */
  readonly staleRefusal: (prevLogIndex: Index, nextIndex: Index) => boolean;
  /** LR-5, LR-6: the new nextIndex after a rejection. It decreases, but never below matchIndex + 1. */
  readonly nextAfterRefusal: (log: Log, nextIndex: Index, matchIndex: Index, rejection: AppendEntriesResponse) => Index;
  /** CM-1, majority condition: the highest index that `needed` voters store, but at least `commitIndex`. */
  readonly agreedIndex: (
    matchIndex: ValuesByServer,
    voters: readonly ServerId[],
    needed: number,
    commitIndex: Index,
  ) => Index;
  /** CM-1, term condition: whether the entry at `index` may be committed by counting replicas (§5.4.2). */
  readonly mayCommit: (log: Log, index: Index, currentTerm: Term, commitIndex: Index) => boolean;
  /** LR-2: whether the leader may respond to the client waiting for `index`: once the entry is applied. */
  readonly mayAnswer: (index: Index, lastApplied: Index) => boolean;

  // Clients and reads

  /** CL-3: the part of a command that goes into the log: all of it, including the session and sequence number. */
  readonly logged: (command: Command) => Command;
  /** RI-1, LL-3: whether a leader may serve reads: once it has committed an entry from its current term. */
  readonly mayReadIn: (currentTerm: Term, committedTerm: Term) => boolean;
  /** RI-3: whether leadership is confirmed, given that `heard` servers (leader included) acknowledged the round. */
  readonly stillLeads: (heard: number, needed: number) => boolean;
  /** LL-2: whether a leader may rely on a lease: only with leader stickiness. */
  readonly mayLease: (stickiness: boolean) => boolean;
  /** LL-2: whether, with leases on, a restarted server waits for the minimum election timeout before it votes. */
  readonly waitsAfterRestart: () => boolean;
}

/** The outcome of AppendEntries: it was from an earlier term, failed the consistency check, or was accepted. */
export type AppendOutcome = 'old' | 'mismatch' | 'taken';

/** The correct rules, as published in the paper and the dissertation. */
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

  termOfPreVote: (proposedTerm) => proposedTerm,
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
    prevLogIndex > lastIndex(log) ? lastIndex(log) + 1 : firstIndexOfTerm(log, prevLogIndex),

  takesCommand: (role) => role === 'leader',
  matchAfterSuccess: (matchIndex, verified) => Math.max(matchIndex, verified),
  staleRefusal: (prevLogIndex, nextIndex) => prevLogIndex !== nextIndex - 1,
  nextAfterRefusal: nextIndexAfterRejection,
  agreedIndex: highestMajorityIndex,
  mayCommit: (log, index, currentTerm) => termAt(log, index) === currentTerm,
  mayAnswer: (index, lastApplied) => index <= lastApplied,

  logged: (command) => command,
  mayReadIn: (currentTerm, committedTerm) => committedTerm === currentTerm,
  stillLeads: (heard, needed) => heard >= needed,
  mayLease: (stickiness) => stickiness,
  waitsAfterRestart: () => true,
};
