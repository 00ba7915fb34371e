/** The quorums that a decision needs: one row for each group that needs its own majority, as data and as text (§6). */
import { majorityOf } from '../../raft/core/quorum.ts';
import type { Configuration, ServerId } from '../../raft/core/types.ts';
import { serverNames } from '../../sim/util/english.ts';

export interface QuorumRow {
  /** In joint consensus, the old and the new configuration each need a majority. */
  readonly group: 'all' | 'old' | 'new';
  readonly members: readonly ServerId[];
  readonly agreeingServers: readonly ServerId[];
  readonly quorumSize: number;
}

export function quorumRows(
  { voters, outgoing }: Configuration,
  agreeingServers: readonly ServerId[],
): readonly QuorumRow[] {
  const row = (group: QuorumRow['group'], members: readonly ServerId[]): QuorumRow => ({
    group,
    members,
    agreeingServers: members.filter((id) => agreeingServers.includes(id)),
    quorumSize: majorityOf(members),
  });
  // `outgoing` is C_old during joint consensus, and otherwise empty.
  return outgoing.length === 0 ? [row('all', voters)] : [row('old', outgoing), row('new', voters)];
}

/** A longer list of servers is tedious to listen to, so it is replaced by a count. */
const MAX_NAMED_SERVERS = 9;
const GROUP_LABELS = { all: 'Voters', old: 'Old configuration', new: 'New configuration' } as const;

/** Describes a row: "New configuration (2 needed): S3 has agreed, but S4 and S5 have not." */
export function quorumSentence({ group, members, agreeingServers, quorumSize }: QuorumRow): string {
  const missingServers = members.filter((id) => !agreeingServers.includes(id));
  const namesOrCount = (ids: readonly ServerId[]) =>
    ids.length > MAX_NAMED_SERVERS ? `${ids.length} servers` : serverNames(ids);
  const subjectWithHave = (ids: readonly ServerId[]) => `${namesOrCount(ids)} ${ids.length === 1 ? 'has' : 'have'}`;
  const status =
    agreeingServers.length === 0
      ? 'no server has agreed yet'
      : `${subjectWithHave(agreeingServers)} agreed${missingServers.length === 0 ? '' : `, but ${subjectWithHave(missingServers)} not`}`;
  return `${GROUP_LABELS[group]} (${quorumSize} needed): ${status}.`;
}
