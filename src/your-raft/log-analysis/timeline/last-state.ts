/**
 * Describes where a cluster stood when its test failed. It only states facts and names no cause. It takes each server's
 * latest state from the observations.
 */
import type { Index } from '#raft/core/types.ts';
import { formatList, plural } from '#sim/util/english.ts';
import { findHalfUpdatedLines } from '../checks/half-updated-lines.ts';
import { findGaps } from '../checks/requirements.ts';
import type { Observation, ObservedLog, ServerKey } from '../observation.ts';
import { lastIndexOf, termIn } from '../observed-log.ts';
import { createServerLabeler } from '../server-label.ts';
import type { OrderedRun } from './types.ts';

/** The latest value of each field. */
interface ServerState extends Pick<Observation, 'term' | 'role' | 'commitIndex' | 'log'> {
  readonly server: ServerKey;
  readonly isDown: boolean;
}

/** The last state names every server of a usual cluster. */
const MAX_SUBJECT_SERVERS = 5;

/** Names the servers, followed by a singular or plural verb: "S1 is down", "S1 and S2 are down". */
type SubjectWriter = (states: readonly ServerState[], singular: string, pluralForm: string) => string;

/** Returns a sentence about the roles and one about the logs, or null if the run shows no state. */
export function describeLastState(run: OrderedRun): string | null {
  const states = findLastStates(run);
  if (states.length === 0) return null;
  const label = createServerLabeler(run.servers);
  const subjectAndVerb: SubjectWriter = (namedStates, singular, pluralForm) => {
    const names = namedStates.map(({ server }) => label(server));
    const text = names.length > MAX_SUBJECT_SERVERS ? `${names.length} servers` : formatList(names, 'and');
    return `${text} ${plural(names.length, singular, pluralForm)}`;
  };
  const runningByTermDescending = states.filter(({ isDown }) => !isDown).toSorted((a, b) => b.term! - a.term!);
  if (runningByTermDescending.length === 0) return 'All servers are down.';
  const leader = runningByTermDescending.find(({ role }) => role === 'leader');
  const runningInHighestTerm = runningByTermDescending.filter(({ term }) => term === runningByTermDescending[0]!.term);
  const roles = describeRoles(leader, runningInHighestTerm, states, subjectAndVerb);
  const showsLogs = !findGaps(run).disabled.has('stateMachineSafety');
  if (!showsLogs || leader?.log === undefined || leader.commitIndex === undefined) return roles;
  return `${roles} ${describeLogs(run, leader, label(leader.server), states, subjectAndVerb)}`;
}

function describeRoles(
  leader: ServerState | undefined,
  runningInHighestTerm: readonly ServerState[],
  states: readonly ServerState[],
  subjectAndVerb: SubjectWriter,
): string {
  const leaders = states.filter(({ role, term, isDown }) => role === 'leader' && term === leader?.term && !isDown);
  const clauses = [
    leader === undefined
      ? 'No server is recorded as leader'
      : `${subjectAndVerb(leaders, 'is leader', 'are leaders')} in term ${leader.term}`,
  ];
  const { term } = runningInHighestTerm[0]!;
  if (leader?.term !== term) {
    const candidates = runningInHighestTerm.filter(({ role }) => role === 'candidate');
    const servers =
      candidates.length > 0
        ? subjectAndVerb(candidates, 'is a candidate', 'are candidates')
        : subjectAndVerb(runningInHighestTerm, 'is', 'are');
    clauses.push(`${servers} in term ${term}`);
  }
  const down = states.filter(({ isDown }) => isDown);
  if (down.length > 0) clauses.push(subjectAndVerb(down, 'is down', 'are down'));
  const last = clauses.pop()!;
  return clauses.length === 0 ? `${last}.` : `${clauses.join(', ')}, and ${last}.`;
}

