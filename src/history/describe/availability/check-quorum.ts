/** CheckQuorum (diss. §6.2): a leader steps down when no majority has replied for an election timeout. */
import { CHECK_QUORUM_RULE } from '#raft/catalog/ids.ts';
import { recentRespondersOf } from '#raft/roles/check-quorum.ts';
import { hasResizedQuorum } from '#sim/analysis/quorum-status.ts';
import type { SimEvent } from '#sim/state/types.ts';
import { groupField, majorityShortfallFacts, quorumGroupOf, type QuorumTally } from '../core/quorum-groups.ts';
import type { RuleReportReaders } from '../core/rule-reader.ts';
import { didRuleTakeEffect, type RuleContext, type FactReader, leaderRoleIn, reportOf } from '../core/rule-context.ts';
import type { EventOutcome } from '../outcome.ts';

export function quorumCheckOutcomes(event: SimEvent): EventOutcome[] {
  const report = reportOf(event, CHECK_QUORUM_RULE);
  if (report === undefined) return [];
  // `heard` counts the servers that responded since the last check, and `needed` is the size of a majority.
  const { heard: responseCount = 0, needed = 0 } = report.facts;
  // The voters among which the leader counted. During joint consensus, they are either C_old or C_new.
  const group = quorumGroupOf(event, report.facts);
  const leaderExcludedField = group.countedServers.includes(event.server) ? {} : { excludesLeader: true as const };
  const countFields = { responseCount, needed, ...groupField(group), ...leaderExcludedField };
  const term = event.after!.persistent.currentTerm;
  return [
    report.verdict === 'tookEffect'
      ? { what: 'checksQuorum', ...countFields }
      : {
          what: 'stepsDownWithoutQuorum',
          ...countFields,
          term,
          ...(hasResizedQuorum(event.options) && { hasResizedQuorum: true }),
        },
  ];
}

/** The responses that a leader counted in the event; null if it did not check its quorum. */
export function responseTally(context: RuleContext): QuorumTally | null {
  const { before, after } = context;
  const leader = leaderRoleIn(after) ?? leaderRoleIn(before);
  if (leader === null || reportOf(context, CHECK_QUORUM_RULE) === undefined) return null;
  const respondingServers = recentRespondersOf(leaderRoleIn(before)!);
  const responsesById = leader.matchIndex.map((_, id) => (id === before.id || respondingServers.includes(id) ? 1 : 0));
  // A server counts if its value is at least 1. `index` is 0, because no log entry is involved.
  return { valuesByServer: responsesById, threshold: 1, index: 0 };
}

/** Notes that a leader that is no longer a voter does not count itself, as the fact `without: 1`. */
const leaderNotCounted: FactReader = (context, reportedFacts) =>
  quorumGroupOf(context, reportedFacts).countedServers.includes(context.before.id) ? undefined : { without: 1 };

/** For each rule id, functions that read from an event the values (facts) behind the rule's decision. */
export const CHECK_QUORUM_FACT_READERS: RuleReportReaders = {
  // A leader steps down without responses from a majority.
  'CQ-1': {
    tookEffect: leaderNotCounted,
    rejected: leaderNotCounted,
    findViolation: (context, reportedFacts) =>
      didRuleTakeEffect(context, CHECK_QUORUM_RULE)
        ? majorityShortfallFacts(context, reportedFacts, 'heard')
        : undefined,
  },
};
