/** Determines which checks a run's lines make possible. */
import type { LogFormat, ObservedRun } from '../observation.ts';
import { countsFromSnapshot, hasUndeclaredSnapshots } from './undeclared-snapshots.ts';

export type Requirement = 'severalServers' | 'everyTerm' | 'votes' | 'logEnds' | 'log' | 'commitIndex';

/** Returns the name of the missing information for each requirement that the run doesn't meet. */
export function findMissingInformation({ format, observations }: ObservedRun): Partial<Record<Requirement, string>> {
  const shown = { severalServers: false, votes: false, logEnds: false, log: false, commitIndex: false };
  for (const { server, votedFor, log, commitIndex, lastApplied, event } of observations) {
    shown.severalServers ||= server !== observations[0]!.server;
    shown.votes ||= votedFor !== undefined || event?.type === 'vote';
    shown.logEnds ||= event?.type === 'vote' && event.voterLog !== undefined && event.candidateLog !== undefined;
    shown.log ||= log !== undefined;
    shown.commitIndex ||= commitIndex !== undefined || lastApplied !== undefined;
  }
  const names = format === 'stateLines' ? FIELD_NAMES : DESCRIPTIONS;
  const missingLog = format === 'stateLines' && hasUndeclaredSnapshots(observations) ? 'snapshotIndex' : null;
  const log = shown.log ? (missingLog ?? undefined) : names.log;
  return {
    ...(shown.severalServers ? {} : { severalServers: 'lines from the other servers' }),
    ...(format === 'hashicorp' ? { everyTerm: 'the followers’ terms' } : {}),
    ...(shown.votes ? {} : { votes: names.votes }),
    ...(log === undefined ? {} : { log }),
    ...(log === undefined || shown.logEnds ? {} : { logEnds: log }),
    ...(shown.commitIndex && !FORMATS_WITHOUT_COMMIT_PROGRESS.includes(format) ? {} : { commitIndex: 'commitIndex' }),
    ...(format === 'stateLines' && countsFromSnapshot(observations) ? { commitIndex: 'absolute indexes' } : {}),
  };
}

const FIELD_NAMES = { votes: 'votedFor', log: 'log' } as const;
const DESCRIPTIONS = { votes: 'votes', log: 'log entries' } as const;

/** These formats show commitIndex only occasionally, such as when a server starts. */
const FORMATS_WITHOUT_COMMIT_PROGRESS: readonly LogFormat[] = ['etcd', 'hashicorp'];
