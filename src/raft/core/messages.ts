/** What servers say to each other (Figures 2 and 13, and what lies beyond), with one maker per kind: one shape for the engine. */
import type { Entry, Snapshot } from './log.ts';
import type { Configuration, Index, RequestId, ServerId, Term } from './types.ts';

/** A message between servers; who sends to whom stands on the envelope (`send` effect, `message` input). */
export type Message =
  | RequestVoteRequest
  | RequestVoteResponse
  | AppendEntriesRequest
  | AppendEntriesResponse
  | InstallSnapshotRequest
  | InstallSnapshotResponse
  | PreVoteRequest
  | PreVoteResponse
  | TimeoutNowRequest
  | ReadIndexRequest
  | ReadIndexResponse;

export interface RequestVoteRequest {
  readonly type: 'RequestVoteRequest';
  readonly term: Term;
  readonly candidateId: ServerId;
  readonly lastLogIndex: Index;
  readonly lastLogTerm: Term;
  /** LT-3: the leader itself has asked for this election; absent otherwise. */
  readonly transfer?: true;
}
export interface RequestVoteResponse {
  readonly type: 'RequestVoteResponse';
  readonly term: Term;
  readonly voteGranted: boolean;
}
export interface AppendEntriesRequest {
  readonly type: 'AppendEntriesRequest';
  readonly term: Term;
  readonly leaderId: ServerId;
  readonly prevLogIndex: Index;
  readonly prevLogTerm: Term;
  readonly entries: readonly Entry[];
  readonly leaderCommit: Index;
  /** RI-3: the leader's last round of heartbeats; absent while it counts none. */
  readonly round?: number;
}
export interface AppendEntriesResponse {
  readonly type: 'AppendEntriesResponse';
  readonly term: Term;
  readonly success: boolean;
  /** success: last index this request verified (AE-7); refusal: 0. */
  readonly matchIndex: Index;
  /** The request's prevLogIndex, so that the leader recognises a refusal that has come too late (LR-5). */
  readonly prevLogIndex: Index;
  /** Refusal for a log mismatch (LR-6): the conflicting term, 0 when the log is too short; 0 otherwise. */
  readonly conflictTerm: Term;
  /** Refusal for a log mismatch (LR-6): first index of that term, or last index + 1; 0 otherwise. */
  readonly conflictIndex: Index;
  /** Refusal because the request's term is over (AE-1), not for its log. A leader learns that from `term`. */
  readonly oldTerm: boolean;
  /** RI-3: the request's round, if it had one and its term is not over. */
  readonly round?: number;
}

/** Figure 13: a part of a snapshot. Text stands for the bytes of the figure; `offset` counts its characters. */
export interface InstallSnapshotRequest {
  readonly type: 'InstallSnapshotRequest';
  readonly term: Term;
  readonly leaderId: ServerId;
  readonly lastIncludedIndex: Index;
  readonly lastIncludedTerm: Term;
  /** The members as of lastIncludedIndex. */
  readonly lastConfig: Configuration;
  readonly offset: number;
  readonly data: string;
  readonly done: boolean;
}
export interface InstallSnapshotResponse {
  readonly type: 'InstallSnapshotResponse';
  readonly term: Term;
  readonly lastIncludedIndex: Index;
  /** The request's, so that the leader recognises an answer that has come too late. */
  readonly offset: number;
  /** How much of the data the follower has. */
  readonly received: number;
  /** Its state covers lastIncludedIndex: the snapshot is installed, or was not needed. */
  readonly installed: boolean;
  /** Refusal because the request's term is over (SN-4). A leader learns that from `term`. */
  readonly oldTerm: boolean;
}

/** PV-1: "would you vote for me in `term`?" It is the term after the sender's, which the sender has not begun. */
export interface PreVoteRequest {
  readonly type: 'PreVoteRequest';
  readonly term: Term;
  readonly candidateId: ServerId;
  readonly lastLogIndex: Index;
  readonly lastLogTerm: Term;
}
export interface PreVoteResponse {
  readonly type: 'PreVoteResponse';
  /** PV-3: with a yes the term that was asked about, with a no the voter's own. */
  readonly term: Term;
  readonly voteGranted: boolean;
}

