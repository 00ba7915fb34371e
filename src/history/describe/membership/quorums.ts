/**
 * Detects violated rules about whose majority counts during a membership change, by counting again with the published
 * rule.
 */
import { countQuorum, hasQuorum, type QuorumCount } from '../../../raft/core/quorum.ts';
import type { Facts } from '../../../raft/core/reports.ts';
import { type Rules, rules } from '../../../raft/core/rules.ts';
import type { ServerId } from '../../../raft/core/types.ts';
import { configurationUsedFor } from '../../../sim/analysis/quorum-decisions.ts';
import { responseTally } from '../availability/check-quorum.ts';
import type { RuleReaders } from '../core/rule-reader.ts';
import type { RuleContext } from '../core/rule-context.ts';
import { voteTally } from '../elections/elections.ts';
import { replicaTally } from '../replication/commitment.ts';

export const JOINT_QUORUM_READERS: RuleReaders = {
  'JC-1': {
    // With a disabled rule, servers merge C_old and C_new into one group (JC-1), or count only C_new (JC-3).
    findViolation: (context) => (countsOldVoters(context) ? recount(context, { groups: rules.groups }) : undefined),
  },
  'JC-3': {
    findViolation: (context) => (countsOldVoters(context) ? undefined : recount(context, { groups: rules.groups })),
  },
  // `rules.counted` returns the servers that count toward a majority. A leader that is not a voter must not count.
  'MC-9': { findViolation: (context) => (recount(context, { counted: rules.counted }) === undefined ? undefined : {}) },
};

/** Whether the rules count the voters of C_old during joint consensus, either separately or merged with C_new. */
const countsOldVoters = ({ options }: RuleContext): boolean => countedVoters(options.rules).includes(OLD_VOTER);

/** Applies the rules to a sample joint configuration, in which C_old is only `OLD_VOTER` and C_new is only S2. */
const countedVoters = (ruleSet: Rules): readonly ServerId[] =>
  ruleSet.groups({ voters: [2], outgoing: [OLD_VOTER], learners: [] }).flat();
const OLD_VOTER = 1;

/**
 * Recounts the event's votes, responses or replicas with the published rule. Returns facts only if the outcome differs.
 */
function recount(context: RuleContext, publishedRules: Partial<Rules>): Facts | undefined {
  const tally = replicaTally(context) ?? responseTally(context) ?? voteTally(context);
  if (tally === null) return undefined;
  const members = configurationUsedFor(context, tally.index);
  const count = (ruleSet: Rules): QuorumCount =>
    countQuorum(tally.valuesByServer, tally.threshold, ruleSet.groups(members), context.before.id, ruleSet);
  const publishedCount = count({ ...context.options.rules, ...publishedRules });
  if (hasQuorum(count(context.options.rules)) === hasQuorum(publishedCount)) return undefined;
  // `enough: 1` means that the published rule finds a quorum where the server found none.
  if (hasQuorum(publishedCount)) return { enough: 1 };
  // `groupIndex` is the group that lacks a majority: 1 for C_old (`outgoing`), and 0 for C_new.
  const { agreedCount, groupIndex } = publishedCount;
  return {
    agreed: agreedCount,
    of: (groupIndex === 1 ? members.outgoing : members.voters).length,
    outgoing: groupIndex,
  };
}
