/**
 * CheckQuorum (diss. §6.2): a leader that stops hearing from a majority steps down, because it can't commit anything.
 */
import { configurationOf } from '../core/configuration.ts';
import { actedReportWithFacts, type Fired, rejectedReport } from '../core/reports.ts';
import { countQuorum, withGroup } from '../core/quorum.ts';
import { extrasIn, NO_EXTRAS, withExtras } from '../core/state.ts';
import { stepDown } from './terms.ts';
import { SET_ELECTION_TIMER } from '../core/timers.ts';
import { changeRole, emit, report, type Turn } from '../core/turn.ts';
import type { Leader, Options, ServerId } from '../core/types.ts';

/** CQ-2: counts a follower toward the next check, whether its reply is a success or a rejection. */
export function recordResponse(turn: Turn, leader: Leader, from: ServerId): Leader {
  const { heard: repliedServers } = extrasIn(leader);
  if (repliedServers.includes(from)) return leader;
  const updatedLeader = withExtras(leader, { heard: [...repliedServers, from] });
  changeRole(turn, updatedLeader);
  return updatedLeader;
}

/** CQ-1: runs once per election timeout. The leader counts itself if it is a voter. */
export function checkQuorum(turn: Turn, leader: Leader, options: Options): void {
  const { heard: repliedServers } = extrasIn(leader);
  const { rules } = options;
  const { id } = turn.server;
  const groups = rules.groups(configurationOf(turn.server, options));
  const replyFlags = leader.matchIndex.map((_, server) => (server === id || repliedServers.includes(server) ? 1 : 0));
  const count = countQuorum(replyFlags, 1, groups, id, rules);
  const facts = withGroup({ heard: count.agreed, needed: count.needed }, groups, count);
  if (!rules.mayLeadOn(count.agreed, count.needed)) {
    report(turn, rejectedReport('CQ-1', facts));
    stepDown(turn, options);
    return;
  }
  report(turn, actedReportWithFacts('CQ-1', facts));
  changeRole(turn, withExtras(leader, { heard: NO_EXTRAS.heard }));
  emit(turn, SET_ELECTION_TIMER);
}

/** Whether a report says that a leader stepped down because no majority replied. */
export const isQuorumLoss = ({ rule, verdict }: Fired): boolean => rule === 'CQ-1' && verdict === 'refused';
