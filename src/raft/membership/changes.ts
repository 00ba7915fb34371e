/**
 * The members change through the log alone (§6, diss. §4): one voter at a time, or more at once by way of a time in which
 * old and new members must both agree.
 */
import { haveCaughtUp, withNewServers } from './catch-up.ts';
import {
  changeIndexOf,
  isVoterIn,
  isInitialVoter,
  isJoint,
  latestConfiguration,
  membersIn,
  nextConfiguration,
  receiversOf,
  finalConfiguration,
  union,
} from '../core/configuration.ts';
import { changeLog } from '../core/durability.ts';
import { actedReport, actedReportWithFacts, type Fired, rejectedReport } from '../core/reports.ts';
import { append, lastIndex, sameConfiguration, termAt } from '../core/log.ts';
import { replicate } from '../replication/leader.ts';
import { extrasIn, withExtras } from '../core/state.ts';
import { stepDown } from '../roles/terms.ts';
import { changeRole, report, type Turn } from '../core/turn.ts';
import { type Configuration, type Leader, NOBODY, type Options, type Server, type ServerId } from '../core/types.ts';

const ASKED = actedReport('MC-6');

/** MC-6: the leader notes what is wanted. It begins with it when the changes before are through. */
export function changeMembership(
  turn: Turn,
  voters: readonly ServerId[],
  learners: readonly ServerId[],
  options: Options,
): void {
  const { role, leaderId } = turn.server.volatile;
  const wanted = membersWanted(voters, learners);
  if (
    role.name !== 'leader' ||
    voters.length === 0 ||
    sameConfiguration(wanted, plannedConfiguration(turn.server, options))
  ) {
    report(turn, rejectedReport('MC-6', { leaderId }));
    return;
  }
  report(turn, ASKED);
  changeRole(turn, withExtras(role, { changes: [...extrasIn(role).changes, wanted] }));
  reportWaiting(turn, options);
}

/** Whoever asks may name servers in any order, or twice. A voter is no learner besides. */
function membersWanted(voters: readonly ServerId[], learners: readonly ServerId[]): Configuration {
  const others = learners.filter((server) => !voters.includes(server));
  return { voters: union([], voters), outgoing: [], learners: union([], others) };
}

/** Who the members will be when all that a leader has been asked for is done; at others, who they are. */
export function plannedConfiguration({ persistent, volatile }: Server, options: Options): Configuration {
  const planned = volatile.role.name === 'leader' ? extrasIn(volatile.role).changes.at(-1) : undefined;
  return planned ?? finalConfiguration(latestConfiguration(persistent.log, options));
}

/** Called at the end of every step of a leader: does what the changes under way have waited for, if it has come. */
export function continueChange(turn: Turn, options: Options): void {
  const { id, persistent, volatile } = turn.server;
  const { role, commitIndex } = volatile;
  if (role.name !== 'leader' || (isInitialVoter(turn.server, options) && extrasIn(role).changes.length === 0)) return;
  const { rules } = options;
  const latest = latestConfiguration(persistent.log, options);
  const index = changeIndexOf(persistent.log);
  // Removed, or a learner from now on (LN-3); JC-5: after a joint change when the new members have taken over.
  if (!isVoterIn(latest, id) && !rules.leadsOnRemoved(index, commitIndex)) {
    report(turn, actedReportWithFacts('MC-9', { index }));
    // Where changes count once applied, the others still need this server until they hear that this one is committed.
    if (options.membersAtApply === true) replicate(turn, 0, options);
    stepDown(turn, options);
    return;
  }
  const { changes, transferee } = extrasIn(role);
  if (isJoint(latest)) {
    // JC-4: also what an earlier leader has begun. MC-5 is not asked: whoever finishes the change makes the same members.
    if (transferee === NOBODY && rules.mayChangeAfter(index, commitIndex)) {
      appendConfiguration(turn, nextConfiguration(latest, latest, rules), options);
      report(turn, actedReportWithFacts('JC-2', { index: lastIndex(turn.server.persistent.log) }));
    }
    return;
  }
  const [wanted] = changes;
  if (wanted === undefined) return;
  const newcomers = wanted.voters.filter((server) => server !== id && !latest.voters.includes(server));
  if (haveCaughtUp(turn, newcomers, options) && changeBlockerOf(turn.server, options) === null)
    begin(turn, wanted, options);
}

/** MC-1, JC-1: the first change that the leader has been asked for. */
function begin(turn: Turn, wanted: Configuration, options: Options): void {
  const latest = latestConfiguration(turn.server.persistent.log, options);
  const next = nextConfiguration(latest, wanted, options.rules);
  appendConfiguration(turn, next, options);
  const leader = turn.server.volatile.role as Leader;
  changeRole(turn, withExtras(leader, { changes: extrasIn(leader).changes.slice(1), catchUp: null }));
  report(turn, actedReportWithFacts(isJoint(next) ? 'JC-1' : 'MC-1', { index: lastIndex(turn.server.persistent.log) }));
}

/** MC-2: in force as soon as it is in the log. Whoever is no member any more is sent nothing from here on (MC-8). */
function appendConfiguration(turn: Turn, configuration: Configuration, options: Options): void {
  const leader = turn.server.volatile.role as Leader;
  const { currentTerm, log } = turn.server.persistent;
  const before = lastIndex(log);
  const known = union(receiversOf(turn.server, leader, options), [turn.server.id]);
  const newcomers = membersIn(configuration).filter((server) => !known.includes(server));
  changeRole(turn, withNewServers(leader, newcomers, before));
  changeLog(turn, append(log, currentTerm, { kind: 'configuration', configuration }));
  replicate(turn, before, options);
}

/** The rules that keep a leader from starting a membership change. */
export type ChangeBlocker = 'LT-1' | 'MC-4' | 'MC-5';

/** The rule that keeps a change from starting now; null if it may start. */
export function changeBlockerOf({ persistent, volatile }: Server, { rules }: Options): ChangeBlocker | null {
  const { currentTerm, log } = persistent;
  const { commitIndex, role } = volatile;
  // A successor could not come level with a log that grows (LT-2).
  if (role.name === 'leader' && extrasIn(role).transferee !== NOBODY) return 'LT-1';
  if (!rules.mayChangeAfter(changeIndexOf(log), commitIndex)) return 'MC-4';
  return rules.mayChangeIn(currentTerm, termAt(log, commitIndex)) ? null : 'MC-5';
}

function reportWaiting(turn: Turn, options: Options): void {
  const { persistent, volatile } = turn.server;
  const rule = changeBlockerOf(turn.server, options);
  const { commitIndex } = volatile;
  if (rule === 'MC-4') report(turn, rejectedReport('MC-4', { index: changeIndexOf(persistent.log), commitIndex }));
  if (rule === 'MC-5') report(turn, rejectedReport('MC-5', { currentTerm: persistent.currentTerm, commitIndex }));
}

/** The entry that must be committed to lift a blocker: the latest configuration entry, or one from the leader's term. */
export function awaitedEntryOf(blocker: ChangeBlocker): 'configuration' | 'ownTerm' | null {
  if (blocker === 'LT-1') return null;
  return blocker === 'MC-4' ? 'configuration' : 'ownTerm';
}

/** The rules that say whose majority must store a configuration entry before it is committed. */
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
