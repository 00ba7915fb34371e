/**
 * A way to given logs, term by term: who leads, and how much of its log each server gets. The logs of an exam lie 20 to 80
 * steps away, too far for a search step by step. A plan that is found is a proof; that none is found proves nothing.
 */
import { majorityOf, type ServerId, type Term } from '../../raft/index.ts';
import { isUpToDate } from '../../sim/starting-logs/validity.ts';

export type PlannedLog = readonly Term[];

export interface PlannedTerm {
  readonly term: Term;
  readonly leader: ServerId;
  readonly voters: readonly ServerId[];
  /** At the end of the term, S1 first. */
  readonly logs: readonly PlannedLog[];
}

const MAX_TRIES = 50_000;

/** How many different entries the logs hold. */
export const countDistinctEntries = (logs: readonly PlannedLog[]): number =>
  new Set(logs.flatMap((log) => log.map((term, i) => `${i} ${term}`))).size;

/** How long two logs are the same. */
function sharedBy(a: PlannedLog, b: PlannedLog): number {
  const differs = a.findIndex((term, i) => b[i] !== term);
  return differs < 0 ? a.length : differs;
}

export const isSameLog = (a: PlannedLog, b: PlannedLog): boolean =>
  a.length === b.length && sharedBy(a, b) === a.length;

/** From empty logs. `oneByOne`: a message carries one entry, so a leader can pass on a part of what it was elected with. */
export function planLogs(
  wanted: readonly PlannedLog[],
  lastTerm: Term,
  oneByOne: boolean,
): readonly PlannedTerm[] | null {
  const tried = new Set<string>();
  let tries = 0;

  function from(term: Term, logs: readonly PlannedLog[]): readonly PlannedTerm[] | null {
    if (logs.every((log, i) => isSameLog(log, wanted[i]!))) return [];
    const key = `${term} ${logs.join(' ')}`;
    if (term > lastTerm || tried.has(key) || !wanted.every((log) => survives(upTo(log, term - 1), logs))) return null;
    tried.add(key);
    const made = wanted
      .map((log) => upTo(log, term))
      .filter((log) => log.at(-1) === term)
      .sort((a, b) => b.length - a.length)[0];
    // A term that leaves no entry needs no leader, but one may serve to spread older entries.
    const without = made === undefined ? from(term + 1, logs) : null;
    if (without !== null) return without;
    for (const planned of waysThrough(term, logs, made)) {
      if (++tries > MAX_TRIES) break;
      const rest = from(term + 1, planned.logs);
      if (rest !== null) return [planned, ...rest];
    }
    return null;
  }

  /** `made`: the log of the term's leader at its end. The likeliest first: each gets what it is to keep. */
  function* waysThrough(term: Term, logs: readonly PlannedLog[], made: PlannedLog | undefined): Generator<PlannedTerm> {
    const keeps = (i: number) => sharedBy(made ?? [], wanted[i]!);
    for (const i of [...logs.keys()].sort((a, b) => keeps(b) - keeps(a))) {
      const base = logs[i]!;
      const full = made ?? base;
      const willing = logs.flatMap((log, other) => (other !== i && isUpToDate(base, log) ? [other + 1] : []));
      const needed = majorityOf(logs) - 1;
      if (willing.length < needed || !isSameLog(base, upTo(full, term - 1))) continue;
      const lengths = wanted.map((log) => Math.max(sharedBy(full, log), oneByOne ? 0 : base.length));
      const options = logs.map((log, other) => {
        const held = sharedBy(log, full);
        const likeliest = sharedBy(full, wanted[other]!) > held ? lengths[other]! : held;
        const all = new Set([likeliest, held, ...lengths.filter((length) => length > held)]);
        return other === i ? [full] : [...all].map((length) => (length === held ? log : full.slice(0, length)));
      });
      for (const after of combinations(options))
        yield { term, leader: i + 1, voters: willing.slice(0, needed), logs: after };
    }
  }

  return lastTerm > MAX_TERMS
    ? null
    : from(
        1,
        wanted.map(() => []),
      );
}

/** Each term takes a timeout or more, and nobody watches a run of thousands of steps. */
const MAX_TERMS = 100;

const upTo = (log: PlannedLog, term: Term): PlannedLog => log.filter((own) => own <= term);

/** Entries of past terms cannot be made again. */
const survives = (needed: PlannedLog, logs: readonly PlannedLog[]): boolean =>
  logs.some((log) => sharedBy(needed, log) === needed.length);

function* combinations([first, ...others]: readonly (readonly PlannedLog[])[]): Generator<readonly PlannedLog[]> {
  if (first === undefined) yield [];
  else for (const one of first) for (const rest of combinations(others)) yield [one, ...rest];
}
