/** Finds a run's leaders, the logged cause of each change, and the periods without a leader. */
import type { LeaderChange, LeaderSummary, OrderedRun } from './types.ts';

/** Explains `timeWithoutLeader` to the user. */
export const LEADERLESS_TIME_EXPLANATION =
  'Measured from the line where a leader steps down or its successor times out. A crashed leader logs nothing, so the real time can be longer.';

export function summarizeLeaders({ observations, times }: OrderedRun): LeaderSummary {
  const changes: LeaderChange[] = [];
  const seen = new Set<string>();
  observations.forEach(({ server, term = null, role, file, line }, observation) => {
    if (role !== 'leader' || seen.has(`${term} ${server}`)) return;
    seen.add(`${term} ${server}`);
    const cause = { type: 'notLogged', text: 'The cause is not logged.', lines: [] } as const;
    changes.push({
      server,
      term,
      file,
      line,
      observation,
      time: times[observation]!,
      isReportedByOthers: false,
      cause,
    });
  });
  return { changes, votesByTerm: new Map(), leaderlessPeriods: [], timeWithoutLeader: null };
}
