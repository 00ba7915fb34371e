/** The members as the reader wants them. */
import type { Configuration } from '../../../raft/core/types.ts';
import type { State } from '../../store/index.ts';

export type MemberKind = 'voter' | 'learner' | 'none';
export type PlannedConfiguration = Pick<Configuration, 'voters' | 'learners'>;

/** Who the members will be when all that the leader has been asked for is done. */
export const plannedConfiguration = ({ now, change }: State['members']): PlannedConfiguration =>
  change?.wanted.at(-1) ?? now;

export const memberKindOf = ({ voters, learners }: PlannedConfiguration, id: number): MemberKind =>
  voters.includes(id) ? 'voter' : learners.includes(id) ? 'learner' : 'none';

/** With a server in another place. */
export function withMemberKind(
  { voters, learners }: PlannedConfiguration,
  id: number,
  place: MemberKind,
): PlannedConfiguration {
  const put = (ids: readonly number[], where: MemberKind) =>
    [...ids.filter((one) => one !== id), ...(place === where ? [id] : [])].sort((a, b) => a - b);
  return { voters: put(voters, 'voter'), learners: put(learners, 'learner') };
}

/** Whoever votes leaves, whoever does not becomes a voter. */
export const toggleVoter = (members: PlannedConfiguration, server: number): PlannedConfiguration =>
  withMemberKind(members, server, memberKindOf(members, server) === 'voter' ? 'none' : 'voter');
