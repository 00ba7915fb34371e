/**
 * Whether logs can stand beside each other in a run of Raft. What is called impossible is so for certain: each reason rests
 * on a property of the paper (§5.2 to §5.4). They are not followed through all terms at once, so a few pass that no run leads
 * to, such as 1, 2 and 3 as the logs of three servers in term 4.
 */
import { majorityOf } from '../../raft/core/configuration.ts';
import { rules } from '../../raft/core/rules.ts';
import type { Index, ServerId, Term } from '../../raft/core/types.ts';
import type { InitialServer, Run } from '../state/types.ts';
import { findLogMatchingViolation, type LogMatchingViolation } from './log-matching.ts';

/** All servers of a cluster are needed: those that are down hold entries, too. */
export type ServerLog = Pick<InitialServer, 'id' | 'currentTerm' | 'log'>;

/** The logs and terms that a run's servers start with. */
export const startingLogs = ({ initial = [], options }: Run): readonly ServerLog[] =>
  Array.from(
    { length: options.servers },
    (_, i) => initial.find(({ id }) => id === i + 1) ?? { id: i + 1, currentTerm: 0, log: [] },
  );

export type StartingLogProblem =
  /** The entry is of an earlier term than the one before it. */
  | { readonly kind: 'falls'; readonly server: ServerId; readonly index: Index; readonly term: Term }
  /** The entry is of a later term than its server has reached. */
  | { readonly kind: 'ahead'; readonly server: ServerId; readonly index: Index; readonly term: Term }
  /** Both hold the same entry at `index`, and before it, at `differs`, two others (Log Matching). */
  | ({
      readonly kind: 'mismatch';
      readonly servers: readonly [ServerId, ServerId];
      readonly term: Term;
    } & LogMatchingViolation)
  /** The entries of a term begin at two places, so two leaders have made them (Election Safety). */
  | {
      readonly kind: 'twoLeaders';
      readonly term: Term;
      readonly servers: readonly [ServerId, ServerId];
      readonly begins: readonly [Index, Index];
    }
  /** The entry is of a term in which no majority can have voted for a leader with the log before it. */
  | { readonly kind: 'unwon'; readonly server: ServerId; readonly index: Index; readonly term: Term };

/**
 * At most one problem for each server. A log is compared only with the earlier logs that passed, so a conflict is reported
 * for the later of two servers, and one wrong log doesn't make the others look wrong.
 */
export function findLogProblems(holders: readonly ServerLog[]): readonly StartingLogProblem[] {
  const passed: ServerLog[] = [];
  const begun = new Map<Term, TermStart>();
  const problems: StartingLogProblem[] = [];
  for (const holder of holders) {
    const problem = singleLogProblem(holder) ?? mismatched(holder, passed) ?? secondLeader(holder, begun);
    if (problem !== null) {
      problems.push(problem);
      continue;
    }
    passed.push(holder);
    for (const [i, term] of holder.log.entries()) if (!begun.has(term)) begun.set(term, { holder, index: i + 1 });
  }
  // Counting votes takes all the logs, so they must be consistent first.
  return problems.length > 0 ? problems : unwinnableTerms(holders, begun);
}

/**
 * Logs with their current terms, where null or nothing in `currentTerms` stands for a default: the highest term in the logs,
 * or the next one if only that makes them possible. `1 2`, `1 2` and `1 3` need a leader in term 4 that appended nothing.
 */
export function withCurrentTerms(
  logs: readonly (readonly Term[])[],
  currentTerms: readonly (Term | null)[] = [],
): readonly ServerLog[] {
  const highest = Math.max(0, ...logs.flat());
  const inTerm = (term: Term) => logs.map((log, i) => ({ id: i + 1, currentTerm: currentTerms[i] ?? term, log }));
  // With as many problems in both terms, the lower term is used.
  const [same, next] = [inTerm(highest), inTerm(highest + 1)];
  return findLogProblems(next).length < findLogProblems(same).length ? next : same;
}

