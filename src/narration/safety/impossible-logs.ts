/** Explains why Raft could not have produced a set of logs, in sentences that name the servers and the entry. */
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
  withCurrentTermsFilledIn,
} from '../../sim/starting-logs/validity.ts';

export function impossibleLogsText(problem: StartingLogProblem): string {
  switch (problem.kind) {
    case 'termDecreases':
      return `Terms in a log never decrease, but S${problem.server}’s entry ${problem.index} has term ${problem.term} and follows an entry with a higher term.`;
    case 'termAboveCurrentTerm':
      return `S${problem.server} has not reached term ${problem.term}, so its entry ${problem.index} can’t be from that term.`;
    case 'logMatching':
      return `S${problem.servers[0]} and S${problem.servers[1]} both have entry ${problem.index} from term ${problem.term}, so all their earlier entries must match, but their logs differ at index ${problem.differingIndex}.`;
    case 'twoLeaders':
      return `Term ${problem.term} would need two leaders, because its first entry is at index ${problem.termStartIndexes[0]} on S${problem.servers[0]} but at index ${problem.termStartIndexes[1]} on S${problem.servers[1]}.`;
    case 'unwinnableTerm':
      return `S${problem.server}’s entry ${problem.index} is from term ${problem.term}, but with these logs and terms, no majority could have elected a leader in that term.`;
  }
}

/** The warning that the page and the command line show for impossible starting logs; '' if no problem is found. */
export function impossibleLogsWarning(logs: readonly ServerLog[]): string {
  const reasons = findLogProblems(logs).map(impossibleLogsText);
  return reasons.length === 0 ? '' : `Raft can’t produce these starting logs and terms. ${reasons.join(' ')}`;
}

/** The warning for a run's starting logs; '' if no problem is found, or if the run starts with a rule turned off. */
export function impossibleStartWarning(run: Run): string {
  const { initial: initialServers = [], options } = run;
  return initialServers.length === 0 || options.disabledRules !== undefined
    ? ''
    : impossibleLogsWarning(startingLogs(run));
}
