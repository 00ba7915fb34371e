/**
 * What will become of the entries that a cluster holds while nobody leads and nothing is under way: which of them no run can
 * lose any more. Who is down does not matter, for it may come back.
 */
import { majorityOf } from '../../raft/core/configuration.ts';
import type { Index, ServerId, Term } from '../../raft/core/types.ts';
import type { ServerLog } from './validity.ts';
import { possibleLeaders } from './future-leaders.ts';

/** `safe`: every later leader holds it. `removed`: another entry is safe at its place or before it. `open`: may be lost. */
export type EntrySafetyStatus = 'safe' | 'open' | 'removed';

/** Neighbours that the same servers hold and that fare alike. */
export interface EntrySafetyRange {
  readonly fate: EntrySafetyStatus;
  readonly first: Index;
  readonly last: Index;
  /** Of the last of them. */
  readonly term: Term;
  readonly holders: readonly ServerId[];
  /** A majority holds them, which alone makes nothing safe (Figure 8). */
  readonly majority: boolean;
  /** Who lacks them, ends in a later term than theirs and can be elected, now or when others are repaired. */
  readonly rivals: readonly ServerId[];
  /** Of what will be removed: where its log parts from the safe one; else 0. */
  readonly parts: Index;
}

/** In the order of their places; the logs must be possible beside each other. */
export function entrySafetyRanges(holders: readonly ServerLog[]): readonly EntrySafetyRange[] {
  const needed = majorityOf(holders.map(({ id }) => id));
  const having = (index: Index, term: Term) => holders.filter(({ log }) => log[index - 1] === term);
  const successors = possibleLeaders(holders);
  /** Who can be elected without the entry: where there is nobody, every later leader holds it. */
  const rivalsOf = (index: Index, term: Term) => successors.filter(({ log }) => log[index - 1] !== term);

  // What lies before a safe entry is as safe, and two such logs are the same up to there.
  const safe = holders
    .map(({ log }) => log.slice(0, log.findLastIndex((term, i) => rivalsOf(i + 1, term).length === 0) + 1))
    .reduce((longest, log) => (log.length > longest.length ? log : longest), []);

  const stretches = new Map<string, EntrySafetyRange>();
  for (const { log } of holders) {
    const parts = log.findIndex((term, i) => i < safe.length && term !== safe[i]);
    for (const [i, term] of log.entries()) {
      const index = i + 1;
      const fate: EntrySafetyStatus = parts >= 0 && i >= parts ? 'removed' : i < safe.length ? 'safe' : 'open';
      const ids = having(index, term).map(({ id }) => id);
      const key = `${fate} ${ids.join(' ')}`;
      const begun = stretches.get(key);
      if (begun !== undefined && begun.last >= index) continue;
      stretches.set(key, {
        ...{ fate, first: begun?.first ?? index, last: index, term, holders: ids },
        majority: ids.length >= needed,
        rivals: rivalsOf(index, term)
          .filter((rival) => (rival.log.at(-1) ?? 0) > term)
          .map(({ id }) => id),
        parts: fate === 'removed' ? parts + 1 : 0,
      });
    }
  }
  return [...stretches.values()].sort((a, b) => a.first - b.first || a.holders[0]! - b.holders[0]!);
}
