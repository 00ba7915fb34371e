/**
 * Determines what a log fails to show, such as votes or commitIndex, so that the checks that require it are reported as
 * impossible instead of passed.
 */
import type { LogFormat, ObservedRun } from '../observation.ts';
import type { Requirement } from './types.ts';
import { countsFromSnapshot, hasUndeclaredSnapshots } from './undeclared-snapshots.ts';

type MissingInformation = Partial<Record<Requirement, string>>;

/** Returns the name of the missing information for each requirement that the run doesn't meet. */
export function findMissingInformation(run: ObservedRun): MissingInformation {
  const { format, observations } = run;
  const shown = { severalServers: false, votes: false, logEnds: false, log: false, commitIndex: false };
  for (const { server, votedFor, log, commitIndex, lastApplied, event } of observations) {
    shown.severalServers ||= server !== observations[0]!.server;
    shown.votes ||= votedFor !== undefined || event?.type === 'vote';
    shown.logEnds ||= event?.type === 'vote' && event.voterLog !== undefined && event.candidateLog !== undefined;
    shown.log ||= log !== undefined;
    shown.commitIndex ||= commitIndex !== undefined || lastApplied !== undefined;
  }
  const names = format === 'stateLines' ? STATE_LINE_FIELD_NAMES : NAMES_IN_OTHER_FORMATS;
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
    ...findMissingEvents(run),
  };
}

function findMissingEvents({ observations, rpcs }: ObservedRun): MissingInformation {
  if (rpcs === undefined) return {};
  const lacksAcceptedField = (kind: string): boolean =>
    rpcs.some((rpc) => rpc.kind === kind && rpc.repliedAt !== null && rpc.isAccepted === undefined);
  return {
    ...(observations.some(({ event }) => event?.type === 'save' && event.state !== undefined)
      ? {}
      : { saves: 'saved state' }),
    ...(observations.some(({ event }) => event?.type === 'apply') ? {} : { applies: 'applied entries' }),
    ...(lacksAcceptedField('RequestVote') ? { voteGranted: 'a boolean voteGranted' } : {}),
    ...(lacksAcceptedField('AppendEntries') ? { success: 'a boolean success' } : {}),
  };
}

const STATE_LINE_FIELD_NAMES = { votes: 'votedFor', log: 'log' } as const;
const NAMES_IN_OTHER_FORMATS = { votes: 'votes', log: 'log entries' } as const;

/** These formats show commitIndex only occasionally, such as when a server starts. */
const FORMATS_WITHOUT_COMMIT_PROGRESS: readonly LogFormat[] = ['etcd', 'hashicorp'];
