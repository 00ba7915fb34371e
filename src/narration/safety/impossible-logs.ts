/** Why a set of logs is impossible, in one sentence that names the servers and the entry. */
import {
  type ServerLog,
  type StartingLogProblem,
  findLogProblems,
  startingLogs,
} from '../../sim/starting-logs/validity.ts';
import type { Run } from '../../sim/state/types.ts';

export { type Electability, electabilityOf } from '../../sim/starting-logs/electability.ts';
export {
  type EntrySafetyStatus,
  entrySafetyRanges,
  type EntrySafetyRange,
} from '../../sim/starting-logs/entry-safety.ts';
export {
  type ServerLog,
  type StartingLogProblem,
  findLogProblems,
  withCurrentTerms,
} from '../../sim/starting-logs/validity.ts';

export function impossibleLogsText(why: StartingLogProblem): string {
  switch (why.kind) {
    case 'falls':
      return `Terms in a log never decrease, but S${why.server}’s entry ${why.index} has term ${why.term} and follows an entry with a higher term.`;
    case 'ahead':
      return `S${why.server} has not reached term ${why.term}, so its entry ${why.index} can’t be from that term.`;
    case 'mismatch':
      return `S${why.servers[0]} and S${why.servers[1]} both have entry ${why.index} from term ${why.term}, so all their earlier entries must match, but their logs differ at index ${why.differs}.`;
    case 'twoLeaders':
      return `Term ${why.term} would need two leaders, because its first entry is at index ${why.begins[0]} on S${why.servers[0]} but at index ${why.begins[1]} on S${why.servers[1]}.`;
    case 'unwon':
      return `S${why.server}’s entry ${why.index} is from term ${why.term}, but with these logs and terms, no majority could have elected a leader in that term.`;
  }
}

/** The warning that the page and the command line show for impossible starting logs; '' if no problem is found. */
export function impossibleLogsWarning(holders: readonly ServerLog[]): string {
  const reasons = findLogProblems(holders).map(impossibleLogsText);
  return reasons.length === 0 ? '' : `Raft can’t produce these starting logs and terms. ${reasons.join(' ')}`;
}

/** The warning for a run's starting logs; '' if no problem is found, or if the run starts with a rule turned off. */
export function impossibleStartWarning(run: Run): string {
  const { initial = [], options } = run;
  return initial.length === 0 || options.unsafe !== undefined ? '' : impossibleLogsWarning(startingLogs(run));
}
