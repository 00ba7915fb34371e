/** Who must agree now: a row for each group that needs a majority of its own, as a picture and as a sentence (§6). */
import { majorityOf } from '../../raft/core/configuration.ts';
import type { Configuration, ServerId } from '../../raft/core/types.ts';
import { serverNames } from '../../sim/util/english.ts';

export interface QuorumRow {
  /** While the members change, the old and the new ones decide apart. */
  readonly group: 'all' | 'old' | 'new';
  readonly members: readonly ServerId[];
  readonly agreed: readonly ServerId[];
  readonly needed: number;
}

export function quorumRows({ voters, outgoing }: Configuration, agreed: readonly ServerId[]): readonly QuorumRow[] {
  const row = (group: QuorumRow['group'], members: readonly ServerId[]): QuorumRow => ({
    group,
    members,
    agreed: members.filter((id) => agreed.includes(id)),
    needed: majorityOf(members),
  });
  return outgoing.length === 0 ? [row('all', voters)] : [row('old', outgoing), row('new', voters)];
}

/** Nobody listens to more names. */
const MOST_NAMED = 9;
const GROUPS = { all: 'Members', old: 'Old members', new: 'New members' } as const;

/** "New members: S3 agrees, S4 and S5 not yet, 2 needed." */
export function quorumSentence({ group, members, agreed, needed }: QuorumRow): string {
  const missing = members.filter((id) => !agreed.includes(id));
  const named = (ids: readonly ServerId[]) => (ids.length > MOST_NAMED ? `${ids.length} servers` : serverNames(ids));
  const parts = [
    agreed.length === 0 ? 'nobody agrees yet' : `${named(agreed)} ${agreed.length === 1 ? 'agrees' : 'agree'}`,
    ...(agreed.length > 0 && missing.length > 0 ? [`${named(missing)} not yet`] : []),
    `${needed} needed`,
  ];
  return `${GROUPS[group]}: ${parts.join(', ')}.`;
}
