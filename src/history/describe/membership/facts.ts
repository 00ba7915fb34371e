/** The values behind the rules for changing the members, and behind counts in which a server leaves itself out. */
import type { RuleId } from '../../../raft/catalog/index.ts';
import { quorumGroupOf } from '../core/quorum-groups.ts';
import type { FactReader } from '../core/scene.ts';

/** MC-9: a leader that is no voter any more does not count itself. */
const without: FactReader = (scene, reported) =>
  quorumGroupOf(scene, reported).counted.includes(scene.before.id) ? undefined : { without: 1 };

export const MEMBERS_ACTED: Partial<Record<RuleId, FactReader>> = { 'CQ-1': without };

export const MEMBERS_REFUSED: Partial<Record<RuleId, FactReader>> = {
  'CQ-1': without,
  'MC-7': ({ envelope }, { givenUp }) => (givenUp === 1 && envelope === null ? { silent: 1 } : undefined),
};
