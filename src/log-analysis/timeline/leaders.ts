/** Finds a run's leaders with the logged cause of each change, its votes, and the periods without a leader. */
import { getOrCreate } from '../../linearizability/collections.ts';
import type { Term } from '../../raft/core/types.ts';
import { findHalfUpdatedLines } from '../checks/half-updated-lines.ts';
import type { Observation, ServerKey } from '../observation.ts';
import { createChangeExplainer, type Leadership } from './change-cause.ts';
import { findLeaderlessPeriods } from './leaderless.ts';
import type { LeaderChange, LeaderSummary, OrderedRun } from './types.ts';
import { indexVotes } from './votes.ts';

/** Explains `timeWithoutLeader` to the user. */
export const LEADERLESS_TIME_EXPLANATION =
  'Measured from the line where a leader steps down or the next leader times out. A log may not show when a leader failed, so the real time can be longer.';

export function summarizeLeaders(run: OrderedRun): LeaderSummary {
  const { observations, times } = run;
  const explainChange = createChangeExplainer(run);
  const ignoredLines = findHalfUpdatedLines(run);
  const changes = findLeaderships(observations, ignoredLines).map((leadership, position, all): LeaderChange => {
    const { server, term, observation } = leadership;
    const { file, line, server: witness } = observations[observation]!;
    const cause = explainChange(all[position - 1] ?? null, leadership);
    return {
      server,
      term,
      observation,
      file,
      line,
      time: times[observation]!,
      isReportedByOthers: witness !== server,
      cause,
    };
  });
  const leaderlessPeriods = findLeaderlessPeriods(run, changes);
  const timeWithoutLeader = run.hasClock
    ? leaderlessPeriods.reduce((sum, { start, end }) => sum + end - start, 0)
    : null;
  return { changes, votesByTerm: indexVotes(observations, ignoredLines), leaderlessPeriods, timeWithoutLeader };
}

function findLeaderships(observations: readonly Observation[], ignoredLines: ReadonlySet<number>): Leadership[] {
  const own: Leadership[] = [];
  const termsLed = new Map<ServerKey, Set<Term | null>>();
  const leading = new Set<ServerKey>();
  function addTerm(server: ServerKey, term: Term | null): boolean {
    const terms = getOrCreate(termsLed, server, () => new Set());
    return terms.size < terms.add(term).size;
  }
  observations.forEach(({ server, role, term = null, event }, observation) => {
    if (event?.type === 'start' || (role && role !== 'leader')) leading.delete(server);
    if (role !== 'leader' || ignoredLines.has(observation)) return;
    const isNewTerm = addTerm(server, term);
    if (term === null ? !leading.has(server) : isNewTerm) own.push({ server, term, observation });
    leading.add(server);
  });

  const logsItself = new Set(termsLed.keys());
  const beliefs = new Map<ServerKey, ServerKey>();
  const leaderships: Leadership[] = [];
  let nextOwn = 0;
  observations.forEach(({ server, term = null, event }, observation) => {
    if (own[nextOwn]?.observation === observation) leaderships.push(own[nextOwn++]!);
    else if (event?.type === 'leaderKnown') {
      const { leader } = event;
      // Without a term, a report can be a late one about an earlier leadership, so the leader's own log takes precedence.
      const isNew =
        term === null
          ? !logsItself.has(leader) && leader !== beliefs.get(server) && leader !== leaderships.at(-1)?.server
          : addTerm(leader, term);
      if (isNew) leaderships.push({ server: leader, term, observation });
      beliefs.set(server, leader);
    }
  });
  return leaderships;
}