function describeLogs(
  run: OrderedRun,
  leader: ServerState,
  leaderName: string,
  states: readonly ServerState[],
  subjectAndVerb: SubjectWriter,
): string {
  const [log, commitIndex] = [leader.log!, leader.commitIndex!];
  const lastIndex = lastIndexOf(log);
  if (lastIndex === 0) return `${leaderName}’s log is empty.`;
  const nameHolders = (holders: readonly ServerState[]): string =>
    holders.length === run.servers.length ? 'All servers have' : subjectAndVerb(holders, 'has', 'have');
  const leaderCommit = `${leaderName}’s commitIndex`;
  if (commitIndex < lastIndex) {
    const index = commitIndex + 1;
    const holders = states.filter((state) => hasEntry(state.log, log, index));
    const entry = `entry ${index}${(termIn(log, index) ?? Infinity) < leader.term! ? ' from an earlier term' : ''}`;
    if (holders.length * 2 <= run.servers.length)
      return `${leaderCommit} is ${commitIndex}, and only ${subjectAndVerb(holders, 'has', 'have')} ${entry}.`;
    const seconds = Math.round(measureCommitWaitMs(run, leader, holders, index) / 1000);
    return `${nameHolders(holders)} ${entry}, but ${leaderCommit} ${seconds > 0 ? `stayed ${commitIndex} for ${seconds} s` : `is ${commitIndex}`}.`;
  }
  const withoutLastEntry = states.filter((state) => !hasEntry(state.log, log, lastIndex));
  if (withoutLastEntry.length > 0)
    return `${leaderCommit} is ${commitIndex}, but ${subjectAndVerb(withoutLastEntry, 'lacks', 'lack')} entry ${lastIndex}.`;
  const withLowerCommitIndex = states.filter((state) => state.commitIndex! < commitIndex);
  if (withLowerCommitIndex.length > 0)
    return `${leaderCommit} is ${commitIndex}, but ${subjectAndVerb(withLowerCommitIndex, 'has', 'have')} a lower one.`;
  return `${nameHolders(states)} entry ${lastIndex}, and ${leaderCommit} is ${commitIndex}.`;
}

function findLastStates(run: OrderedRun): ServerState[] {
  // A line that a server printed in the middle of an update can mix old and new values.
  const ignoredLines = findHalfUpdatedLines(run);
  const states = new Map<ServerKey, ServerState>();
  run.observations.forEach(({ server, term, role, commitIndex, log, event }, position) => {
    if (ignoredLines.has(position)) return;
    const last = states.get(server);
    states.set(server, {
      server,
      term: term ?? last?.term,
      role: role ?? last?.role,
      commitIndex: commitIndex ?? last?.commitIndex,
      log: log ?? last?.log,
      isDown: event?.type === 'crash' || event?.type === 'stop' || (last?.isDown === true && event?.type !== 'start'),
    });
  });
  return run.servers.flatMap(({ key }) => states.get(key) ?? []).filter(({ term }) => term !== undefined);
}

/** Whether `log` has the leader's entry at `index`. A compacted entry (null term) is committed, so it matches. */
function hasEntry(log: ObservedLog | undefined, leaderLog: ObservedLog, index: Index): boolean {
  if (log === undefined || index > lastIndexOf(log)) return false;
  const [term, leaderTerm] = [termIn(log, index), termIn(leaderLog, index)];
  return term === null || leaderTerm === null || term === leaderTerm;
}

/** Returns how long all `holders` have had entry `index` while the leader's term and commitIndex stayed the same. */
function measureCommitWaitMs(
  run: OrderedRun,
  leader: ServerState,
  holders: readonly ServerState[],
  index: Index,
): number {
  if (!run.hasTimestamps) return 0;
  const waitStartTimes = new Map<ServerKey, number>();
  run.observations.forEach(({ server, term, role, commitIndex, log }, position) => {
    if (log === undefined) return;
    const isWaiting =
      hasEntry(log, leader.log!, index) &&
      (server !== leader.server || (term === leader.term && role === 'leader' && commitIndex === leader.commitIndex));
    if (!isWaiting) waitStartTimes.delete(server);
    else if (!waitStartTimes.has(server)) waitStartTimes.set(server, run.times[position]!);
  });
  const end = run.times.at(-1)!;
  return end - holders.reduce((latest, { server }) => Math.max(latest, waitStartTimes.get(server) ?? end), 0);
}
