/** Who can be elected sooner or later while nobody writes: leaders repair the logs of others, and some become older by it. */
import { majorityOf } from '../../raft/core/configuration.ts';
import type { Term } from '../../raft/core/types.ts';
import { type ServerLog, isUpToDate } from './validity.ts';

export function possibleLeaders(holders: readonly ServerLog[]): readonly ServerLog[] {
  const needed = majorityOf(holders.map(({ id }) => id));
  const leaders: ServerLog[] = [];
  // Whoever has the older log needs the votes of servers that leaders with newer ones have repaired.
  for (const one of holders.toSorted(newestFirst)) {
    const voters = holders.filter(({ log }) => reachableLogs(log, leaders).some((own) => isUpToDate(one.log, own)));
    if (voters.length >= needed) leaders.push(one);
  }
  return leaders;
}

const newestFirst = ({ log: a }: ServerLog, { log: b }: ServerLog): number =>
  (b.at(-1) ?? 0) - (a.at(-1) ?? 0) || b.length - a.length;

/** The log, and what it can become: a leader replaces the first entry that differs from its own, and all after it go. */
function reachableLogs(log: readonly Term[], leaders: readonly ServerLog[]): readonly (readonly Term[])[] {
  const logs = new Map([[log.join(' '), log]]);
  for (const own of logs.values()) {
    for (const leader of leaders) {
      const differs = leader.log.findIndex((term, i) => i < own.length && own[i] !== term);
      const repaired = leader.log.slice(0, differs + 1);
      if (differs >= 0) logs.set(repaired.join(' '), repaired);
    }
  }
  return [...logs.values()];
}
