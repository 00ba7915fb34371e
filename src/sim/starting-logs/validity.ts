/**
 * Checks whether a set of logs can occur together in Raft. Every reported problem is real, because each follows from a
 * property in the paper (§5.2 to §5.4). The check is incomplete: it examines one term at a time, so it accepts a few
 * impossible states, such as three servers in term 4 whose logs each have one entry, from terms 1, 2 and 3.
 */
import { majorityOf } from '../../raft/core/quorum.ts';
import type { Index, ServerId, Term } from '../../raft/core/types.ts';
import { REQUEST_VOTE_RULES } from '../../raft/elections/voter.ts';
import type { InitialServer, Run } from '../state/types.ts';
import { findLogMatchingViolation, type LogMatchingViolation } from './log-matching.ts';

/** One server's term and log. The checks need all servers of the cluster, including those that are down. */
export type ServerLog = Pick<InitialServer, 'id' | 'currentTerm' | 'log'>;

/** The logs and terms that a run's servers start with. */
export const startingLogs = ({ initial = [], options }: Run): readonly ServerLog[] =>
  Array.from(
    { length: options.servers },
    (_, i) => initial.find(({ id }) => id === i + 1) ?? { id: i + 1, currentTerm: 0, log: [] },
  );

export type StartingLogProblem =
  /** The entry's term is lower than that of the entry before it. */
  | { readonly kind: 'termDecreases'; readonly server: ServerId; readonly index: Index; readonly term: Term }
  /** The entry's term is higher than the server's currentTerm. */
  | { readonly kind: 'termAboveCurrentTerm'; readonly server: ServerId; readonly index: Index; readonly term: Term }
  /** The logs have the same entry at `index` but different entries at the earlier `differingIndex` (Log Matching). */
  | ({
      readonly kind: 'logMatching';
      readonly servers: readonly [ServerId, ServerId];
      readonly term: Term;
    } & LogMatchingViolation)
  /** The term's entries begin at different indexes in two logs, so the term had two leaders (Election Safety). */
  | {
      readonly kind: 'twoLeaders';
      readonly term: Term;
      readonly servers: readonly [ServerId, ServerId];
      readonly termStartIndexes: readonly [Index, Index];
    }
  /** No majority can have elected a leader in the entry's term with the log that precedes the entry. */
  | { readonly kind: 'unwinnableTerm'; readonly server: ServerId; readonly index: Index; readonly term: Term };

/**
 * At most one problem for each server. A log is compared only with the earlier logs that passed, so a conflict is
 * reported for the later of two servers, and one wrong log doesn't make the others look wrong.
 */
export function findLogProblems(servers: readonly ServerLog[]): readonly StartingLogProblem[] {
  const validLogs: ServerLog[] = [];
  const termStarts = new Map<Term, TermStart>();
  const problems: StartingLogProblem[] = [];
  for (const holder of servers) {
    const problem =
      singleLogProblem(holder) ?? logMatchingProblem(holder, validLogs) ?? twoLeadersProblem(holder, termStarts);
    if (problem !== null) {
      problems.push(problem);
      continue;
    }
    validLogs.push(holder);
    for (const [i, term] of holder.log.entries())
      if (!termStarts.has(term)) termStarts.set(term, { holder, index: i + 1 });
  }
  // Counting votes takes all the logs, so they must be consistent first.
  return problems.length > 0 ? problems : unwinnableTerms(servers, termStarts);
}

/**
 * Pairs each log with its currentTerm. A null or missing term defaults to the highest term in the logs, or to the next
 * term if that has fewer problems. For example, three logs whose entries have the terms `1 2`, `1 2` and `1 3`
 * need a leader in term 4 that appended nothing.
 */
export function withCurrentTermsFilledIn(
  logs: readonly (readonly Term[])[],
  currentTerms: readonly (Term | null)[] = [],
): readonly ServerLog[] {
  const highestTerm = Math.max(0, ...logs.flat());
  const serversInTerm = (term: Term) =>
    logs.map((log, i) => ({ id: i + 1, currentTerm: currentTerms[i] ?? term, log }));
  // On a tie, use the lower term.
  const [inHighestTerm, inNextTerm] = [serversInTerm(highestTerm), serversInTerm(highestTerm + 1)];
  return findLogProblems(inNextTerm).length < findLogProblems(inHighestTerm).length ? inNextTerm : inHighestTerm;
}

