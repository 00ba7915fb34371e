/**
 * Membership changes (§6, diss. §4). Every change is a log entry. A change of one voter takes a single entry, and a
 * larger change uses joint consensus.
 */
import { haveCaughtUp, withNewServers } from './catch-up.ts';
import {
  latestConfigurationIndex,
  isVoterIn,
  isInitialVoter,
  isJoint,
  latestConfiguration,
  membersIn,
  nextConfiguration,
  replicationTargetsOf,
  finalConfiguration,
  union,
} from '../core/configuration.ts';
import { changeLog } from '../core/durability.ts';
import { actedReport, actedReportWithFacts, type Fired, rejectedReport } from '../core/reports.ts';
import { append, lastIndex, sameConfiguration, termAt } from '../core/log.ts';
import { replicate } from '../replication/leader.ts';
import { leaderExtrasOf, withExtras } from '../core/state.ts';
import { stepDown } from '../roles/terms.ts';
import { changeRole, addReport, type StepContext } from '../core/step-context.ts';
import { type Configuration, type Leader, NOBODY, type Options, type Server, type ServerId } from '../core/types.ts';

const CHANGE_REQUESTED = actedReport('MC-6');

/** MC-6: queues a membership change. The leader starts it after all earlier changes have finished. */
export function changeMembership(
  context: StepContext,
  voters: readonly ServerId[],
  learners: readonly ServerId[],
  options: Options,
): void {
  const { role, leaderId } = context.server.volatile;
  const target = requestedConfiguration(voters, learners);
  if (
    role.name !== 'leader' ||
    voters.length === 0 ||
    sameConfiguration(target, plannedConfiguration(context.server, options))
  ) {
    addReport(context, rejectedReport('MC-6', { leaderId }));
    return;
  }
  addReport(context, CHANGE_REQUESTED);
  changeRole(context, withExtras(role, { changes: [...leaderExtrasOf(role).changes, target] }));
  reportChangeBlocker(context, options);
}

/** Sorts the requested servers and removes duplicates. A server in both lists becomes a voter. */
function requestedConfiguration(voters: readonly ServerId[], learners: readonly ServerId[]): Configuration {
  const nonVoters = learners.filter((server) => !voters.includes(server));
  return { voters: union([], voters), outgoing: [], learners: union([], nonVoters) };
}

/**
 * Returns the configuration after all queued changes. Only a leader has a queue, so other servers return the latest.
 */
export function plannedConfiguration({ persistent, volatile }: Server, options: Options): Configuration {
  const lastQueuedChange = volatile.role.name === 'leader' ? leaderExtrasOf(volatile.role).changes.at(-1) : undefined;
  return lastQueuedChange ?? finalConfiguration(latestConfiguration(persistent.log, options));
}

/** Called at the end of every step of a leader. Advances the current membership change if it is no longer blocked. */
export function continueMembershipChange(context: StepContext, options: Options): void {
  const { id, persistent, volatile } = context.server;
  const { role, commitIndex } = volatile;
  if (role.name !== 'leader' || (isInitialVoter(context.server, options) && leaderExtrasOf(role).changes.length === 0))
    return;
  const { rules } = options;
  const latestConfig = latestConfiguration(persistent.log, options);
  const changeIndex = latestConfigurationIndex(persistent.log);
  // The leader was removed or demoted to learner (LN-3). After joint consensus, this happens once C_new commits (JC-5).
  // `leadsOnRemoved` is true while such a leader stays in office, which is until the change is committed.
  if (!isVoterIn(latestConfig, id) && !rules.leadsOnRemoved(changeIndex, commitIndex)) {
    addReport(context, actedReportWithFacts('MC-9', { index: changeIndex }));
    // If configurations take effect when applied (`membersAtApply`), the followers rely on this server until they learn
    // that the change is committed. With 0, `replicate` sends to every follower, however far behind it is.
    if (options.membersAtApply === true) replicate(context, 0, options);
    stepDown(context, options);
    return;
  }
  const { changes, transferee } = leaderExtrasOf(role);
  if (isJoint(latestConfig)) {
    // JC-4: also finishes a change that an earlier leader started. This need not wait for a commit in the current term
    // (MC-5), because every leader would append the same C_new.
    if (transferee === NOBODY && rules.mayChangeAfter(changeIndex, commitIndex)) {
      appendConfiguration(context, nextConfiguration(latestConfig, latestConfig, rules), options);
      addReport(context, actedReportWithFacts('JC-2', { index: lastIndex(context.server.persistent.log) }));
    }
    return;
  }
  const [target] = changes;
  if (target === undefined) return;
  const newServers = target.voters.filter((server) => server !== id && !latestConfig.voters.includes(server));
  if (haveCaughtUp(context, newServers, options) && changeBlockerOf(context.server, options) === null)
    beginChange(context, target, options);
}