/** LT-3: the leader asks its successor to start an election at once. */
export interface TimeoutNowRequest {
  readonly type: 'TimeoutNowRequest';
  readonly term: Term;
}

/** RI-5: a follower asks its leader how far it must have applied the log to answer a read. */
export interface ReadIndexRequest {
  readonly type: 'ReadIndexRequest';
  readonly term: Term;
  readonly request: RequestId;
}
export interface ReadIndexResponse {
  readonly type: 'ReadIndexResponse';
  readonly term: Term;
  readonly request: RequestId;
  /** False: the server that was asked cannot say, as it does not lead. */
  readonly success: boolean;
  readonly readIndex: Index;
}

export function requestVoteRequest(
  term: Term,
  candidateId: ServerId,
  lastLogIndex: Index,
  lastLogTerm: Term,
): RequestVoteRequest {
  return { type: 'RequestVoteRequest', term, candidateId, lastLogIndex, lastLogTerm };
}

export function requestVoteResponse(term: Term, voteGranted: boolean): RequestVoteResponse {
  return { type: 'RequestVoteResponse', term, voteGranted };
}

export function appendEntriesRequest(
  term: Term,
  leaderId: ServerId,
  prevLogIndex: Index,
  prevLogTerm: Term,
  entries: readonly Entry[],
  leaderCommit: Index,
): AppendEntriesRequest {
  return { type: 'AppendEntriesRequest', term, leaderId, prevLogIndex, prevLogTerm, entries, leaderCommit };
}

export function appendEntriesResponse(
  term: Term,
  success: boolean,
  matchIndex: Index,
  prevLogIndex: Index,
  conflictTerm: Term,
  conflictIndex: Index,
  oldTerm = false,
): AppendEntriesResponse {
  const type = 'AppendEntriesResponse';
  return { type, term, success, matchIndex, prevLogIndex, conflictTerm, conflictIndex, oldTerm };
}

export function installSnapshotRequest(
  term: Term,
  leaderId: ServerId,
  { index, term: lastIncludedTerm, lastConfig }: Snapshot,
  offset: number,
  data: string,
  done: boolean,
): InstallSnapshotRequest {
  const type = 'InstallSnapshotRequest';
  return { type, term, leaderId, lastIncludedIndex: index, lastIncludedTerm, lastConfig, offset, data, done };
}

export function installSnapshotResponse(
  term: Term,
  { lastIncludedIndex, offset }: Pick<InstallSnapshotRequest, 'lastIncludedIndex' | 'offset'>,
  received: number,
  installed: boolean,
  oldTerm = false,
): InstallSnapshotResponse {
  return { type: 'InstallSnapshotResponse', term, lastIncludedIndex, offset, received, installed, oldTerm };
}

export function preVoteRequest(
  term: Term,
  candidateId: ServerId,
  lastLogIndex: Index,
  lastLogTerm: Term,
): PreVoteRequest {
  return { type: 'PreVoteRequest', term, candidateId, lastLogIndex, lastLogTerm };
}

export function preVoteResponse(term: Term, voteGranted: boolean): PreVoteResponse {
  return { type: 'PreVoteResponse', term, voteGranted };
}

export function timeoutNowRequest(term: Term): TimeoutNowRequest {
  return { type: 'TimeoutNowRequest', term };
}

export function readIndexRequest(term: Term, request: RequestId): ReadIndexRequest {
  return { type: 'ReadIndexRequest', term, request };
}

export function readIndexResponse(
  term: Term,
  request: RequestId,
  success: boolean,
  readIndex: Index,
): ReadIndexResponse {
  return { type: 'ReadIndexResponse', term, request, success, readIndex };
}

/** RI-3: the message with its round, where there is one. */
export function inRound<M extends AppendEntriesRequest | AppendEntriesResponse>(message: M, round?: number): M {
  return round === undefined ? message : { ...message, round };
}
