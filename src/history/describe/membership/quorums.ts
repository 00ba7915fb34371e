/** Detects broken rules about whose majority counts during a membership change, by counting again with the published rule. */
import { countQuorum, hasQuorum, type QuorumCount } from '../../../raft/core/quorum.ts';
import type { Facts } from '../../../raft/core/reports.ts';
import { type Rules, rules } from '../../../raft/core/rules.ts';
import type { ServerId } from '../../../raft/core/types.ts';
import { configurationUsedFor } from '../../../sim/analysis/quorum-decisions.ts';
import { responseTally } from '../availability/check-quorum.ts';
import type { RuleReaders } from '../core/rule-reader.ts';
import type { EventScene } from '../core/scene.ts';
import { voteTally } from '../elections/elections.ts';
import { copyTally } from '../replication/commitment.ts';

export const JOINT_QUORUM_READERS: RuleReaders = {
  'JC-1': {
    // The broken variants merge C_old and C_new into one group (JC-1), or count only C_new (JC-3).
    broken: (scene) => (countsOldVoters(scene) ? recount(scene, { groups: rules.groups }) : undefined),
  },
  'JC-3': { broken: (scene) => (countsOldVoters(scene) ? undefined : recount(scene, { groups: rules.groups })) },
  'MC-9': { broken: (scene) => (recount(scene, { counted: rules.counted }) === undefined ? undefined : {}) },
};

/** Whether the rules count the voters of C_old during joint consensus, either separately or merged with C_new. */
const countsOldVoters = ({ options }: EventScene): boolean => countedVoters(options.rules).includes(OLD_VOTER);

/** Applies the rules to a sample joint configuration, in which C_old is only `OLD_VOTER` and C_new is only S2. */
const countedVoters = (ruleSet: Rules): readonly ServerId[] =>
  ruleSet.groups({ voters: [2], outgoing: [OLD_VOTER], learners: [] }).flat();
const OLD_VOTER = 1;

/**
 * Recounts the event's votes, responses or replicas with the published rule. Returns facts only if the outcome differs.
 */
function recount(scene: EventScene, publishedRules: Partial<Rules>): Facts | undefined {
  const tally = copyTally(scene) ?? responseTally(scene) ?? voteTally(scene);
  if (tally === null) return undefined;
  const members = configurationUsedFor(scene, tally.index);
  const count = (ruleSet: Rules): QuorumCount =>
    countQuorum(tally.slots, tally.threshold, ruleSet.groups(members), scene.before.id, ruleSet);
  const publishedCount = count({ ...scene.options.rules, ...publishedRules });
  if (hasQuorum(count(scene.options.rules)) === hasQuorum(publishedCount)) return undefined;
  if (hasQuorum(publishedCount)) return { enough: 1 };
  // `group` is the group that lacks a majority: 1 for C_old (`outgoing`), and 0 for C_new.
  const { agreed: agreedCount, group } = publishedCount;
  return { agreed: agreedCount, of: (group === 1 ? members.outgoing : members.voters).length, outgoing: group };
}
