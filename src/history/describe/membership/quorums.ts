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
    // Old and new members as one group, or the new ones alone.
    broken: (scene) => (asksAll(scene) ? missed(scene, { groups: rules.groups }) : undefined),
  },
  'JC-3': { broken: (scene) => (asksAll(scene) ? undefined : missed(scene, { groups: rules.groups })) },
  'MC-9': { broken: (scene) => (missed(scene, { counted: rules.counted }) === undefined ? undefined : {}) },
};

/** Whether a server asks old and new members, be it as one group. */
const asksAll = ({ options }: EventScene): boolean => votersBy(options.rules).includes(OLD);

const votersBy = (by: Rules): readonly ServerId[] => by.groups({ voters: [2], outgoing: [OLD], learners: [] }).flat();
const OLD = 1;

/** How the same votes, answers or copies count with the published rule, where that decides otherwise. */
function missed(scene: EventScene, published: Partial<Rules>): Facts | undefined {
  const tally = copyTally(scene) ?? responseTally(scene) ?? voteTally(scene);
  if (tally === null) return undefined;
  const members = configurationUsedFor(scene, tally.index);
  const count = (by: Rules): QuorumCount =>
    countQuorum(tally.slots, tally.least, by.groups(members), scene.before.id, by);
  const would = count({ ...scene.options.rules, ...published });
  if (hasQuorum(count(scene.options.rules)) === hasQuorum(would)) return undefined;
  if (hasQuorum(would)) return { enough: 1 };
  const { agreed, group } = would;
  return { agreed, of: (group === 1 ? members.outgoing : members.voters).length, outgoing: group };
}
