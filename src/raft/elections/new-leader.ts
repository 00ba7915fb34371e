/** What a candidate does when it wins the election (Figure 2, "Volatile state on leaders" and "Upon election"). */
import { NO_PENDING_REQUESTS } from '../core/client-responses.ts';
import { membersOf, union } from '../core/configuration.ts';
import { changeLog } from '../core/durability.ts';
import { append, lastIndex, NOOP } from '../core/log.ts';
import { activeRules } from '../core/rules.ts';
import { createLeaderRole, isLogDurable, perServerArray } from '../core/state.ts';
import { changeLeaderId, changeRole, emitEffect, type StepContext } from '../core/step-context.ts';
import { CLEAR_ELECTION_TIMER, SET_ELECTION_TIMER } from '../core/timers.ts';
import { type Index, NO_INDEX } from '../core/types.ts';
import { COMMIT_RULES } from '../replication/commitment.ts';
import { sendHeartbeats } from '../replication/leader.ts';
import * as report from './reports.ts';

export const NEW_LEADER_RULES = {
  /** nextIndex is "initialized to leader last log index + 1" (rule EL-5). */
  initialNextIndex: (lastLogIndex: Index): Index => lastLogIndex + 1,
  /** matchIndex is "initialized to 0" (EL-5). */
  initialMatchIndex: (_lastLogIndex: Index): Index => 0,
};

export function becomeLeader(context: StepContext): void {
  const { server, options } = context;
  const rules = activeRules(NEW_LEADER_RULES, options);
  const { id } = server;
  const { currentTerm, log } = server.persistent;
  const lastLogIndex = lastIndex(log);
  report.becameLeader(context);
  // With CheckQuorum, a leader uses its election timer to check that it still hears from a majority.
  emitEffect(context, options.checkQuorum === true ? SET_ELECTION_TIMER : CLEAR_ELECTION_TIMER);
  if (options.noop) {
    report.noopAppended(context);
    changeLog(context, append(log, currentTerm, NOOP));
  }

  const members = union(membersOf(server, options), [id]);
  const nextIndex = perServerArray(members, rules.initialNextIndex(lastLogIndex));
  const matchIndex = perServerArray(members, rules.initialMatchIndex(lastLogIndex));
  // `sentIndex` is not in Figure 2. It is the highest index sent to each follower, which keeps a reply from triggering
  // a resend of entries that are still in flight.
  const sentIndex = perServerArray(members, NO_INDEX);
  // The leader counts toward a majority through its own slot of matchIndex, which says how much of its log is on disk.
  // The entries from before the election are normally on disk: RequestVote waited for the write of the new term, which
  // was issued after theirs, and writes complete in order.
  const durableIndex = isLogDurable(server.volatile.writes) ? lastLogIndex : NO_INDEX;
  matchIndex[id] = activeRules(COMMIT_RULES, options).ownMatchIndex(
    durableIndex,
    lastIndex(context.server.persistent.log),
  );

  changeRole(context, createLeaderRole({ nextIndex, matchIndex, sentIndex }, NO_PENDING_REQUESTS));
  changeLeaderId(context, id);
  sendHeartbeats(context);
}
