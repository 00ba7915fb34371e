/** A leader that no majority answers steps down (diss. §6.2): it could commit nothing and would not know. */
import { configurationOf } from '../core/configuration.ts';
import { actedReportWithFacts, type Fired, rejectedReport } from '../core/reports.ts';
import { countQuorum, withGroup } from '../core/quorum.ts';
import { extrasIn, NO_EXTRAS, withExtras } from '../core/state.ts';
import { stepDown } from './terms.ts';
import { SET_ELECTION_TIMER } from '../core/timers.ts';
import { changeRole, emit, report, type Turn } from '../core/turn.ts';
import type { Leader, Options, ServerId } from '../core/types.ts';

/** CQ-2: whoever answers counts until the next check, whatever the answer says. */
export function recordResponse(turn: Turn, leader: Leader, from: ServerId): Leader {
  const { heard } = extrasIn(leader);
  if (heard.includes(from)) return leader;
  const noted = withExtras(leader, { heard: [...heard, from] });
  changeRole(turn, noted);
  return noted;
}

/** CQ-1: an election timeout has passed since the last check. The leader counts itself if it is a voter. */
export function checkQuorum(turn: Turn, leader: Leader, options: Options): void {
  const { heard } = extrasIn(leader);
  const { rules } = options;
  const { id } = turn.server;
  const groups = rules.groups(configurationOf(turn.server, options));
  const answered = leader.matchIndex.map((_, server) => (server === id || heard.includes(server) ? 1 : 0));
  const count = countQuorum(answered, 1, groups, id, rules);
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
