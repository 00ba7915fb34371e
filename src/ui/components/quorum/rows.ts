/** Builds the rows of a table of who has agreed to an election or commit: one for each group that needs a majority. */
import { type QuorumRow, quorumRows, quorumSentence, shortServerSet } from '../../../narration/index.ts';
import type { Configuration } from '../../../raft/core/types.ts';
import type { QuorumGridRow } from './QuorumGrid.tsx';

const quorumRowText = {
  groups: { all: 'Voters', old: 'C_old', new: 'C_new' },
  agreedCount: (agreed: number, members: number) => `${agreed} of ${members}`,
  hasMajority: 'majority',
  needs: (quorumSize: number) => `needs ${quorumSize}`,
} as const;

/** Returns one row, or during joint consensus a row each for C_old and C_new, which need separate majorities. */
export const quorumGridRows = (
  configuration: Configuration,
  agreed: readonly number[],
  term: number,
): readonly QuorumGridRow[] => quorumRows(configuration, agreed).map((row) => ({ ...rowOf(row), term }));

function rowOf(row: QuorumRow): Omit<QuorumGridRow, 'term'> {
  const { group, members, agreeingServers, quorumSize } = row;
  const hasQuorum = agreeingServers.length >= quorumSize;
  return {
    name: quorumRowText.groups[group],
    note: shortServerSet(members),
    members,
    agreedServers: agreeingServers,
    countText: quorumRowText.agreedCount(agreeingServers.length, members.length),
    countCaption: hasQuorum ? quorumRowText.hasMajority : quorumRowText.needs(quorumSize),
    ...(hasQuorum && { tone: 'safe' }),
    accessibleDescription: quorumSentence(row),
  };
}
