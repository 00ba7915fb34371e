/** What a server is to the cluster: whose vote and copy count, where they do not for all alike (MC-2, LN-1). */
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

/** How its token is drawn: a learner's has a dotted ring, that of whoever is no member is pale. */
export type TokenStyle = 'learner' | 'stranger' | undefined;

export function tokenStyleOf({ standing }: ServerState): TokenStyle {
  return standing === 'none' ? 'stranger' : standing === 'learner' ? 'learner' : undefined;
}

/** In the place of its role, while it only follows; '' where the role says it. */
export function membershipLabel({ id, role, standing }: ServerState, { members }: Membership): string {
  if (role !== 'follower') return '';
  if (standing === 'learner') return stageText.standing.learner;
  if (standing !== 'none') return '';
  const { voters, learners } = plannedConfiguration(members);
  return [...voters, ...learners].includes(id) ? stageText.standing.joins : stageText.standing.none;
}

/** In a line, the longest text first; [] where nothing sets it apart. */
export function membershipLine({ id, role, standing }: ServerState, { members }: Membership): readonly string[] {
  const { now, change } = members;
  if (change?.catchUp?.servers.includes(id)) return stageText.standing.catchesUp(change.catchUp.round);
  if (standing === 'learner') return stageText.standing.learns;
  if (standing === 'none') return role === 'follower' ? [] : [stageText.standing.none.toLowerCase()];
  if (now.outgoing.length === 0) return [];
  if (!now.outgoing.includes(id)) return stageText.standing.isNew;
  if (now.voters.includes(id)) return stageText.standing.isBoth;
  return role === 'leader' ? stageText.standing.leaves : stageText.standing.isOld;
}

/** Whom a server asks for votes and copies, and how many of them it needs; while old and new members decide, the new ones. */
export function quorumAt(cluster: Membership & Pick<State, 'unsafe' | 'size'>, id: number) {
  const { voters } = configurationKnownTo(cluster, id).configuration;
  return { voters, of: voters.length, needed: quorumOf({ size: voters.length, unsafe: cluster.unsafe }) };
}

/** What is said at each server that the choice concerns. */
export const plannedChangeLabels = (
  planned: PlannedConfiguration,
  wanted: PlannedConfiguration,
  size: number,
): ReadonlyMap<number, string> =>
  new Map(
    range(1, size + 1).flatMap((id) => {
      const place = memberKindOf(wanted, id);
      return place === memberKindOf(planned, id) ? [] : [[id, stageText.standing.planned[place]] as const];
    }),
  );
