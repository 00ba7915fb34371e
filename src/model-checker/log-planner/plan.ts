/**
 * Plans how given logs can arise, term by term: which server is the leader, and how much of its log each server
 * receives. Logs from exam questions take 20 to 80 steps, which is too deep for a breadth-first search. Finding a plan
 * proves that the logs are possible, but finding none proves nothing.
 */
import { majorityOf, type ServerId, type Term } from '../../raft/index.ts';
import { isUpToDate } from '../../sim/starting-logs/validity.ts';

/** A log, given as the term of each entry. */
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
  const firstDifference = a.findIndex((term, i) => b[i] !== term);
  return firstDifference < 0 ? a.length : firstDifference;
}

export const isSameLog = (a: PlannedLog, b: PlannedLog): boolean =>
  a.length === b.length && commonPrefixLength(a, b) === a.length;

/**
 * Plans a run that starts with empty logs. With `oneEntryPerRequest`, a follower can end up with only some of the
 * entries that the leader had when it was elected.
 */
export function planLogs(
  targetLogs: readonly PlannedLog[],
  lastTerm: Term,
  { oneEntryPerRequest }: { oneEntryPerRequest: boolean },
): readonly PlannedTerm[] | null {
  const triedKeys = new Set<string>();
  let tries = 0;

  function planFrom(term: Term, logs: readonly PlannedLog[]): readonly PlannedTerm[] | null {
    if (logs.every((log, i) => isSameLog(log, targetLogs[i]!))) return [];
    const key = `${term} ${logs.join(' ')}`;
    if (
      term > lastTerm ||
      triedKeys.has(key) ||
      !targetLogs.every((log) => someLogStartsWith(entriesThroughTerm(log, term - 1), logs))
    )
      return null;
    triedKeys.add(key);
    const leaderLog = targetLogs
      .map((log) => entriesThroughTerm(log, term))
      .filter((log) => log.at(-1) === term)
      .sort((a, b) => b.length - a.length)[0];
    // A term without entries in the final logs needs no leader, so try that first. A leader may still be needed to
    // replicate older entries.
    const planWithoutLeader = leaderLog === undefined ? planFrom(term + 1, logs) : null;
    if (planWithoutLeader !== null) return planWithoutLeader;
    for (const plannedTerm of termOutcomes(term, logs, leaderLog)) {
      if (++tries > MAX_TRIES) break;
      const laterTerms = planFrom(term + 1, plannedTerm.logs);
      if (laterTerms !== null) return [plannedTerm, ...laterTerms];
    }
    return null;
  }

  /**
   * Yields the possible outcomes of a term. `leaderLog` is the log that its leader must end with. The likeliest
   * outcome, in which each server receives exactly the entries that are in its target log, comes first.
   */
  function* termOutcomes(
    term: Term,
    logs: readonly PlannedLog[],
    leaderLog: PlannedLog | undefined,
  ): Generator<PlannedTerm> {
    const lengthSharedWithTarget = (i: number) => commonPrefixLength(leaderLog ?? [], targetLogs[i]!);
    for (const leaderIndex of [...logs.keys()].sort((a, b) => lengthSharedWithTarget(b) - lengthSharedWithTarget(a))) {
      const leaderStartLog = logs[leaderIndex]!;
      const leaderEndLog = leaderLog ?? leaderStartLog;
      const possibleVoters = logs.flatMap((log, serverIndex) =>
        serverIndex !== leaderIndex && isUpToDate(leaderStartLog, log) ? [serverIndex + 1] : [],
      );
      const votesNeeded = majorityOf(logs) - 1;
      if (possibleVoters.length < votesNeeded || !isSameLog(leaderStartLog, entriesThroughTerm(leaderEndLog, term - 1)))
        continue;
      // The only prefixes of the leader's log that are worth sending are those that it shares with some target log.
      const usefulLengths = targetLogs.map((log) =>
        Math.max(commonPrefixLength(leaderEndLog, log), oneEntryPerRequest ? 0 : leaderStartLog.length),
      );
      const possibleLogsByServer = logs.map((log, serverIndex) => {
        const sharedLength = commonPrefixLength(log, leaderEndLog);
        const likeliestLength =
          commonPrefixLength(leaderEndLog, targetLogs[serverIndex]!) > sharedLength
            ? usefulLengths[serverIndex]!
            : sharedLength;
        const possibleLengths = new Set([
          likeliestLength,
          sharedLength,
          ...usefulLengths.filter((length) => length > sharedLength),
        ]);
        return serverIndex === leaderIndex
          ? [leaderEndLog]
          : [...possibleLengths].map((length) => (length === sharedLength ? log : leaderEndLog.slice(0, length)));
      });
      for (const finalLogs of combinations(possibleLogsByServer))
        yield { term, leader: leaderIndex + 1, voters: possibleVoters.slice(0, votesNeeded), logs: finalLogs };
    }
  }

  return lastTerm > MAX_TERMS
    ? null
    : planFrom(
        1,
        targetLogs.map(() => []),
      );
}

/** Each term takes at least one timeout, so more terms would make the run too long to watch. */
const MAX_TERMS = 100;

const entriesThroughTerm = (log: PlannedLog, term: Term): PlannedLog => log.filter((entryTerm) => entryTerm <= term);

/** Whether some log still starts with `prefix`. Entries from past terms cannot be created again. */
const someLogStartsWith = (prefix: PlannedLog, logs: readonly PlannedLog[]): boolean =>
  logs.some((log) => commonPrefixLength(prefix, log) === prefix.length);

function* combinations([first, ...others]: readonly (readonly PlannedLog[])[]): Generator<readonly PlannedLog[]> {
  if (first === undefined) yield [];
  else for (const item of first) for (const otherItems of combinations(others)) yield [item, ...otherItems];
}