function singleLogProblem({ id: server, currentTerm, log }: ServerLog): StartingLogProblem | null {
  const decreasePosition = log.findIndex((term, i) => i > 0 && term < log[i - 1]!);
  if (decreasePosition >= 0)
    return { kind: 'termDecreases', server, index: decreasePosition + 1, term: log[decreasePosition]! };
  const futureTermPosition = log.findIndex((term) => term > currentTerm);
  return futureTermPosition < 0
    ? null
    : { kind: 'termAboveCurrentTerm', server, index: futureTermPosition + 1, term: log[futureTermPosition]! };
}

function logMatchingProblem({ id, log }: ServerLog, others: readonly ServerLog[]): StartingLogProblem | null {
  for (const other of others) {
    const mismatch = findLogMatchingViolation(other.log, log);
    if (mismatch) return { kind: 'logMatching', servers: [other.id, id], term: log[mismatch.index - 1]!, ...mismatch };
  }
  return null;
}

/** The first entry of a term. The entries before it are the log with which the term's leader was elected. */
interface TermStart {
  readonly holder: ServerLog;
  readonly index: Index;
}

function twoLeadersProblem(
  { id, log }: ServerLog,
  termStarts: ReadonlyMap<Term, TermStart>,
): StartingLogProblem | null {
  for (const [i, term] of log.entries()) {
    const other = termStarts.get(term);
    if (other === undefined || term === log[i - 1] || other.index === i + 1) continue;
    return { kind: 'twoLeaders', term, servers: [other.holder.id, id], termStartIndexes: [other.index, i + 1] };
  }
  return null;
}

/** Reports each term whose first entry follows a log with which no candidate could have won that term. */
function unwinnableTerms(
  servers: readonly ServerLog[],
  termStarts: ReadonlyMap<Term, TermStart>,
): readonly StartingLogProblem[] {
  const problems = new Map<ServerId, StartingLogProblem>();
  const majoritySize = majorityOf(servers.map(({ id }) => id));
  const latestLogSenderTerms = servers.map((holder) => latestLogSenderTerm(holder, servers, termStarts, majoritySize));
  for (const [term, { holder, index }] of [...termStarts].sort(([a], [b]) => a - b)) {
    if (problems.has(holder.id)) continue;
    const candidateLog = holder.log.slice(0, index - 1);
    // A voter must have reached the term, with a log no more up to date than the candidate's. That can be its
    // current log, or the log it had before a later leader changed it.
    const votersByCurrentLog = servers.filter(
      ({ currentTerm, log }) => currentTerm >= term && ((log.at(-1) ?? 0) >= term || isUpToDate(candidateLog, log)),
    );
    if (votersByCurrentLog.length >= majoritySize) continue;
    const votersByEarlierLog = servers.filter(
      (other, i) => !votersByCurrentLog.includes(other) && latestLogSenderTerms[i]! > term,
    );
    // If a later leader changed a voter's log, the entries that it sent must have been kept by one more server besides
    // the majority, and that server must have reached a later term.
    const votersAndServersInLaterTerms = servers.filter(
      (other) => votersByCurrentLog.includes(other) || other.currentTerm > term,
    );
    if (
      votersByCurrentLog.length + votersByEarlierLog.length < majoritySize ||
      votersAndServersInLaterTerms.length <= majoritySize
    )
      problems.set(holder.id, { kind: 'unwinnableTerm', server: holder.id, index, term });
  }
  return [...problems.values()];
}

/** Returns the latest term whose leader could have sent the server its whole log without adding an entry; 0 if none. */
function latestLogSenderTerm(
  { currentTerm, log }: ServerLog,
  servers: readonly ServerLog[],
  termStarts: ReadonlyMap<Term, TermStart>,
  majoritySize: number,
): Term {
  // A term without entries may have had any leader, provided that a majority has reached the term.
  const majorityTerm = servers.map((holder) => holder.currentTerm).sort((a, b) => b - a)[majoritySize - 1]!;
  let senderTerm = Math.min(currentTerm, majorityTerm);
  while (termStarts.has(senderTerm)) senderTerm--;
  for (const [term, { holder, index }] of termStarts) {
    const isPrefix = log.length < index && holder.log[log.length - 1] === log.at(-1);
    if (term > senderTerm && term <= currentTerm && isPrefix) senderTerm = term;
  }
  return senderTerm;
}

/** Whether a server with `voterLog` can vote for a candidate with `log` under the election restriction. */
export const isUpToDate = (log: readonly Term[], voterLog: readonly Term[]): boolean =>
  REQUEST_VOTE_RULES.isAtLeastAsUpToDate(log.at(-1) ?? 0, log.length, voterLog.at(-1) ?? 0, voterLog.length);