function singleLogProblem({ id: server, currentTerm, log }: ServerLog): StartingLogProblem | null {
  const falls = log.findIndex((term, i) => i > 0 && term < log[i - 1]!);
  if (falls >= 0) return { kind: 'falls', server, index: falls + 1, term: log[falls]! };
  const ahead = log.findIndex((term) => term > currentTerm);
  return ahead < 0 ? null : { kind: 'ahead', server, index: ahead + 1, term: log[ahead]! };
}

function mismatched({ id, log }: ServerLog, others: readonly ServerLog[]): StartingLogProblem | null {
  for (const other of others) {
    const mismatch = findLogMatchingViolation(other.log, log);
    if (mismatch) return { kind: 'mismatch', servers: [other.id, id], term: log[mismatch.index - 1]!, ...mismatch };
  }
  return null;
}

/** Where the entries of a term begin: behind them stands the log with which its leader was elected. */
interface TermStart {
  readonly holder: ServerLog;
  readonly index: Index;
}

function secondLeader({ id, log }: ServerLog, begun: ReadonlyMap<Term, TermStart>): StartingLogProblem | null {
  for (const [i, term] of log.entries()) {
    const other = begun.get(term);
    if (other === undefined || term === log[i - 1] || other.index === i + 1) continue;
    return { kind: 'twoLeaders', term, servers: [other.holder.id, id], begins: [other.index, i + 1] };
  }
  return null;
}

function unwinnableTerms(
  holders: readonly ServerLog[],
  begun: ReadonlyMap<Term, TermStart>,
): readonly StartingLogProblem[] {
  const problems = new Map<ServerId, StartingLogProblem>();
  const needed = majorityOf(holders.map(({ id }) => id));
  const bringers = holders.map((holder) => latestSourceTerm(holder, holders, begun, needed));
  for (const [term, { holder, index }] of [...begun].sort(([a], [b]) => a - b)) {
    if (problems.has(holder.id)) continue;
    const base = holder.log.slice(0, index - 1);
    // Whoever votes in a term has reached it, and its log was no newer than the candidate's (RV-3): as it is now, or before
    // a later leader brought it what it has.
    const asIs = holders.filter(
      ({ currentTerm, log }) => currentTerm >= term && ((log.at(-1) ?? 0) >= term || isUpToDate(base, log)),
    );
    if (asIs.length >= needed) continue;
    const changed = holders.filter((other, i) => !asIs.includes(other) && bringers[i]! > term);
    // One server more has kept meanwhile what was brought, and has gone on to a later term with it.
    const keepers = holders.filter((other) => asIs.includes(other) || other.currentTerm > term);
    if (asIs.length + changed.length < needed || keepers.length <= needed)
      problems.set(holder.id, { kind: 'unwon', server: holder.id, index, term });
  }
  return [...problems.values()];
}

/** The latest term whose leader can have brought a server all of its log without an entry of its own; 0 for none. */
function latestSourceTerm(
  { currentTerm, log }: ServerLog,
  holders: readonly ServerLog[],
  begun: ReadonlyMap<Term, TermStart>,
  needed: number,
): Term {
  // A term that has left no entry may have had any leader, if a majority has reached it.
  const reached = holders.map((holder) => holder.currentTerm).sort((a, b) => b - a)[needed - 1]!;
  let latest = Math.min(currentTerm, reached);
  while (begun.has(latest)) latest--;
  for (const [term, { holder, index }] of begun) {
    const isBeginning = log.length < index && holder.log[log.length - 1] === log.at(-1);
    if (term > latest && term <= currentTerm && isBeginning) latest = term;
  }
  return latest;
}

/** RV-3: whether a server with the log `own` can vote for one with the log `log`. */
export const isUpToDate = (log: readonly Term[], own: readonly Term[]): boolean =>
  rules.upToDate(log.at(-1) ?? 0, log.length, own.at(-1) ?? 0, own.length);