/** MC-1, JC-1: appends the configuration entry for the first queued change. */
function beginChange(context: StepContext, target: Configuration, options: Options): void {
  const latestConfig = latestConfiguration(context.server.persistent.log, options);
  const nextConfig = nextConfiguration(latestConfig, target, options.rules);
  appendConfiguration(context, nextConfig, options);
  const leader = context.server.volatile.role as Leader;
  changeRole(context, withExtras(leader, { changes: leaderExtrasOf(leader).changes.slice(1), catchUp: null }));
  addReport(
    context,
    actedReportWithFacts(isJoint(nextConfig) ? 'JC-1' : 'MC-1', { index: lastIndex(context.server.persistent.log) }),
  );
}

/** MC-2: the configuration takes effect on append, so the leader stops replicating to removed servers (MC-8). */
function appendConfiguration(context: StepContext, configuration: Configuration, options: Options): void {
  const leader = context.server.volatile.role as Leader;
  const { currentTerm, log } = context.server.persistent;
  const oldLastIndex = lastIndex(log);
  const knownServers = union(replicationTargetsOf(context.server, leader, options), [context.server.id]);
  const newServers = membersIn(configuration).filter((server) => !knownServers.includes(server));
  changeRole(context, withNewServers(leader, newServers, oldLastIndex));
  changeLog(context, append(log, currentTerm, { kind: 'configuration', configuration }));
  replicate(context, oldLastIndex, options);
}

/** The rules that keep a leader from starting a membership change. */
export type ChangeBlocker = 'LT-1' | 'MC-4' | 'MC-5';

/** Returns the rule that keeps a change from starting now, or null if it may start. */
export function changeBlockerOf({ persistent, volatile }: Server, { rules }: Options): ChangeBlocker | null {
  const { currentTerm, log } = persistent;
  const { commitIndex, role } = volatile;
  // A transfer target could not catch up if the log kept growing (LT-2).
  if (role.name === 'leader' && leaderExtrasOf(role).transferee !== NOBODY) return 'LT-1';
  // `mayChangeAfter` requires the previous change to be committed, and `mayChangeIn` an entry from the leader's term.
  if (!rules.mayChangeAfter(latestConfigurationIndex(log), commitIndex)) return 'MC-4';
  return rules.mayChangeIn(currentTerm, termAt(log, commitIndex)) ? null : 'MC-5';
}

function reportChangeBlocker(context: StepContext, options: Options): void {
  const { persistent, volatile } = context.server;
  const rule = changeBlockerOf(context.server, options);
  const { commitIndex } = volatile;
  if (rule === 'MC-4')
    addReport(context, rejectedReport('MC-4', { index: latestConfigurationIndex(persistent.log), commitIndex }));
  if (rule === 'MC-5') addReport(context, rejectedReport('MC-5', { currentTerm: persistent.currentTerm, commitIndex }));
}

/** The entry that must be committed to lift a blocker: the latest configuration entry, or one from the leader's term. */
export function awaitedEntryOf(blocker: ChangeBlocker): 'configuration' | 'ownTerm' | null {
  if (blocker === 'LT-1') return null;
  return blocker === 'MC-4' ? 'configuration' : 'ownTerm';
}

/** The rules that define which majority must store a configuration entry to commit it. */
export type ChangeCommitRule = 'JC-1' | 'MC-3';

export const commitRuleOf = (configuration: Configuration): ChangeCommitRule =>
  isJoint(configuration) ? 'JC-1' : 'MC-3';

/** The entry that a leader appends: a single-server change, C_old,new ('both') or C_new ('new'). */
export type ConfigurationStep = 'single' | 'both' | 'new';

/** Undefined unless the report says that a leader appended a configuration entry. */
export function configurationStepOf({ rule }: Fired): ConfigurationStep | undefined {
  if (rule === 'MC-1') return 'single';
  if (rule === 'JC-1') return 'both';
  return rule === 'JC-2' ? 'new' : undefined;
}
