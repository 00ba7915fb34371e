/** What is missing of one server, and why: its vote, its copy, its answer. */
import type { ServerId, Term } from '../../raft/core/types.ts';
import type { Micros } from '../../sim/state/types.ts';

export interface Candidacy {
  readonly server: ServerId;
  /** PV-1: it has not begun the term, and asks who would vote for it. */
  readonly isPreVote: boolean;
  readonly term: Term;
  readonly votes: number;
  readonly needed: number;
  readonly group?: 'old' | 'new';
  /** MC-10: it has been removed, or is a learner, so its own vote does not count. */
  readonly isNonVoter?: true;
  /** With votes that may still come it has enough. */
  readonly mayWin: boolean;
  readonly missing: readonly MissingVote[];
}
export interface MissingVote {
  readonly server: ServerId;
  readonly because: MissingVoteReason;
  /** As in `MissingCopy`. */
  readonly at: Micros;
  /** To whom its vote went; 0 for nobody. */
  readonly votedFor: ServerId;
  /** Whom it takes for the leader; 0 for nobody. */
  readonly leader: ServerId;
}
export type MissingVoteReason =
  | Exclude<
      MissingCopyReason,
      | 'learner'
      | 'mismatch'
      | 'lacksConfirmed'
      | 'snapshotFirst'
      | 'notSent'
      | 'gone'
      | 'refused'
      | 'nextRound'
      | 'laterRound'
      | 'untold'
      | 'newsLost'
      | 'forgotten'
    >
  | 'votedFor'
  | 'log'
  /** By Raft as published it would vote (RV-3). */
  | 'logRuleOff'
  /** It has voted for the candidate, and its answer cannot get back, or did not. */
  | 'votedUnheard'
  | 'voteLost'
  /** The candidate asks when its own disk has the new term. */
  | 'notAsked'
  /** It hears a leader and wants no other (PV-2, CQ-3), at least until `at`. */
  | 'sticky'
  /** It did so when it was asked, or the question was lost: the next election asks again. */
  | 'unanswered'
  | 'saidNo';

/** A server that something is missing of: its copy, its acknowledgement, or the news that an entry is committed. */
export interface MissingCopy {
  readonly server: ServerId;
  readonly because: MissingCopyReason;
  /** When what is under way ends: the arrival, the write; Infinity when nothing is. */
  readonly at: Micros;
}
export type MissingCopyReason =
  /** LN-1: it has the entry or not, and does not count. */
  | 'learner'
  | 'down'
  | 'paused'
  /** Nothing gets there. */
  | 'cut'
  /** Its answers do not get back. */
  | 'unheard'
  /** The request, or the entry, is on its way there. */
  | 'onItsWay'
  /** Its answer is on its way back. */
  | 'answerOnItsWay'
  /** It is being written to its disk. */
  | 'writing'
  /** The last one was lost; whoever leads sends it again. */
  | 'lost'
  /** Its log does not match yet, the leader steps back. */
  | 'mismatch'
  /** Its log does not hold what it has confirmed, and no leader steps back behind that. */
  | 'lacksConfirmed'
  /** The leader has dropped what it needs first, and sends it a snapshot (SN-3). */
  | 'snapshotFirst'
  /** It is in a newer term, and refuses. */
  | 'newerTerm'
  | 'notSent'
  /** It refused the entry, or will; it had the entry, and has it no more. */
  | 'refused'
  | 'gone'
  /** The next heartbeat tells it. */
  | 'nextRound'
  /** RI-3: the round that it must answer has not begun. */
  | 'laterRound'
  /** It has the entry; that it is committed was never said to it, or the message was lost. */
  | 'untold'
  | 'newsLost'
  /** It knew: commitIndex does not outlast a crash. */
  | 'forgotten';
