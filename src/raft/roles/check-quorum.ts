/**
 * CheckQuorum (diss. §6.2): a leader that stops hearing from a majority steps down, because it can't commit anything.
 */
import { configurationOf } from '../core/configuration.ts';
import { actedReportWithFacts, type Fired, rejectedReport } from '../core/reports.ts';
import { countQuorum, withJointConsensusGroup } from '../core/quorum.ts';
import { leaderExtrasOf, NO_EXTRAS, withExtras } from '../core/state.ts';
import { stepDown } from './terms.ts';
import { SET_ELECTION_TIMER } from '../core/timers.ts';
import { changeRole, emitEffect, addReport, type StepContext } from '../core/step-context.ts';
import type { Leader, Options, ServerId } from '../core/types.ts';

/** CQ-2: counts a follower toward the next check, whether its reply is a success or a rejection. */
export function recordResponse(context: StepContext, leader: Leader, from: ServerId): Leader {
  const { heard: repliedServers } = leaderExtrasOf(leader);
  if (repliedServers.includes(from)) return leader;
  const updatedLeader = withExtras(leader, { heard: [...repliedServers, from] });
  changeRole(context, updatedLeader);
  return updatedLeader;
}

/** CQ-1: runs once per election timeout. The leader counts itself if it is a voter. */
export function checkQuorum(context: StepContext, leader: Leader, options: Options): void {
  const { heard: repliedServers } = leaderExtrasOf(leader);
  const { rules } = options;
  const { id } = context.server;
  // The groups of voters that each need a majority: two during joint consensus, and otherwise one.
  const groups = rules.groups(configurationOf(context.server, options));
  const replyFlags = leader.matchIndex.map((_, server) => (server === id || repliedServers.includes(server) ? 1 : 0));
  const count = countQuorum(replyFlags, 1, groups, id, rules);
  const facts = withJointConsensusGroup({ heard: count.agreedCount, needed: count.needed }, groups, count);
  // `mayLeadOn` says whether the leader may remain leader with this many replies.
  if (!rules.mayLeadOn(count.agreedCount, count.needed)) {
    addReport(context, rejectedReport('CQ-1', facts));
    stepDown(context, options);
    return;
  }
  addReport(context, actedReportWithFacts('CQ-1', facts));
  changeRole(context, withExtras(leader, { heard: NO_EXTRAS.heard }));
  emitEffect(context, SET_ELECTION_TIMER);
}

/** Whether a report says that a leader stepped down because no majority replied. */
export const isQuorumLoss = ({ rule, verdict }: Fired): boolean => rule === 'CQ-1' && verdict === 'refused';
