/**
 * Plans how given logs can arise, term by term: which server is the leader, and how much of its log each server
 * receives. Logs from exam questions take 20 to 80 steps, which is too deep for a breadth-first search. Finding a plan
 * proves that the logs are possible, but finding none proves nothing.
 */
import { majorityOf, type ServerId, type Term } from '../../raft/index.ts';
import { isUpToDate } from '../../sim/starting-logs/validity.ts';

export type PlannedLog = readonly Term[];

export interface PlannedTerm {
  readonly term: Term;
  readonly leader: ServerId;
  readonly voters: readonly ServerId[];
  /** The logs at the end of the term, starting with S1. */
  readonly logs: readonly PlannedLog[];
}

const MAX_TRIES = 50_000;

export const countDistinctEntries = (logs: readonly PlannedLog[]): number =>
  new Set(logs.flatMap((log) => log.map((term, i) => `${i} ${term}`))).size;

/** Returns the length of the logs' common prefix. */
function commonPrefixLength(a: PlannedLog, b: PlannedLog): number {
  const differs = a.findIndex((term, i) => b[i] !== term);
  return differs < 0 ? a.length : differs;
}

export const isSameLog = (a: PlannedLog, b: PlannedLog): boolean =>
  a.length === b.length && commonPrefixLength(a, b) === a.length;

/**
 * Plans a run that starts with empty logs. With `oneEntryPerRequest`, a leader can replicate just a part of the log
 * that it was elected with.
 */
export function planLogs(
  wanted: readonly PlannedLog[],
  lastTerm: Term,
  oneEntryPerRequest: boolean,
): readonly PlannedTerm[] | null {
  const tried = new Set<string>();
  let tries = 0;

  function planFrom(term: Term, logs: readonly PlannedLog[]): readonly PlannedTerm[] | null {
    if (logs.every((log, i) => isSameLog(log, wanted[i]!))) return [];
    const key = `${term} ${logs.join(' ')}`;
    if (term > lastTerm || tried.has(key) || !wanted.every((log) => survives(throughTerm(log, term - 1), logs)))
      return null;
    tried.add(key);
    const leaderLog = wanted
      .map((log) => throughTerm(log, term))
      .filter((log) => log.at(-1) === term)
      .sort((a, b) => b.length - a.length)[0];
    // A term without entries in the final logs needs no leader, so try that first. A leader may still be needed to
    // replicate older entries.
    const withoutLeader = leaderLog === undefined ? planFrom(term + 1, logs) : null;
    if (withoutLeader !== null) return withoutLeader;
    for (const planned of termOutcomes(term, logs, leaderLog)) {
      if (++tries > MAX_TRIES) break;
      const rest = planFrom(term + 1, planned.logs);
      if (rest !== null) return [planned, ...rest];
    }
    return null;
  }

  /**
   * Yields the possible outcomes of a term. `leaderLog` is the log that its leader must end with. The likeliest
   * outcome, in which each server receives exactly the entries that it keeps, comes first.
   */
  function* termOutcomes(
    term: Term,
    logs: readonly PlannedLog[],
    leaderLog: PlannedLog | undefined,
  ): Generator<PlannedTerm> {
    const keeps = (i: number) => commonPrefixLength(leaderLog ?? [], wanted[i]!);
    for (const i of [...logs.keys()].sort((a, b) => keeps(b) - keeps(a))) {
      const base = logs[i]!;
      const full = leaderLog ?? base;
      const possibleVoters = logs.flatMap((log, other) => (other !== i && isUpToDate(base, log) ? [other + 1] : []));
      const needed = majorityOf(logs) - 1;
      if (possibleVoters.length < needed || !isSameLog(base, throughTerm(full, term - 1))) continue;
      const lengths = wanted.map((log) =>
        Math.max(commonPrefixLength(full, log), oneEntryPerRequest ? 0 : base.length),
      );
      const options = logs.map((log, other) => {
        const held = commonPrefixLength(log, full);
        const likeliest = commonPrefixLength(full, wanted[other]!) > held ? lengths[other]! : held;
        const all = new Set([likeliest, held, ...lengths.filter((length) => length > held)]);
        return other === i ? [full] : [...all].map((length) => (length === held ? log : full.slice(0, length)));
      });
      for (const after of combinations(options))
        yield { term, leader: i + 1, voters: possibleVoters.slice(0, needed), logs: after };
    }
  }

  return lastTerm > MAX_TERMS
    ? null
    : planFrom(
        1,
        wanted.map(() => []),
      );
}

/** Each term takes at least one timeout, so more terms would make the run too long to watch. */
const MAX_TERMS = 100;

const throughTerm = (log: PlannedLog, term: Term): PlannedLog => log.filter((entryTerm) => entryTerm <= term);

/** Whether some log still starts with `needed`. Entries from past terms cannot be created again. */
const survives = (needed: PlannedLog, logs: readonly PlannedLog[]): boolean =>
  logs.some((log) => commonPrefixLength(needed, log) === needed.length);

function* combinations([first, ...others]: readonly (readonly PlannedLog[])[]): Generator<readonly PlannedLog[]> {
  if (first === undefined) yield [];
  else for (const item of first) for (const rest of combinations(others)) yield [item, ...rest];
}
