import { entryAt, sameEntry } from '../../raft/core/log.ts';
import { allLeaders, type CommittedRecord } from '../state/ghost.ts';
import { itemAt } from '../util/append-only-list.ts';
import type { CheckHooks } from './hooks.ts';

/**
 * Runs at every election, and again for the leaders of later terms when an entry becomes committed. An entry that a
 * server only treated as committed counts too, because a client may have been told that it succeeded.
 */
export const leaderCompleteness: CheckHooks = {
  elected: ({ ghost, server, after, report }) => {
    const { currentTerm, log } = after.persistent;
    // Entries that the snapshot covers count as present.
    for (let index = Math.max(ghost.verified[server]!, log.base.index) + 1; index <= ghost.ledger.length; index++) {
      // `ledger` lists the committed entries, and the server's log is known to match it up to `verified`.
      const committedRecord = itemAt(ghost.ledger, index - 1)!;
      const entry = entryAt(log, index);
      if (
        committedRecord.committedIn >= currentTerm ||
        (entry !== undefined && sameEntry(entry, committedRecord.entry))
      )
        continue;
      // In a report, `against` is the earlier event that the violation conflicts with.
      const facts = factsOf(committedRecord);
      report('leaderCompleteness', {
        against: committedRecord.event,
        servers: [server],
        index,
        term: currentTerm,
        facts,
      });
      return;
    }
  },
  entryCommitted: ({ ghost, report }, index, committedRecord) => {
    if (committedRecord.committedIn >= ghost.highestTerm) return;
    for (const { term, server, log, electedBy } of allLeaders(ghost)) {
      if (term <= committedRecord.committedIn) continue;
      const entry = entryAt(log, index);
      if (entry !== undefined && sameEntry(entry, committedRecord.entry)) continue;
      const facts = { ...factsOf(committedRecord), afterElection: 1 };
      report('leaderCompleteness', { against: electedBy, servers: [server], index, term, facts });
    }
  },
};

const factsOf = ({ committedIn, entry, claimed }: CommittedRecord) => ({
  committedIn,
  entryTerm: entry.term,
  claimed: claimed ? 1 : 0,
});
