/** Why logs cannot stand beside each other, in one sentence that names servers and entry. */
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
      return `Terms never fall along a log, but entry ${why.index} of S${why.server}, of term ${why.term}, follows one of a later term.`;
    case 'ahead':
      return `S${why.server} has not reached term ${why.term}, so it cannot hold entry ${why.index} of that term.`;
    case 'mismatch':
      return `S${why.servers[0]} and S${why.servers[1]} share entry ${why.index} of term ${why.term}, so all before it must be equal, but entry ${why.differs} differs.`;
    case 'twoLeaders':
      return `Term ${why.term} would need two leaders: it begins at entry ${why.begins[0]} of S${why.servers[0]} and at entry ${why.begins[1]} of S${why.servers[1]}.`;
    case 'unwon':
      return `With these logs and terms no majority can have elected a leader in term ${why.term}, but S${why.server} holds entry ${why.index} of it.`;
  }
}

/** The warning that the page and the command line show for impossible starting logs; '' if no problem is found. */
export function impossibleLogsWarning(holders: readonly ServerLog[]): string {
  const reasons = findLogProblems(holders).map(impossibleLogsText);
  return reasons.length === 0 ? '' : `No run of Raft leads to these starting logs and terms. ${reasons.join(' ')}`;
}

/** The warning for a run's starting logs; '' if no problem is found, or if the run starts with a rule turned off. */
export function impossibleStartWarning(run: Run): string {
  const { initial = [], options } = run;
  return initial.length === 0 || options.unsafe !== undefined ? '' : impossibleLogsWarning(startingLogs(run));
}
