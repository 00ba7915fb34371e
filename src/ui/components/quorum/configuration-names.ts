/** Names the configuration that a server uses. During joint consensus, these are the paper's names. */
import { range } from 'd3';
import { configurationText, serverSet } from '../../../narration/index.ts';
import type { Configuration } from '../../../raft/core/types.ts';
import type { State } from '../../store/index.ts';

const configurationLabels = { old: 'C_old', joint: 'C_old,new', new: 'C_new', none: 'none yet' } as const;

type Members = State['membership'];

/** C_old, C_old,new or C_new while some member uses a joint configuration; otherwise the set of voters. */
export function configurationName(members: Members, id: number): string {
  const ownConfiguration = members.configurationsInUse[members.configurationByServer[id] ?? -1]?.configuration;
  if (ownConfiguration === undefined) return '';
  // `outgoing` holds the voters of C_old during joint consensus, and is otherwise empty.
  const { voters, outgoing } = ownConfiguration;
  if (outgoing.length > 0) return configurationLabels.joint;
  if (voters.length === 0) return configurationLabels.none;
  const joint = findJointConfiguration(members);
  const isSame = (ids: readonly number[]) => String(ids) === String(voters);
  if (joint && isSame(joint.outgoing)) return configurationLabels.old;
  return joint && isSame(joint.voters) ? configurationLabels.new : serverSet(voters);
}

/**
 * Finds a joint configuration that a current member uses. Removed servers don't count, because they may keep using it
 * forever.
 */
function findJointConfiguration({
  current: currentConfiguration,
  configurationByServer,
  configurationsInUse: knownConfigurations,
}: Members): Configuration | undefined {
  return knownConfigurations.find(
    ({ configuration }, position) =>
      configuration.outgoing.length > 0 &&
      [...currentConfiguration.voters, ...currentConfiguration.outgoing].some(
        (id) => configurationByServer[id] === position,
      ),
  )?.configuration;
}

/** Whether the membership has ever changed. Until it has, views don't mention configurations. */
export function selectHasMembershipChanged({
  run,
  serverCount,
  membership,
}: Pick<State, 'run' | 'serverCount' | 'membership'>): boolean {
  if (run === null) return false;
  const { servers } = run.options;
  const initialConfigurationText = configurationText({ voters: range(1, servers + 1), outgoing: [], learners: [] });
  return (
    serverCount !== servers ||
    membership.configurationsInUse.some(
      ({ configuration }) => configurationText(configuration) !== initialConfigurationText,
    )
  );
}
