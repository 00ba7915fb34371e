/** Label text and token styles for servers that aren't ordinary voters (MC-2, LN-1). */
import { range } from 'd3';
import {
  type PlannedConfiguration,
  memberKindOf,
  plannedConfiguration,
} from '../../../components/membership/planned-configuration.ts';
import { configurationKnownTo, quorumOf } from '../../../../narration/index.ts';
import type { ServerState, State } from '../../../store/index.ts';
import { stageText } from '../text.ts';

type Membership = Pick<State, 'members'>;

/** A learner's token has a dotted ring, and a non-member's token is pale. */
export type TokenStyle = 'learner' | 'nonMember' | undefined;

export function tokenStyleOf({ standing }: ServerState): TokenStyle {
  // `standing` is the server's membership status, where 'none' is a non-member.
  return standing === 'none' ? 'nonMember' : standing === 'learner' ? 'learner' : undefined;
}

/** Returns the label that replaces "Follower" for a learner or a non-member, or '' to use the role. */
export function membershipLabel({ id, role, standing }: ServerState, { members }: Membership): string {
  if (role !== 'follower') return '';
  if (standing === 'learner') return stageText.standing.learner;
  if (standing !== 'none') return '';
  const { voters, learners } = plannedConfiguration(members);
  return [...voters, ...learners].includes(id) ? stageText.standing.joins : stageText.standing.none;
}

/** Returns alternative texts for a server's membership status, longest first, or [] for an ordinary voter. */
export function membershipLine({ id, role, standing }: ServerState, { members }: Membership): readonly string[] {
  const { now: configuration, change } = members;
  if (change?.catchUp?.servers.includes(id)) return stageText.standing.catchesUp(change.catchUp.round);
  if (standing === 'learner') return stageText.standing.learns;
  if (standing === 'none') return role === 'follower' ? [] : [stageText.standing.none.toLowerCase()];
  // During joint consensus, `outgoing` is C_old and `voters` is C_new. Otherwise, `outgoing` is empty.
  if (configuration.outgoing.length === 0) return [];
  if (!configuration.outgoing.includes(id)) return stageText.standing.isNew;
  if (configuration.voters.includes(id)) return stageText.standing.isBoth;
  return role === 'leader' ? stageText.standing.leaves : stageText.standing.isOld;
}

/**
 * Returns the voters in a server's configuration and the size of its quorum. During joint consensus, it uses C_new.
 */
export function quorumAt(cluster: Membership & Pick<State, 'unsafe' | 'size'>, id: number) {
  const { voters } = configurationKnownTo(cluster, id).configuration;
  return { voters, total: voters.length, needed: quorumOf({ size: voters.length, unsafe: cluster.unsafe }) };
}

/** Returns a label for each server that the chosen membership change would affect. */
export const plannedChangeLabels = (
  currentPlan: PlannedConfiguration,
  draft: PlannedConfiguration,
  size: number,
): ReadonlyMap<number, string> =>
  new Map(
    range(1, size + 1).flatMap((id) => {
      const kind = memberKindOf(draft, id);
      return kind === memberKindOf(currentPlan, id) ? [] : [[id, stageText.standing.planned[kind]] as const];
    }),
  );
